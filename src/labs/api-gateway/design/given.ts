// Given: the classes of exercises 1 and 2.
// You can replace either with the one that you wrote there.

/** One bucket per key. refillRate is in tokens per second. */
export class TokenBucket {
  private readonly buckets = new Map<string, { tokens: number; at: number }>()
  private readonly config: { capacity: number; refillRate: number }

  constructor(config: TokenBucket['config']) {
    this.config = config
  }

  allow(key: string, now: number, cost = 1): boolean {
    const { capacity, refillRate } = this.config
    const last = this.buckets.get(key) ?? { tokens: capacity, at: now }
    const earned = ((now - last.at) / 1000) * refillRate
    const tokens = Math.min(capacity, last.tokens + earned) - cost
    if (tokens >= 0) this.buckets.set(key, { tokens, at: now })
    return tokens >= 0
  }
}

/** Opens at failureThreshold failures among the last windowSize results. */
export class CircuitBreaker {
  state: 'closed' | 'open' | 'half-open' = 'closed'
  private period = { permit: 1, since: 0, probes: 0, results: [] as string[] }
  private readonly config: {
    windowSize: number
    failureThreshold: number
    minimumCalls: number
    recoveryTimeout: number
    maxProbes: number
    successThreshold: number
  }

  constructor(config: CircuitBreaker['config']) {
    this.config = config
  }

  /** Returns a permit, or undefined. Every permit must reach record(). */
  allow(now: number): number | undefined {
    const { recoveryTimeout, maxProbes } = this.config
    if (this.state === 'open') {
      if (now - this.period.since < recoveryTimeout) return undefined
      this.override('half-open', now)
    }
    if (this.period.probes >= maxProbes) return undefined
    if (this.state === 'half-open') this.period.probes += 1
    return this.period.permit
  }

  record(
    permit: number,
    outcome: 'success' | 'failure' | 'ignored',
    now: number,
  ): void {
    const { config, period } = this
    if (permit !== period.permit) return
    if (outcome !== 'ignored') period.results.push(outcome)
    if (this.state === 'half-open') {
      period.probes -= 1
      if (outcome === 'failure') this.override('open', now)
      else if (period.results.length >= config.successThreshold)
        this.override('closed', now)
      return
    }
    period.results = period.results.slice(-config.windowSize)
    if (period.results.length < config.minimumCalls) return
    const failures = period.results.filter((each) => each === 'failure')
    if (failures.length >= config.failureThreshold) this.override('open', now)
  }

  override(state: CircuitBreaker['state'], now: number): void {
    this.state = state
    this.period = {
      permit: this.period.permit + 1,
      since: now,
      probes: 0,
      results: [],
    }
  }
}
