import { create } from 'zustand'

/** Pasted text that waits for the home page's search field to take it. */
export const usePastedSearch = create<string>()(() => '')

/** How many pastes on the home page are being read as a possible import. */
export const usePendingPastes = create<number>()(() => 0)
