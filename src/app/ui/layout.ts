import { useMediaQuery } from './use-media.ts'

/**
 * The arrangement of a lab's page. A laptop has three columns. A tablet, or half a screen, has the stage above the
 * controls and the results. A phone has one figure at a time, and so does any short window.
 */
export type Layout = 'laptop' | 'tablet' | 'phone'

/** Windows that are too small for three columns. */
export const STACKED_LAYOUT_QUERY = '(width < 64rem), (height < 30rem)'
export const NARROW_QUERY = '(width < 43.75rem)'
/** Below 37.5 rem, a tablet's stage would leave no control in view. */
export const PHONE_LAYOUT_QUERY = '(width < 43.75rem), (height < 30rem), (width < 64rem) and (height < 37.5rem)'

/** The layout that fits the window. Stylesheets read it from the workbench's `data-layout`. */
export function useLayout(): Layout {
  const isStacked = useMediaQuery(STACKED_LAYOUT_QUERY)
  const isPhone = useMediaQuery(PHONE_LAYOUT_QUERY)
  if (isPhone) return 'phone'
  return isStacked ? 'tablet' : 'laptop'
}

/** Whether the window has a phone's width, whatever its height. */
export const useIsNarrow = (): boolean => useMediaQuery(NARROW_QUERY)
