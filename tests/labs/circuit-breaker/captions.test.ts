import { describe, expect, test } from 'vitest'
import { selectCaption } from '../../../src/contract/caption.ts'
import { createRunState } from '../../../src/experiment/run-state.ts'
import { circuitBreaker } from '../../../src/labs/circuit-breaker/lab.ts'
import type { BreakerParams } from '../../../src/labs/circuit-breaker/params/index.ts'
import { type BreakerRun, play } from './run.ts'

const caption = (run: BreakerRun): string =>
  selectCaption(circuitBreaker, createRunState(circuitBreaker, run as never) as never).text.replaceAll('**', '')

const quiet = { arrivalRate: 0, connectionErrors: 0 } as const

/** One call each 100 ms from 100 ms on: `f` fails, `s` succeeds. */
const called = (ends: string, set: Partial<BreakerParams>, until = ends.length * 100 + 90): string => {
  const acts = [...ends].map((end, i) => ({ at: (i + 1) * 100, do: 'call', with: { fault: end === 'f' ? 3 : 0 } }))
  return caption(play(until, { ...quiet, ...set }, acts))
}

describe('the closed caption reports progress toward the threshold', () => {
  const rate = { trip: 'rate', windowCalls: 20, minimumCalls: 10 } as const

  test.each<readonly [string, string, Partial<BreakerParams>, string]>([
    [
      'too few calls for a count',
      'ffffff',
      {},
      '6 of the last 6 calls failed: 4 more calls are needed before the count is evaluated.',
    ],
    [
      'one call too few for a rate',
      'fffffffff',
      rate,
      '9 of the last 9 calls failed: 1 more call is needed before the rate is evaluated.',
    ],
    ['a count below its limit', 'ssssssssff', {}, '2 of the last 10 calls failed: the breaker opens at 5.'],
    [
      'a rate below its limit',
      'ssssssssff',
      { ...rate, failureRateToOpen: 0.5 },
      '2 of the last 10 calls failed, 20%: the breaker opens at 50%.',
    ],
    [
      'a limit that must be passed',
      'sssssfffff',
      { profile: 'opossum' },
      '5 of the last 10 calls failed, 50%: the breaker opens above 50%.',
    ],
    [
      'a limit that is only checked on failures',
      'fffffssss s'.replace(' ', ''),
      { profile: 'polly' },
      '5 of the last 10 calls failed, 50%: the threshold is checked on the next failure.',
    ],
    ['failures in a row', 'sffff', { trip: 'consecutive' }, '4 calls in a row failed: the breaker opens at 5.'],
    [
      'slow calls that open it',
      'ssssssssss',
      { ...rate, slow: true, slowAfter: 10, slowRateToOpen: 1, minimumCalls: 20 },
      '10 of the last 10 calls were slow: 10 more calls are needed before the rate is evaluated.',
    ],
  ])('%s', (_, ends, set, text) => {
    expect(called(ends, set)).toBe(text)
  })

  test('a large minimum number of calls', () => {
    const set = { profile: 'resilience4j', windowCalls: 100, minimumCalls: 50, failureRateToOpen: 0.8 } as const
    const run = play(4800, { ...set, serverErrors: 1, connectionErrors: 0 }, [], 7)
    expect(caption(run)).toBe('40 of the last 40 calls failed: 10 more calls are needed before the rate is evaluated.')
  })

  test('exactly the reported number of further failures opens the breaker', () => {
    for (const set of [{}, rate, { ...rate, minimumCalls: 17 }, { profile: 'hystrix', minimumCalls: 12 } as const]) {
      const missing = Number(/: (\d+) more/.exec(called('ffffff', set))?.[1])
      expect(missing).toBeGreaterThan(1)
      expect(called('f'.repeat(5 + missing), set)).toContain(': 1 more call is needed')
      expect(called('f'.repeat(6 + missing), set)).toContain('the breaker opened')
    }
  })
})

