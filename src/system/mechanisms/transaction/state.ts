import type { Connection } from '../pool/state.ts'

/** A connection that a request keeps between its calls. */
export interface Transaction extends Connection {
  /** Index of the call that began it. */
  readonly edge: number
  /** False once the connection has been closed. */
  isHeld: boolean
}
