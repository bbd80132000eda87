import { useShallow } from 'zustand/react/shallow'
import { listVisibleParts } from '../../../contract/display/visible-parts.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { useSession } from './session.ts'
import { useVisibleDiagram } from './visible-diagram.ts'

/** Returns the names of the visible diagram's parts. Rerenders only when that list changes. */
export function useVisibleParts(lab: AnyLab): readonly string[] {
  const { diagram } = useVisibleDiagram()
  return useSession(useShallow(({ frame }) => (frame ? listVisibleParts(lab, frame.params, diagram) : [])))
}
