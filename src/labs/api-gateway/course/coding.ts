import type { CodingTask } from '../../../course/model/coding-task.ts'
import given from '../design/given.ts?raw'
import reference from '../design/reference.ts?raw'
import type { GatewayWorld } from '../model/world.ts'
import type { params } from '../params/index.ts'
import { rules, system } from './coding-rules.ts'

const skeleton = `export interface Config {
  /** The number of backends. Backend 1 has index 0. */
  backends: number
  /** Each user's limit: per second, and at once. */
  userRate: number
  userBurst: number
  /** The limit of all users together. */
  globalRate: number
  globalBurst: number
  /** Failures in a row that should open a breaker. */
  failureThreshold: number
  /** Milliseconds until an open breaker should probe. */
  recoveryTimeout: number
}

interface Request {
  id: number
  user: string
  /** The scope that its token must have. */
  scope: string
  token?: Token
}

interface Token {
  /** Whether signature, issuer and audience are right. */
  verified: boolean
  /** In milliseconds, like now. */
  expiresAt: number
  scopes: string[]
}

type Admission =
  | 'allow'
  | 'unauthenticated' // 401
  | 'forbidden' // 403
  | 'user-limit' // 429
  | 'global-limit' // 429

type Result = 'success' | 'failure'

export class Gateway {
  // TokenBucket and CircuitBreaker are given below.
  constructor(private readonly config: Config) {}

  /** Called first for every request. */
  admit(request: Request, now: number): Admission {
    return 'allow'
  }

  /**
   * Returns the index of the backend for an admitted request,
   * or undefined to respond with 503. There are no retries.
   */
  route(id: number, now: number): number | undefined {
    return 0
  }

  /** Reports how a routed request ended. A timeout fails. */
  record(id: number, index: number, result: Result, now: number) {}

  /** Each backend's breaker, for the picture. Not checked. */
  states(): ('closed' | 'open' | 'half-open')[] {
    return []
  }
}
`

/** Code is a single file, so the given classes follow the learner's. */
const withGiven = (source: string): string =>
  `${source.replace(/^import .*\s+/, '')}\n${given.replaceAll('export ', '')}`

export const codingTask: CodingTask<typeof params, GatewayWorld> = {
  kind: 'code',
  key: 'code',
  difficulty: 'medium',
  title: 'API gateway',
  problem:
    'Write an **API gateway** that authenticates, authorizes, rate limits and routes requests. A token bucket ' +
    'and a circuit breaker are given at the end of the file. The skeleton admits everything and uses one ' +
    'backend.',
  starter: { design: withGiven(skeleton) },
  scenario: {
    keepActs: false,
    set: { ...system, badTokens: 0.05, noScope: 0.05 },
    acts: [
      { at: 3000, set: { noisyRate: 40 } },
      { at: 7000, set: { noisyRate: 0, backend2: 'fails' } },
      { at: 13_000, set: { backend2: 'healthy' } },
    ],
  },
  requirements: rules,
  hints: [
    'In admit(), check the token, the scope, the user’s bucket and the global bucket, in that order. The ' +
      'global limit is a TokenBucket with a single key.',
    'Count each backend’s requests in flight: add one in route(), and subtract one in record(). Prefer the ' +
      'backend with the fewest.',
    'Give each backend a CircuitBreaker. Set windowSize and minimumCalls to failureThreshold, and maxProbes ' +
      'and successThreshold to 1. Keep each permit by request ID until record().',
    'Ask the breakers in order of load, and stop at the first permit. A half-open breaker whose permit you ' +
      'discard waits for that probe forever.',
  ],
  hintsFor: {
    authentication: [1],
    authorization: [1],
    'user-limit': [1],
    'global-limit': [1],
    order: [1],
    load: [2],
    breaker: [3, 4],
    recovery: [2, 4],
  },
  reference: { design: withGiven(reference) },
  explanation:
    'It checks the shared limit last, so rejected requests cannot drain it. Routing to the fewest requests in ' +
    'flight avoids a slow backend, but favours one that fails fast. The breakers correct that, and their ' +
    'probes bring a recovered backend back.',
  screen: { metrics: ['answered', 'hurt'], chart: 'answers' },
}
