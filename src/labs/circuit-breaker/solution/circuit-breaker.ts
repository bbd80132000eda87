// A circuit breaker with a count-based sliding window.
// Times are in milliseconds on a monotonic clock.
//
// Thread safety: allow(), record() and override() are the critical
// sections. JavaScript never interrupts them; with threads, guard them
// with one mutex. Never hold that mutex during the call itself.

export interface Config {
  /** Number of recent calls that the window holds, such as 10. */
  windowSize: number
  /** Failures in the window that open the breaker, such as 5. */
  failureThreshold: number
  /** Calls needed before the breaker can open. At most windowSize. */
  minimumCalls: number
  /** How long the breaker stays open before it allows a probe. */
  recoveryTimeout: number
  /** Trial calls (probes) allowed in flight while half-open. */
  maxProbes: number
  /** Successful probes that close the breaker. */
  successThreshold: number
}

type State = 'closed' | 'open' | 'half-open' | 'forced-open' | 'disabled'

/** Use 'ignored' for errors that are not the backend's fault. */
export type Outcome = 'success' | 'failure' | 'ignored'

export class CircuitBreaker {
  state: State = 'closed'
  private readonly config: Config
  /** Counts state changes, so that late results can be discarded. */
  private generation = 0
  private since = 0
  private window: Outcome[] = []
  private probes = 0
  private successes = 0

  constructor(config: Config) {
    this.config = config
  }

  /** Returns a permit for record(), or undefined to reject the call. */
  allow(now: number): number | undefined {
    if (this.state === 'forced-open') return undefined
    if (this.state === 'open') {
      const retryAt = this.since + this.config.recoveryTimeout
      if (now < retryAt) return undefined
      this.enter('half-open', now)
    }
    if (this.state === 'half-open') {
      if (this.probes >= this.config.maxProbes) return undefined
      this.probes += 1
    }
    return this.generation
  }

  /** Reports the outcome of an allowed call. */
  record(permit: number, outcome: Outcome, now: number): void {
    // Discard the result of a call made before the last state change.
    if (permit !== this.generation) return
    if (this.state === 'half-open') this.probes -= 1
    if (outcome === 'ignored') return
    if (this.state === 'closed') this.recordCall(outcome, now)
    else if (this.state === 'half-open') this.recordProbe(outcome, now)
  }

  private recordCall(outcome: Outcome, now: number): void {
    const { windowSize, minimumCalls, failureThreshold } = this.config
    this.window.push(outcome)
    while (this.window.length > windowSize) this.window.shift()
    const failures = this.window.filter((o) => o === 'failure').length
    if (this.window.length >= minimumCalls && failures >= failureThreshold) {
      this.enter('open', now) // Trip.
    }
  }

  private recordProbe(outcome: Outcome, now: number): void {
    if (outcome === 'failure') {
      this.enter('open', now) // Restart the recovery timeout.
      return
    }
    this.successes += 1
    if (this.successes >= this.config.successThreshold) {
      this.enter('closed', now)
    }
  }

  /** Manual control for operators. 'closed' resets the breaker. */
  override(state: 'closed' | 'forced-open' | 'disabled', now: number): void {
    this.enter(state, now)
  }

  private enter(state: State, now: number): void {
    this.state = state
    this.since = now
    this.generation += 1
    this.window = []
    this.probes = 0
    this.successes = 0
  }
}

/** Runs a call through the breaker. The call needs its own timeout. */
export async function execute<T>(
  breaker: CircuitBreaker,
  clock: () => number,
  call: () => Promise<T>,
  fallback?: () => T,
): Promise<T> {
  const permit = breaker.allow(clock())
  if (permit === undefined) {
    if (fallback) return fallback()
    throw new Error('The circuit breaker rejected the call')
  }
  try {
    const result = await call()
    breaker.record(permit, 'success', clock())
    return result
  } catch (error) {
    breaker.record(permit, 'failure', clock())
    throw error
  }
}
