import { create } from 'zustand'

/** The element in the page's layout that holds the notices, if it has one. */
export const useNoticeDock = create<{ readonly dock: HTMLElement | null }>(() => ({ dock: null }))

export const setNoticeDock = (dock: HTMLElement | null): void => useNoticeDock.setState({ dock })
