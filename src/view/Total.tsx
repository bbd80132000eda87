import { createContext, type ReactNode, useContext } from 'react'

/** False in a comparison that counts from a change of strategy, which the whole run's totals would seem to contradict. */
export const ShowsTotalsContext = createContext(true)

export const useShowsTotals = (): boolean => useContext(ShowsTotalsContext)

/** Wraps a picture's text for a count or peak since the start of the run. A pile's name belongs outside. */
export const Total = ({ children }: { readonly children: ReactNode }) => useShowsTotals() && children
