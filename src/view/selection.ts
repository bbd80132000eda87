import { createContext } from 'react'

/** What a view selects at first, in its own keys. A task sets it to point at the object of a table cell. */
export const InitialSelection = createContext<Readonly<Record<string, string | number>> | undefined>(undefined)
