import { create } from 'zustand'
import type { ParamValue } from '../../../contract/param.ts'

/** A value that its control already shows, but the run does not have yet. */
interface DraggedValue {
  readonly name: string
  readonly value: ParamValue
  readonly isSent: boolean
  /** Set if the control is a handle in the picture. */
  readonly isInPicture: boolean
}

interface DragState {
  readonly dragged?: DraggedValue | undefined
  /** True from a drag's first value until the pointer's release. */
  readonly isHeld: boolean
}

/** It changes with every move of the pointer, so it is apart from the session, to which the whole page subscribes. */
export const useDrag = create<DragState>()(() => ({ isHeld: false }))
