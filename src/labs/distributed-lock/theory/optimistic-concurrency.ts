import type { Millis } from '../../../base/units.ts'
import { type BackoffConfig, backoffDelay } from '../../../engines/backoff.ts'
import type { Random } from '../../../sim/random.ts'

/** The mean message delay. Delays follow a folded normal distribution. */
const DELAY: Millis = 10
const DEVIATION: Millis = 2

/** The phase of a client's read-modify-write cycle. */
const READ = 0
const WRITE = 2
const WRITE_RESPONSE = 3

const WON = -1

/** The total number of write attempts, and the time until the last client succeeded. */
export interface ContentionResult {
  readonly calls: number
  readonly time: Millis
}

/**
 * Simulates clients that each update the same row once with optimistic concurrency control, backing off on a version
 * conflict. Attempts count from 1, so the first delay is already doubled.
 */
export function simulateContention(clients: number, config: BackoffConfig, random: Random): ContentionResult {
  const delay = (): Millis => Math.abs(random.normal(DELAY, DEVIATION))
  const due = Float64Array.from({ length: clients }, delay)
  const message = new Uint8Array(clients)
  const seen = new Int32Array(clients)
  const attempt = new Int32Array(clients)
  const wait = new Float64Array(clients).fill(config.backoffBase)
  let version = 0
  let calls = 0
  let time = 0
  for (let next = earliest(due); due[next] !== Infinity; next = earliest(due)) {
    time = due[next] as number
    due[next] = time + delay()
    const kind = message[next] as number
    message[next] = (kind + 1) % 4
    if (kind === READ) seen[next] = version
    else if (kind === WRITE) {
      calls += 1
      if (seen[next] === version) {
        version += 1
        seen[next] = WON
      }
    } else if (kind === WRITE_RESPONSE && seen[next] === WON) due[next] = Infinity
    else if (kind === WRITE_RESPONSE) {
      attempt[next] = (attempt[next] as number) + 1
      wait[next] = backoffDelay(config, attempt[next] as number, wait[next] as number, random.uniform())
      due[next] = (due[next] as number) + (wait[next] as number)
    }
  }
  return { calls, time }
}

function earliest(due: Float64Array): number {
  let first = 0
  for (let i = 1; i < due.length; i += 1) if ((due[i] as number) < (due[first] as number)) first = i
  return first
}
