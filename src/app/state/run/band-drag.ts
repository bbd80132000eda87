import { create } from 'zustand'

interface BandDragState {
  /** While a band is dragged, the timeline holds its layout and axes, and keeps the earlier result in grey. */
  readonly isDragging: boolean
  /** Whether the user has edited an action on this page, or been shown how. */
  readonly isKnown: boolean
  /** The hint has led to the bands, which say what to do until the next press. */
  readonly isPointedAt: boolean
}

export const useBandDrag = create<BandDragState>()(() => ({ isDragging: false, isKnown: false, isPointedAt: false }))
