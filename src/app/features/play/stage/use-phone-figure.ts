import { useState } from 'react'
import type { MenuItem } from '../../../ui/Menu.tsx'
import { useMediaQuery } from '../../../ui/use-media.ts'
import { PHONE_WIDTH } from './Views.tsx'

/** A phone in landscape has room for one part of the Overview at a time. */
export const FIGURE_TABS = [
  { key: 'picture', label: 'Picture' },
  { key: 'diagram', label: 'Diagram' },
  { key: 'chart', label: 'Chart' },
] as const

type Figure = (typeof FIGURE_TABS)[number]['key']

interface PhoneFigure {
  readonly isPhone: boolean
  /** What the Overview shows above the sliders. `both` is the picture with the diagram. Undefined on larger screens. */
  readonly figure: Figure | 'both' | undefined
  readonly select: (figure: Figure) => void
  /** An upright phone chooses the figure from a menu, which saves a row of tabs. Otherwise this is empty. */
  readonly items: readonly MenuItem[]
}

/** Chooses the part of the Overview that a phone shows, so that there is room for the sliders. */
export function usePhoneFigure(isOverview: boolean): PhoneFigure {
  const isNarrow = useMediaQuery(`(max-width: ${PHONE_WIDTH - 1}px)`)
  const isShort = useMediaQuery('(max-height: 479px)')
  const [chosen, select] = useState<Figure>('picture')
  const isPhone = isNarrow || isShort
  if (!isOverview || !isPhone) return { isPhone, figure: undefined, select, items: [] }
  if (isShort) return { isPhone, figure: chosen, select, items: [] }
  const items = FIGURE_TABS.map(({ key, label }) => ({
    key,
    label: key === 'picture' ? 'Picture and diagram' : label,
    checked: key === chosen,
    onSelect: () => select(key),
  }))
  return { isPhone, figure: chosen === 'picture' ? 'both' : chosen, select, items }
}
