import { expect, test } from 'vitest'
import { selectCaption } from '../../../src/contract/caption.ts'
import { createRunState } from '../../../src/experiment/run-state.ts'
import { rateLimiting } from '../../../src/labs/rate-limiting/lab.ts'
import type { LimiterParams } from '../../../src/labs/rate-limiting/params/index.ts'
import { probes } from '../../../src/labs/rate-limiting/probes.ts'
import { readSideBySide } from '../../../src/labs/rate-limiting/view/data.ts'
import { admitted, begin, type LimiterRun, max, play } from './run.ts'

const waiting = { pattern: 'none', background: 0, capacity: 10, refill: 5, longestWait: 2000 } as const

const taken = (run: LimiterRun, edge: keyof typeof rateLimiting.partRegistry.parts.bucket): number =>
  run.tally.counts[rateLimiting.partRegistry.parts.bucket[edge]] ?? NaN

const broken = ({ now, params, world }: LimiterRun): readonly string[] =>
  rateLimiting.invariants.filter(({ holds }) => holds(world, params, now) === false).map(({ key }) => key)

/** A burst of 25 at 1 s under some settings. */
const burst = (set: Partial<LimiterParams>, until: number): LimiterRun =>
  play(begin({ ...waiting, ...set }, [{ at: 1000, do: 'burst' }]), until)

test.each([
  [0, 10],
  [199, 10],
  [200, 11],
  [2000, 20],
  [600_000, 25],
])('with a maximum wait of %i ms at 5/s, %i of 25 are allowed (bucket4j tryConsume)', (longestWait, passes) => {
  expect(admitted(burst({ longestWait }, 1000), 'tokenBucket')).toBe(passes)
})

test('waiting calls proceed in order as tokens refill, and the chart counts them', () => {
  const seen = [1000, 1199, 1200, 2000, 2999, 3000].map((time) => {
    const run = burst({}, time)
    return [probes.waiting.read(run.world), taken(run, 'goesOn')]
  })
  expect(seen).toEqual([
    [10, 0],
    [10, 0],
    [9, 1],
    [5, 5],
    [1, 9],
    [0, 10],
  ])
})

test('the caption reports waiting calls and the row shows the next call’s delay', () => {
  const run = burst({}, 1500)
  expect(selectCaption(rateLimiting, createRunState(rateLimiting as never, run as never) as never).text).toBe(
    '8 calls **wait** for their tokens; calls that would wait longer than 2 s are rejected immediately.',
  )
  const row = (time: number) => readSideBySide(burst({}, time).world, run.params, time).rows[0]
  expect(row(1500)).toMatchObject({ wait: 0, delay: expect.closeTo(1700, 6) })
  expect(row(1000)).toMatchObject({ wait: expect.closeTo(200, 6), delay: 0 })
})

test('at most capacity + rate · T calls are released in any interval T', () => {
  const run = play(begin({ ...waiting, pattern: 'poisson', patternRate: 30, window: 1000 }), 30_000)
  expect(max(run, 'tokenBucket')).toBeLessThanOrEqual(15)
  expect(taken(run, 'waits')).toBeGreaterThan(100)
  expect(broken(run)).toEqual([])
})

test('waiting calls keep their release times after a settings change (x/time/rate SetLimit)', () => {
  const change = (set: Partial<LimiterParams>) =>
    play(
      begin(waiting, [
        { at: 1000, do: 'burst' },
        { at: 1100, set },
      ]),
      3000,
    )
  for (const set of [{ longestWait: 0 }, { refill: 50 }, { refill: 1 }]) {
    const run = change(set)
    expect(taken(run, 'goesOn')).toBe(10)
    expect(broken(run)).toEqual([])
  }
})

const replicas = { ...waiting, showDistributed: true, window: 5000, limit: 12, gateways: 4 } as const

test('local limits multiply by the gateway count unless divided (Kong local)', () => {
  const acts = [{ at: 1000, do: 'burst', with: { calls: 1000 } }]
  const passes = (order: LimiterParams['order']) =>
    admitted(play(begin({ ...replicas, order }, acts), 1500), 'distributed')
  expect([passes('alone'), passes('divided'), passes('atomic')]).toEqual([48, 12, 12])
  const few = [{ at: 1000, do: 'burst', with: { calls: 12 } }]
  expect(admitted(play(begin({ ...replicas, order: 'divided' }, few), 1500), 'distributed')).toBeLessThan(12)
})

test('local limits need no server, and the caption explains the excess', () => {
  const acts = [{ at: 1000, do: 'burst', with: { calls: 200 } }]
  const run = play(begin({ ...replicas, order: 'alone', server: 'away' }, acts), 1500)
  expect(selectCaption(rateLimiting, createRunState(rateLimiting as never, run as never) as never).text).toBe(
    'The distributed window allowed **48** calls in the 5 s up to 00:01.0, exceeding its limit of 12: ' +
      'each of 4 gateways counts independently.',
  )
})
