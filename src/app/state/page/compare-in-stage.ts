import { create } from 'zustand'

/** The button that lets the recipient of a shared link compare their change with the sender's run. */
export interface CompareOffer {
  readonly label: string
  readonly run: () => void
}

/**
 * A link recipient's Compare button, while a phone shows it with the pinned figures. The note about the link stores the
 * button here, which keeps its code out of the initial bundle.
 */
export const useCompareInStage = create<{ readonly compare: CompareOffer | undefined }>()(() => ({
  compare: undefined,
}))
