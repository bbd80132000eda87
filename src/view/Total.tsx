import { createContext, type ReactNode, useContext } from 'react'

/** False in a comparison, whose table has the totals of one period. Others would seem to contradict it. */
export const ShowsTotalsContext = createContext(true)

export const useShowsTotals = (): boolean => useContext(ShowsTotalsContext)

/** Wraps a picture's text for a count or peak since the start of the run. A pile's name belongs outside. */
export const Total = ({ children }: { readonly children: ReactNode }) => useShowsTotals() && children
