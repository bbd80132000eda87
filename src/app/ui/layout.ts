import { useMediaQuery } from './use-media.ts'

/**
 * The arrangement of a lab's page. A laptop has three columns. A tablet, or half a screen, has the stage above the
 * controls and the results. A phone has one figure at a time, and so does any short window.
 */
export type Layout = 'laptop' | 'tablet' | 'phone'

/** Windows that are too small for three columns. */
export const STACKED_LAYOUT_QUERY = '(max-width: 1023px), (max-height: 479px)'
export const PHONE_LAYOUT_QUERY = '(max-width: 699px), (max-height: 479px)'

/** The layout that fits the window. Stylesheets read it from the workbench's `data-layout`. */
export function useLayout(): Layout {
  const isStacked = useMediaQuery(STACKED_LAYOUT_QUERY)
  const isPhone = useMediaQuery(PHONE_LAYOUT_QUERY)
  if (isPhone) return 'phone'
  return isStacked ? 'tablet' : 'laptop'
}

/** Whether the window has a phone's width, whatever its height. */
export const useIsNarrow = (): boolean => useMediaQuery('(max-width: 699px)')