describe('the caption of an open breaker says when it probes', () => {
  const opens = 'f'.repeat(10)

  test('a timeout that is lowered after the opening leaves the running timer alone', () => {
    const run = play(20_000, { connectionErrors: 1, openWait: 600_000 }, [{ at: 15_000, set: { openWait: 5000 } }])
    expect(caption(run)).toMatch(/Its earlier timeout still runs, so a probe is allowed within 9 min/)
  })

  test('before the timeout, after it, and with a timer', () => {
    expect(called(opens, {})).toMatch(/Calls get the fallback for 5 s more\.$/)
    expect(called(opens, {}, 9000)).toMatch(/The recovery timeout has expired, so the next call is a probe\.$/)
    expect(called(opens, { recovery: 'timer', fallback: false })).toMatch(/Calls are rejected for 5 s more\.$/)
  })
})

test('only the close that follows an outage says how long the backend had been back', () => {
  const acts = [
    { at: 1000, do: 'kill' },
    { at: 3000, set: { backend: 'up' } },
    { at: 10_000, do: 'badCall' },
  ]
  const at = (until: number): string => caption(play(until, { connectionErrors: 0, failuresToOpen: 1 }, acts))
  expect(at(9000)).toContain('after the backend came back')
  expect(at(17_000)).toMatch(/closed and allowed calls again\.$/)
})

describe('the half-open caption reports probe progress', () => {
  const probing = (set: Partial<BreakerParams>, probes: number, fault = 0, until = 6240): string => {
    const fails = Array.from({ length: 10 }, (_, i) => ({ at: 100 + i * 100, do: 'call', with: { fault: 3 } }))
    const tries = Array.from({ length: probes }, () => ({ at: 6200, do: 'call', with: { fault } }))
    return caption(play(until, { ...quiet, serviceTime: 20, ...set }, [...fails, ...tries]))
  }

  test('results and the half-open timeout', () => {
    const library = { profile: 'resilience4j', slowAfter: 1000, probes: 4 } as const
    expect(probing(library, 2)).toBe('The half-open breaker is probing: 2 of 4 results in.')
    const hanging = probing({ ...library, halfOpenLongest: 5000 }, 4, 2)
    expect(hanging).toContain('0 of 4 results in.')
    expect(hanging).toContain('If still undecided, it reopens at 00:11.2.')
    expect(probing({ probesToClose: 3 }, 1)).toContain('1 of 3 succeeded.')
  })

  test('the reason for reopening', () => {
    const library = { profile: 'resilience4j', probes: 4, slowAfter: 1000 } as const
    expect(probing(library, 4, 3)).toContain(
      '4 of 4 probes failed, reaching the threshold of 2, so the breaker reopened',
    )
    expect(probing({ ...library, slowAfter: 10 }, 4)).toContain('4 of 4 probes were slow, reaching the threshold of 2')
    expect(probing({}, 1, 3)).toContain('A probe failed, so the breaker reopened')
    expect(probing({ slow: true, slowAfter: 10 }, 1)).toContain('A probe was slow, so the breaker reopened')
  })
})

test('the open caption explains more failures than the threshold by the minimum number of calls', () => {
  const explanation = 'Its threshold of 5 applies only after 10 calls.'
  expect(called('ssffffffff', {})).toContain(`8 of the last 10 calls failed, so the breaker opened. ${explanation}`)
  expect(called('sssssfffff', {})).not.toContain(explanation)
})

test.each([
  [true, 'its lock'],
  [false, 'a thread'],
])('with lock = %s, a closed breaker explains the rejections of a full queue', (lock, awaited) => {
  const run = play(10_000, { arrivalRate: 400, connectionErrors: 0, lock, threads: 2, sectionTime: 10 }, [])
  expect(caption(run)).toBe(
    `The breaker is closed, but calls are rejected because the queue for ${awaited} is overflowing.`,
  )
})

test('a recent failure that has left the window does not contradict a count of zero', () => {
  expect(called('fssssssssss', {})).toMatch(/A recent failure is not in its current count\.$/)
  expect(called('sssssssssfs', {})).toMatch(/A call failed recently\.$/)
})

test('a probe that has hung for minutes is the reason that calls are rejected', () => {
  const acts = [
    { at: 5000, set: { connectionErrors: 1 } },
    { at: 12_000, set: { connectionErrors: 0, lostAnswers: 1 } },
    { at: 60_000, set: { lostAnswers: 0 } },
  ]
  const run = play(600_000, { arrivalRate: 2, callTimeout: 3_600_000, halfOpenLongest: 0, minimumCalls: 5 }, acts)
  expect(caption(run)).toMatch(/^A probe has hung for 9 min.* rejects every call although the backend is up\./)
})
