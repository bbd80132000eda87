import { thunderingHerd } from '../../../src/labs/thundering-herd/lab.ts'
import { answers } from '../../tasks/code/answers/thundering-herd.ts'
import { describeCodingTask } from '../../tasks/coding-contract.ts'

await describeCodingTask(thunderingHerd, {
  answers,
  bugs: {
    'it refreshes fresh values': {
      replace: ['now < expiresAt - queryTime', 'false'],
      rule: 'hits',
      says: /needs no refresh/,
    },
    'it takes no lock': {
      replace: ['now + 5 * queryTime', 'now'],
      rule: 'crowd',
      says: /received \d{3} queries, and the limit is 10/,
    },
    'it refreshes only after the grace period': {
      replace: ['expiresAt - queryTime', 'expiresAt + grace'],
      rule: 'crowd',
      says: /not been replaced/,
    },
    'it never serves a stale value': {
      replace: ['expiresAt + grace', 'expiresAt'],
      rule: 'stale',
      says: /told to wait/,
    },
    'readers wait after a failed refresh': {
      replace: [
        'this.next[key] = succeeded',
        'if (!succeeded) this.config = { ...this.config, grace: 0 }\nthis.next[key] = succeeded',
      ],
      rule: 'stale',
      says: /database is down\. A reader was told to wait/,
    },
    'it serves a missing value': { replace: ["'wait'", "'serve'"], rule: 'cold', says: /no value to serve/ },
    'it keeps the lock after a success': { replace: ['succeeded ? now :', ''], rule: 'cold', says: /must not delay/ },
    'all keys share a lock': {
      replace: ['this.next[key])', 'Math.max(...Object.values(this.next)))'],
      rule: 'keys',
      says: /Different keys/,
    },
    'the lock never expires': { replace: ['5 * queryTime', 'Infinity'], rule: 'crash', says: /no query is running/ },
    'the lock is too short': { replace: ['5 * queryTime', '1.1 * queryTime'], rule: 'slow', says: /had not crashed/ },
    'it ignores the end of the grace period': {
      replace: ['now < expiresAt + grace', 'expiresAt > 0'],
      rule: 'grace',
      says: /for up to [\d.]+ m?s more than the grace period of 800 ms/,
    },
    'it repeats a failed query at once': {
      replace: ['now + 500', 'now'],
      rule: 'outage',
      says: /received \d{2,} queries, and the limit is 25/,
    },
  },
})
