import { stateDiagram } from '../../../src/design/design-slot.ts'
import { distributedLock } from '../../../src/labs/distributed-lock/lab.ts'
import { describeTasks } from '../../tasks/task-contract.ts'

const lock = (...lines: readonly string[]) => ({
  design: stateDiagram('[*] --> Nobody', 'Nobody --> Taken : acquire', ...lines),
})
const RELEASES = 'Taken --> Nobody : release [valid]'
const EXPIRES = 'Taken --> Nobody : after 1200 ms'
const EXTENDS = 'Taken --> Taken : extend [valid]'

await describeTasks(distributedLock, {
  '3.1': {
    correct: [
      { acquireTimeout: 8000, backoff: 'fixed', backoffBase: 200 },
      { acquireTimeout: 10_000, backoffBase: 10 },
    ],
    mistakes: {
      'a short timeout': { answer: { acquireTimeout: 1000 }, says: /timed out/ },
      'no backoff': { answer: { acquireTimeout: 10_000, backoff: 'none' }, says: /ask again long before/ },
      'a long backoff': { answer: { backoff: 'fixed', backoffBase: 800 }, says: /still backing off/ },
    },
  },
  '3.2': {
    correct: [lock(RELEASES, EXPIRES, EXTENDS)],
    mistakes: {
      'no expiry': {
        answer: lock(RELEASES, EXTENDS),
        says: /^Taken keeps denying the lock after its holder has crashed/,
        at: [2000, 5000],
      },
      'heartbeats are ignored': {
        answer: lock(RELEASES, EXPIRES),
        says: /^The arrow from Taken to Nobody \(after .*\) frees the lock/,
      },
      'anyone can release': {
        answer: lock('Taken --> Nobody : release', EXPIRES, EXTENDS),
        says: /^The arrow from Taken to Nobody \(a client asks to release\) frees the lock/,
      },
    },
  },
  '3.3': {
    correct: [{ fencing: 'stamped', guard: 'service', ttl: 2500 }],
    mistakes: {
      'only the client checks': { answer: { fencing: 'none', guard: 'service' }, says: /already on its way/ },
      'the storage learns tokens from writes': {
        answer: { fencing: 'maxSeen' },
        says: /not yet seen the newer token.*before the first write/,
      },
      'only the lesson’s choice': {
        answer: { fencing: 'stamped', ttl: 1000 },
        says: /work is wasted.*the storage rejects it/,
        at: [1200, 1500],
      },
      'a check in the client for slow jobs': { answer: { guard: 'ownClock', ttl: 1000 }, says: /abandon its write/ },
      'a long TTL': { answer: { ttl: 8000 }, says: /blocked every client/ },
    },
  },
})
