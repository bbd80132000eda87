export interface Config {
  /** The usual duration of a query, in milliseconds. */
  queryTime: number
  /** How long after its expiry a value may still be served, in milliseconds. */
  grace: number
}

/** Stale-while-revalidate, with one expiring lock per key. */
export class RefreshPolicy {
  private readonly config: Config
  private readonly lockedUntil = new Map<string, number>()

  constructor(config: Config) {
    this.config = config
  }

  read(
    key: string,
    expiresAt: number | undefined,
    now: number,
  ): 'serve' | 'refresh' | 'wait' {
    const staleFor = expiresAt === undefined ? Infinity : now - expiresAt
    if (staleFor < 0) return 'serve'
    if (this.tryLock(key, now)) return 'refresh'
    return staleFor < this.config.grace ? 'serve' : 'wait'
  }

  onRefreshEnd(key: string, succeeded: boolean): void {
    // After a failure the lock is left to expire, which spaces out the queries
    // to a failing database.
    if (succeeded) this.lockedUntil.delete(key)
  }

  private tryLock(key: string, now: number): boolean {
    if (now < (this.lockedUntil.get(key) ?? now)) return false
    // The lock outlasts a slow query, but expires soon if its holder crashes.
    this.lockedUntil.set(key, now + 3 * this.config.queryTime)
    return true
  }
}
