import { create } from 'zustand'

/** The element in the page's layout that holds the notices, if it has one. */
export const useNoticeDock = create<{ readonly dock: HTMLElement | null }>(() => ({ dock: null }))

/**
 * Whether the guide bar is mounted. When stepping finds no further transition, the bar then offers an action that
 * causes one. Without the bar, that offer is a notice.
 */
export const useIsOfferInGuide = create<boolean>()(() => false)

export const setNoticeDock = (dock: HTMLElement | null): void => useNoticeDock.setState({ dock })
