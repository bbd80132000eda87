import { createContext } from 'react'

/** Adapts the graphs below a provider to a page other than the builder. */
export interface GraphOptions {
  /** Turns off editing and moving. Parts can still be selected. */
  readonly isLocked?: boolean | undefined
  /** The scopes of the nodes and calls to highlight, together with the arrows between those nodes. */
  readonly chain?: readonly string[] | undefined
}

export const GraphOptionsContext = createContext<GraphOptions>({})
