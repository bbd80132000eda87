import { expect, test } from 'vitest'
import { recordResponse, redlock, startRound, timeOutRound } from '../../../src/engines/lock/quorum.ts'
import {
  countViolations,
  createLockSafetyChecker,
  recordGrant,
  recordGrantEnd,
  recordWorkStart,
  recordWrite,
} from '../../../src/engines/lock/safety.ts'
import { createStorageRecord, registerToken, tryWrite } from '../../../src/engines/lock/storage.ts'

/** Each event is a letter and a client: `g` grant, `s` start of work, `e` end, `w` accepted and `r` rejected write. */
function observe(events: string) {
  const checker = createLockSafetyChecker(1)
  const results = events.split(' ').map((event) => {
    const id = Number(event.slice(1))
    if (event[0] === 'g') return recordGrant(checker, 0, id, id, id, 0)
    if (event[0] === 's') return recordWorkStart(checker, 0, id, id)
    if (event[0] === 'e') return recordGrantEnd(checker, 0, id)
    return recordWrite(checker, 0, id, id, id, event[0] === 'w', true, 0)
  })
  return { ...checker, violations: countViolations(checker), isLastSafe: results.at(-1) }
}

test.each([
  ['a holder’s write is safe', 'g1 s1 w1', { violations: 0, isLastSafe: true, grants: 1, accepted: 1, late: 0 }],
  ['a rejected write is safe', 'g1 e1 g2 s2 r1', { violations: 0, isLastSafe: true, writes: 1, rejected: 1 }],
  ['a write after the end is late', 'g1 e1 g2 w1', { violations: 0, isLastSafe: true, late: 1 }],
  ['a write without a grant is late', 'w1', { violations: 0, late: 1 }],
  ['a repeated end frees no other grant', 'g1 e1 e1 g2 g3', { violations: 1 }],
  ['an end or start without a grant is ignored', 'e1 s1 g2 w2', { violations: 0 }],
  ['a late start does not replace a later holder', 'g1 e1 g2 s2 s1 w1', { first: [{ kind: 'staleWrite', holder: 2 }] }],
  [
    'the second holder is named with the open grant',
    'g1 g2 e2 g3',
    { counts: { secondHolder: 2 }, first: [{ client: 2 }] },
  ],
  ['violations of all kinds add up', 'g2 w2 g1 g3 s3 w1', { violations: 5, isLastSafe: false }],
])('%s', (_, events, expected) => {
  expect(observe(events)).toMatchObject(expected)
})

test.each([
  [64, 0],
  [65, 1],
])('after %i grants that are still open, a write under the first counts as late %i times', (count, late) => {
  const grants = Array.from({ length: count }, (_, index) => `g${index + 1}`)
  expect(observe(`${grants.join(' ')} w1`).late).toBe(late)
})

test('the checker rejects a resource that it does not track', () => {
  expect(() => recordGrantEnd(createLockSafetyChecker(1), 1, 1)).toThrow('resource 1')
})

test.each([
  ['maxSeen', { version: 3, rejected: 1, tokenRegressions: 0, token: 3 }],
  ['none', { version: 4, rejected: 0, tokenRegressions: 1, token: 2 }],
] as const)('storage with the rule %s counts the writes with tokens 1, 3, 3 and 2', (rule, counts) => {
  const stored = createStorageRecord()
  for (const token of [1, 3, 3, 2]) tryWrite(stored, rule, 1, token, 0)
  expect(stored).toMatchObject({ ...counts, highest: 3, highestAccepted: 3 })
  expect([2, 3].map((token) => registerToken(stored, token))).toEqual([false, true])
})

test.each([
  ['+++', 987, 'won', 988],
  ['+++', 988, 'lost', 988],
  ['--+', 10, 'lost', 2000],
  ['---', 10, 'lost', 10],
])(
  'a Redlock round of 1 s with the responses %s at %i ms, and a timeout at 2 s, is %s',
  (responses, now, status, until) => {
    const round = startRound(redlock, 1000, 0)
    for (const [node, response] of [...responses].entries()) recordResponse(round, redlock, node, response === '+', now)
    expect([timeOutRound(round, 2000), round.validUntil]).toEqual([status, until])
  },
)
