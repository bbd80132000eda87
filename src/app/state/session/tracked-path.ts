import { create } from 'zustand'
import type { TrackedStop } from '../../../contract/play.ts'

/** The stops of the request that the user sent, as far as the picture and the diagram have shown them. */
export const useTrackedPath = create<{ readonly stops: readonly TrackedStop[] }>()(() => ({ stops: [] }))
