import type { Random } from '../sim/random.ts'

/** The request succeeded. Outcome codes are small integers so that they fit in typed arrays. */
export const OK = 0
/** The connection is refused immediately. */
export const CONNECTION_ERROR = 1
/** No response arrives. */
export const TIMEOUT = 2
/** A 5xx response. */
export const SERVER_ERROR = 3
/** A 4xx response. */
export const CLIENT_ERROR = 4
/** The request is rejected immediately because the service is full or cannot meet the deadline. */
export const REFUSED = 5
/** The caller cancelled the request. */
export const CANCELLED = 6
/** The callee has exhausted its own retries, so the caller should not retry. */
export const RETRIED = 7

/** How a request ended. */
export type Outcome =
  | typeof OK
  | typeof CONNECTION_ERROR
  | typeof TIMEOUT
  | typeof SERVER_ERROR
  | typeof CLIENT_ERROR
  | typeof REFUSED
  | typeof CANCELLED
  | typeof RETRIED

/** The probability of each fault per request, from 0 to 1. */
export interface FaultRates {
  readonly connectionErrors: number
  readonly lostAnswers: number
  readonly serverErrors: number
  readonly clientErrors: number
}

/**
 * Draws a request's outcome from exactly one random number. If the rates sum to more than 1, earlier faults take
 * precedence.
 */
export function drawFault(rates: FaultRates, random: Random): Outcome {
  const at = random.uniform()
  let cumulative = rates.connectionErrors
  if (at < cumulative) return CONNECTION_ERROR
  cumulative += rates.lostAnswers
  if (at < cumulative) return TIMEOUT
  cumulative += rates.serverErrors
  if (at < cumulative) return SERVER_ERROR
  cumulative += rates.clientErrors
  return at < cumulative ? CLIENT_ERROR : OK
}
