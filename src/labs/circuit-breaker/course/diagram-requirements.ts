import type { Millis } from '../../../base/units.ts'
import type { Check, Expectation } from '../../../contract/check.ts'
import type { PlannedAct } from '../../../contract/preset.ts'
import { checkOfDesignTask, drawChecks, type Requirement, requirement } from '../../../course/model/check.ts'
import { designSlot } from '../design/index.ts'

/** While the backend is up, no call fails or times out by chance. */
const reliable = { arrivalRate: 20, connectionErrors: 0, serviceDistribution: 'constant' }

type Outage = readonly [from: Millis, until: Millis]

const toActs = (...outages: readonly Outage[]): readonly PlannedAct[] =>
  outages.flatMap(([from, until]) => [
    { at: from, do: 'kill' },
    { at: until, set: { backend: 'up' } },
  ])

const rejectsNothing = (from: Millis, until: Millis, text: string): Expectation => ({
  from,
  until,
  probe: 'rejections',
  measures: 'increase',
  atMost: 0,
  text,
})

const secondOutage: Check = {
  fixed: reliable,
  acts: toActs([5000, 15_000], [40_000, 80_000]),
  expects: [
    {
      from: 40_000,
      until: 80_000,
      probe: 'wasted',
      measures: 'increase',
      atMost: 192,
      text:
        'In a second outage, {value} calls went to the dead backend, which is more than 12% of all calls in the run. ' +
        'Failures must open the breaker in every outage, whenever it begins.',
    },
  ],
}

const lateOutage: Check = {
  fixed: reliable,
  acts: [{ at: 900_000, do: 'kill' }],
  expects: [
    {
      from: 900_000,
      until: 940_000,
      probe: 'wasted',
      measures: 'increase',
      atMost: 192,
      text:
        'After 15 healthy minutes, {value} calls went to the dead backend, which is more than 12% of the calls in the last ' +
        '80 s. Old successes must not outweigh new failures, so count only recent calls.',
    },
  ],
}

const healthy: Check = {
  fixed: reliable,
  acts: [0, 20_000].map((at) => ({ at, do: 'burst', with: { calls: 20 } })),
  expects: [rejectsNothing(0, 80_000, '{state} rejects calls although no call has failed. Calls rejected: {value}.')],
}

const RECOVERY_TIME: Millis = 12_000
/** Their lengths differ, so that a long wait cannot end just after each recovery by chance. */
const outages: readonly Outage[] = [
  [3000, 4000],
  [20_000, 24_000],
  [40_000, 47_000],
  [65_000, 91_000],
  [110_000, 157_000],
]

const recoveries: Check = {
  fixed: reliable,
  acts: toActs(...outages),
  expects: outages.map(([from, until], index) =>
    rejectsNothing(
      until + RECOVERY_TIME,
      outages[index + 1]?.[0] ?? 180_000,
      `{state} still rejects calls more than 12 s after an outage of ${(until - from) / 1000} s has ended. By then ` +
        'the breaker must have tested the backend and allow every call again.',
    ),
  ),
}

/** A wait that grows and is never reset becomes too long only after minutes of outages in all. */
const manyOutages = drawChecks(1, (between) => {
  const drawn = Array.from({ length: 16 }, (_, index): Outage => {
    const from = 62_000 * index + between(1000, 4000)
    return [from, from + 1000 * between(30, 42)]
  })
  return {
    fixed: { ...reliable, arrivalRate: 5, arrivals: 'even' },
    acts: toActs(...drawn),
    expects: drawn.map(([from, until], index) =>
      rejectsNothing(
        until + RECOVERY_TIME,
        62_000 * (index + 1),
        `{state} still rejects calls more than 12 s after outage ${index + 1}, which lasted ${(until - from) / 1000} s. ` +
          'If the wait grows, it needs a cap, and must start again after each recovery.',
      ),
    ),
  }
})

