import { metric } from '../../../contract/declare.ts'
import type { CodingTask } from '../../../course/model/coding-task.ts'
import type { params } from '../params/index.ts'
import solution from '../solution/distributed-lock.ts?raw'
import { rules } from './coding-rules.ts'

const skeleton = `export interface Config {
  /** Milliseconds from a grant or extension until it expires. */
  ttl: number
}

export interface Lease {
  /** A whole number from 1 up, higher than every earlier token. */
  token: number
}

// owner: unique for each acquisition, such as "client-2#7".
// token: the one granted to that owner. Either identifies the
// lease, so you may compare the owner, the token or both.
// now: the time in milliseconds. Calls can have the same time.
export class Lock {
  constructor(private readonly config: Config) {}

  /**
   * Grants a lease, or returns undefined while one is valid.
   * If its own holder asks again, either result passes.
   */
  acquire(owner: string, now: number): Lease | undefined {
    return { token: 1 }
  }

  /**
   * Whether this lease was granted, and has neither expired nor
   * been released. The simulation asks this to draw the holder.
   */
  isHolder(owner: string, token: number, now: number): boolean {
    return true
  }

  /**
   * A heartbeat. Makes a valid lease last until now + ttl.
   * For any other lease, returns false and changes nothing.
   */
  extend(owner: string, token: number, now: number): boolean {
    return true
  }

  /** Frees the lock, but only if this owner holds it. */
  release(owner: string, now: number): void {}
}
`

export const codingTask: CodingTask<typeof params> = {
  kind: 'code',
  key: 'code',
  difficulty: 'medium',
  title: 'Lock service',
  problem:
    'Write a **lock service** with expiring leases and fencing tokens. The storage rejects writes with an old token. ' +
    'The skeleton grants the lock to every client. At the exact instant when a lease expires, either response passes.',
  starter: { design: skeleton },
  scenario: {
    preset: 'pause',
    keepActs: false,
    set: { heartbeat: 500, fencing: 'maxSeen' },
    acts: [
      { at: 4000, do: 'pause', with: { time: 4500 } },
      { at: 14_000, do: 'crash' },
    ],
  },
  requirements: rules,
  hints: [
    'Store the current lease: its owner, its token and the time at which it expires.',
    'You need no timer. At the start of every method, forget a lease whose time has passed.',
    'Keep the token counter outside the lease, so that it survives a release or an expiry.',
    'A paused client can send a heartbeat or a release long after it lost the lock. Compare the owner first.',
  ],
  hintsFor: {
    exclusive: [1],
    release: [1],
    expiry: [2],
    tokens: [3],
    stale: [2, 4],
    owner: [4],
    rejected: [4],
    denied: 'Set the expiry only after you have decided to grant the lock.',
    extend: 'A heartbeat of the holder moves the expiry to one TTL from now.',
  },
  reference: { design: solution },
  explanation:
    'Every method first ends an expired lease, and only the current owner can extend or release it. The token counter ' +
    'outlives each lease, so the storage can recognize a former holder. Its wait queue, retry delay and storage are ' +
    'not needed for this task.',
  screen: {
    metrics: [metric('Valid writes', 'rightWrites', 'so far', { tone: 'fine' }), 'conflictsSoFar', 'orphanTime'],
    chart: 'clients',
  },
}
