import { create } from 'zustand'

interface BandDragState {
  /** Whether the user has edited an action on this page, or been shown how. */
  readonly isKnown: boolean
  /** The hint has led to the bands, which say what to do until the next press. */
  readonly isPointedAt: boolean
}

export const useBandDrag = create<BandDragState>()(() => ({ isKnown: false, isPointedAt: false }))
