import type { Anchor, Solution } from '../../../contract/solution.ts'
import type { params } from '../params/index.ts'

const check: readonly Anchor[] = [['isHolder(owner: string', 'return']]
const reject: readonly Anchor[] = ['if (!this.isHolder']
const extend: readonly Anchor[] = [['if (!this.isHolder', 'return true']]
const expire: readonly Anchor[] = [['expire(now: number)', 'this.free(now)']]
const free: readonly Anchor[] = [['private free(', 'for (const']]
const compare = 'token < this.highestToken'
const store: readonly Anchor[] = [['this.value = value', 'return true']]

const anchors: Readonly<Record<string, readonly Anchor[]>> = {
  'life.acquires': [['private grant(', 'return this.lease']],
  'life.checks': check,
  'life.checksAgain': check,
  'life.valid': check,
  'life.stillValid': check,
  'life.refuses': reject,
  'life.refusesAgain': reject,
  'life.extends': extend,
  'life.prolongs': extend,
  'life.invalid': [...reject, ...expire],
  'life.releases': [['release(owner: string', 'this.free(now)']],
  'life.expires': expire,
  'life.writesLate': [compare],
  'life.frees': free,
  'life.reclaims': free,
  'acquisition.held': [['acquire(owner: string', 'return undefined']],
  'acquisition.queued': [['wait(owner: string', 'this.waiters.set']],
  'acquisition.called': ['this.notify(this.grant'],
  'client.denied': [['function retryDelay', 'return']],
  'storage.unchecked': [compare],
  'storage.checked': [compare],
  'storage.passes': store,
  'storage.rejects': ['A newer holder'],
  'storage.raises': ['this.highestToken = token'],
  'storage.harmless': store,
  'storage.conflicts': store,
}

export const solutions: readonly Solution<typeof params>[] = [
  {
    key: 'distributed-lock',
    title: 'Lock with fencing tokens',
    limits: 'It omits the network, the client’s timers and replication of the lock service.',
    requires: {
      service: ['single'],
      waiting: ['line', 'none'],
      backoff: ['fullJitter'],
      repeated: ['refused'],
      releaseBy: ['owner'],
      over: ['atOrAfter'],
      sweepEvery: [0],
      fencing: ['maxSeen', 'none'],
    },
    diagrams: () => ['life', 'storage'],
    anchors: () => anchors,
    // The service crashes and loses its state.
    external: ['life.forgets'],
  },
]
