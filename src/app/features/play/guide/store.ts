import { create } from 'zustand'
import type { ViewTab } from '../../../../contract/display/layout.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { PhoneVisual } from '../../../state/page/panels.ts'

export interface GuideProps {
  readonly lab: AnyLab
  readonly tab: ViewTab
  /** The figure on screen on a phone, which shows only one at a time. */
  readonly visual: PhoneVisual | undefined
}

/** The kind of sentence that the guide shows in place of the caption: an event's explanation, or the conclusion. */
export const useGuideSentence = create<'stop' | 'answer' | undefined>()(() => undefined)
