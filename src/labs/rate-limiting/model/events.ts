import type { Millis } from '../../../base/units.ts'
import type { CallEvent } from '../../../kits/requests/hooks.ts'

/** A round trip reaches the shared server: the call's first (`serve`) or its follow-up (`second`). */
export interface RoundTripEvent {
  readonly type: 'serve' | 'second'
  readonly call: number
  /** The call's slot among those in flight. */
  readonly slot: number
  readonly generation: number
}

/**
 * A delayed call proceeds: it leaves the leaky bucket's queue (`release`), gets the tokens that it waited for (`goOn`),
 * or gets a permit in a later fixed window (`permit`).
 */
export interface ReleaseEvent {
  readonly type: 'release' | 'goOn' | 'permit'
  readonly call: number
  readonly cost: number
  /** −1 for a waiting call that does not belong to the selected key. */
  readonly generation: number
}

/** A call reaches the backend after the selected limiter has delayed it. */
export interface ForwardEvent {
  readonly type: 'forward'
  readonly call: number
  readonly user: number
}

/** The event of an act. */
export type ActionEvent =
  | { readonly type: 'burst'; readonly calls: number; readonly user: number }
  /** Sets the selected key's bucket. */
  | { readonly type: 'setTokens'; readonly tokens: number }
  /** A call whose path is recorded. */
  | { readonly type: 'tracked' }
  /** Resets all limiters. */
  | { readonly type: 'forget' }
  /** Sets the limiters' clock back. */
  | { readonly type: 'setBack'; readonly duration: Millis }

/** A simulation event. `generation` identifies stale events. */
export type LimiterEvent =
  /** A background call arrives. */
  | { readonly type: 'background'; readonly generation: number }
  /** User 1's pattern sends the call at `index` of a round. */
  | { readonly type: 'pattern'; readonly index: number; readonly round: number; readonly generation: number }
  | RoundTripEvent
  | ReleaseEvent
  | ForwardEvent
  | CallEvent
  | ActionEvent

/** Independent random streams, so that changing one setting does not disturb unrelated draws. */
export const streams = ['background', 'users', 'pattern', 'gateways', 'network'] as const

export type LimiterRandomStream = (typeof streams)[number]
