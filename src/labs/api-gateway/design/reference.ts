import { CircuitBreaker, TokenBucket } from './given.ts'

interface Config {
  backends: number
  userRate: number
  userBurst: number
  globalRate: number
  globalBurst: number
  failureThreshold: number
  recoveryTimeout: number
}

interface Request {
  user: string
  scope: string
  token?: { verified: boolean; expiresAt: number; scopes: string[] }
}

const createBreaker = ({ failureThreshold, recoveryTimeout }: Config) =>
  new CircuitBreaker({
    windowSize: failureThreshold,
    minimumCalls: failureThreshold,
    failureThreshold,
    recoveryTimeout,
    maxProbes: 1,
    successThreshold: 2,
  })

export class Gateway {
  private readonly users: TokenBucket
  private readonly global: TokenBucket
  private readonly pool: { inFlight: number; breaker: CircuitBreaker }[]
  private readonly permits = new Map<number, number>()

  constructor(config: Config) {
    const { userBurst, userRate, globalBurst, globalRate } = config
    this.users = new TokenBucket({ capacity: userBurst, refillRate: userRate })
    this.global = new TokenBucket({
      capacity: globalBurst,
      refillRate: globalRate,
    })
    this.pool = Array.from({ length: config.backends }, () => ({
      inFlight: 0,
      breaker: createBreaker(config),
    }))
  }

  admit({ user, scope, token }: Request, now: number): string {
    if (!token?.verified || token.expiresAt <= now) return 'unauthenticated'
    if (!token.scopes.includes(scope)) return 'forbidden'
    // The shared limit comes last, so that rejected requests cannot drain it.
    if (!this.users.allow(user, now, 1)) return 'user-limit'
    return this.global.allow('*', now, 1) ? 'allow' : 'global-limit'
  }

  route(id: number, now: number): number | undefined {
    const byLoad = [...this.pool].sort((a, b) => a.inFlight - b.inFlight)
    for (const backend of byLoad) {
      // Asking takes a probe slot, so ask only until one breaker agrees.
      const permit = backend.breaker.allow(now)
      if (permit === undefined) continue
      this.permits.set(id, permit)
      backend.inFlight += 1
      return this.pool.indexOf(backend)
    }
    return undefined
  }

  record(
    id: number,
    index: number,
    outcome: 'success' | 'failure',
    now: number,
  ): void {
    const backend = this.pool[index]!
    backend.inFlight -= 1
    backend.breaker.record(this.permits.get(id)!, outcome, now)
    this.permits.delete(id)
  }

  states(): string[] {
    return this.pool.map(({ breaker }) => breaker.state)
  }
}