const quietRecovery: Check = {
  fixed: { ...reliable, arrivalRate: 2, arrivals: 'even' },
  acts: toActs([10_000, 15_000]),
  expects: [
    rejectsNothing(
      15_000 + RECOVERY_TIME,
      60_000,
      'At two calls per second, {state} still rejects calls more than 12 s after the outage has ended. The wait must ' +
        'depend on time, not on the number of calls.',
    ),
  ],
}

/** Measures the probes in 30 s of a permanent outage, once the calls from before it have ended. */
const probing = (set: Check['fixed'], from: Millis, situation: string, advice: string): Check => ({
  fixed: { ...reliable, arrivalRate: 200, workers: 40, ...set },
  acts: [{ at: 1000, do: 'kill' }],
  expects: [
    {
      from,
      until: from + 30_000,
      probe: 'wasted',
      measures: 'increase',
      atMost: 60,
      text: `When ${situation}, the dead backend received {value} calls in 30 s, and 1% would be 60. ${advice}`,
    },
  ],
})

/** No minute holds three of these failures, but there are more than any threshold that wastes at most 1% of calls. */
const singleFailures = Array.from({ length: 110 }, (_, index) => ({ at: 60_400 + 31_000 * index, do: 'badCall' }))

const isolated: Check = {
  fixed: { ...reliable, arrivals: 'even' },
  acts: [
    ...toActs([2000, 14_000]),
    { at: 40_000, set: { arrivalRate: 1 } },
    // A breaker that probes at once rejects only the calls that arrive together with its probe.
    ...singleFailures.slice(0, 1).flatMap((act) => [act, { at: act.at + 100, do: 'burst', with: { calls: 5 } }]),
    ...singleFailures.slice(1),
  ],
  expects: [
    rejectsNothing(
      59_000,
      90_000,
      '{state} rejects calls after one failure among many successes. Open the breaker only for several recent failures, ' +
        'and start that count again after a recovery.',
    ),
    rejectsNothing(
      90_000,
      singleFailures.at(-1)!.at + 10_000,
      '{state} rejects calls although only one call in 30 fails. The breaker adds up failures that lie far apart. ' +
        'Count those in a row, or only recent ones.',
    ),
  ],
}

/** What a breaker must do, whether it is drawn as a state machine or as a flowchart. */
export const requirements: readonly Requirement[] = [
  requirement(
    'stop',
    'Stop calling a backend that is down: waste at most 12% of calls',
    {
      ...checkOfDesignTask(designSlot, 'stop'),
      goals: [{ probe: 'wastedShare', atMost: 0.12 }],
    },
    secondOutage,
    lateOutage,
  ),
  requirement('healthy', 'Allow every call while none fails', healthy),
  requirement(
    'return',
    'Resume within 12 s of a recovery: reject at most 15% needlessly (outages only)',
    {
      ...checkOfDesignTask(designSlot, 'return'),
      goals: [{ probe: 'needlessShare', atMost: 0.15 }],
    },
    recoveries,
    quietRecovery,
    ...manyOutages,
  ),
  requirement(
    'probe',
    'At 200 calls per second, waste at most 1% on testing it',
    {
      ...checkOfDesignTask(designSlot, 'probe'),
      // In a shorter outage, probes that follow each other without a pause would stay within the goal.
      draw: (between) => toActs([between(3000, 6000), between(52_000, 56_000)]),
      goals: [{ probe: 'wastedShare', atMost: 0.01 }],
      seeds: [0],
    },
    probing(
      { downKind: 'refusing' },
      3000,
      'calls fail at once',
      'A failed probe must start a wait in which every call is rejected.',
    ),
    probing(
      { callTimeout: 12_000 },
      26_000,
      'a call takes 12 s to time out',
      'Allow all calls again only after a probe has succeeded, however long its result takes.',
    ),
  ),
  requirement('isolated', 'Stay closed when a single call fails now and then', isolated),
]
