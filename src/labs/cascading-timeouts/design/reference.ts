export interface Config {
  /** The milliseconds that this service and those after it normally need. */
  normalTime: number
  /** The number of services after this one. */
  hops: number
}

interface Call {
  timeLeft: number
  attempt: number
}

const MAX_TOKENS = 20
/** Five successes earn one retry. */
const TOKEN_RATIO = 0.2

/**
 * Deadline propagation, a timeout per attempt, and retries with backoff and a
 * budget.
 */
export class CallPolicy {
  private readonly config: Config
  private tokens = MAX_TOKENS

  constructor(config: Config) {
    this.config = config
  }

  shouldStart(call: Call): boolean {
    return call.timeLeft > this.config.normalTime
  }

  timeout(call: Call): number {
    // An upstream service waits longer, which leaves the next one time for its
    // own retry.
    const perAttempt = 4 * this.config.normalTime * this.config.hops
    return Math.min(perAttempt, call.timeLeft)
  }

  onFailure(call: Call): number | undefined {
    // Doubles from 200 ms. Add jitter if many callers can fail at once.
    const backoff = 100 << call.attempt
    if (call.timeLeft - backoff < this.config.normalTime) return undefined
    if (this.tokens < 1) return undefined
    this.tokens -= 1
    return backoff
  }

  onSuccess(): void {
    this.tokens = Math.min(MAX_TOKENS, this.tokens + TOKEN_RATIO)
  }
}
