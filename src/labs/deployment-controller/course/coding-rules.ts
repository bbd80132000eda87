import { formatDuration, formatQuantity, type Millis } from '../../../base/units.ts'
import type { Check } from '../../../contract/check.ts'
import { allOf, drawChecks, type Requirement } from '../../../course/model/check.ts'
import type { ReleaseWorld } from '../model/world.ts'
import type { params, ReleaseParams } from '../params/index.ts'
import {
  abortsStall,
  abortsWithin,
  completesWithin,
  keepsPodLimits,
  keepsReplicas,
  keepsWatching,
  limitsExposure,
  type ReleaseJudge,
  SETTLING_TIME,
} from './coding-judges.ts'

export const system: Partial<ReleaseParams> = {
  replicas: 10,
  surge: 0.2,
  unavailable: 0.1,
  startUp: 5000,
  deadline: 30_000,
  limit: 0.05,
  oldErrors: 0,
  newErrors: 0,
}

const release = { at: 2000, do: 'release' }
const kill = (at: Millis, pods: number, version: number) => ({ at, do: 'kill', with: { pods, version } })
const RELEASE_TIME: Millis = 150_000

function run(
  situation: string,
  until: Millis,
  story: Check<typeof params>,
  judges: () => readonly ReleaseJudge[],
): Check<typeof params, ReleaseWorld> {
  return {
    situation,
    until,
    ...story,
    fixed: { ...system, ...story.fixed },
    createJudge: () => allOf([keepsPodLimits, keepsReplicas(), ...judges()]),
  }
}

const goodRelease = (situation: string, story: Check<typeof params> = {}, limit = RELEASE_TIME) =>
  run(situation, release.at + limit, { acts: [release], ...story }, () => [completesWithin(limit)])

const badRelease = (situation: string, set: Partial<ReleaseParams>, limit: Millis) =>
  run(situation, release.at + limit + SETTLING_TIME, { fixed: set, acts: [release] }, () => [abortsWithin(limit)])

const percent = (share: number): string => formatQuantity(share, 'share')

const repeatedLosses = drawChecks(1, (between) => {
  const replicas = between(14, 20)
  const at = 1000 * between(1, 10)
  const acts = [kill(at, between(1, 3), 1), kill(at + 35_000, between(4, 6), 1)]
  return run(
    `Some of ${replicas} pods are lost at ${formatDuration(at)}, and more 35 s later.`,
    at + 68_000,
    { fixed: { replicas }, acts },
    () => [],
  )
})

const resizing = drawChecks(1, (between) => {
  const few = between(3, 5)
  const many = between(11, 13)
  const acts = [{ at: 5000, set: { replicas: few } }, kill(40_000, few, 1), { at: 75_000, set: { replicas: many } }]
  const situation = `replicas falls from 10 to ${few} at 5 s. All pods are lost at 40 s, and replicas rises to ${many} at 75 s.`
  return run(situation, 107_000, { acts }, () => [])
})

/** Checks with few replicas, where a single canary pod can already receive a quarter of the traffic. */
const smallServices = drawChecks(3, (between, turn) => {
  const replicas = 4 + 2 * turn + between(0, 1)
  const at = 1000 * between(50, 70)
  const story = { fixed: { replicas }, acts: [{ ...release, at }] }
  return run(`A version is released at ${formatDuration(at)}, and replicas is ${replicas}.`, at + 30_000, story, () => [
    limitsExposure(0.25, 30_000),
  ])
})

const strictLimits = drawChecks(1, (between) => {
  const limit = between(5, 10) / 1000
  return badRelease(
    `errorLimit is ${percent(limit)}, and the new version fails 4% of its requests.`,
    { limit, newErrors: 0.04 },
    40_000,
  )
})

/** Judges a release that turns bad at `at`. Its rollback is not timed. */
const turnsBad = (situation: string, at: Millis, newErrors: number, fixed: Partial<ReleaseParams>) => ({
  ...run(situation, at + 50_000, { fixed, acts: [release, { at, set: { newErrors } }] }, () => []),
  createJudge: () => allOf([keepsPodLimits, keepsWatching(at, 40_000)]),
})

/** One spare pod slows the rollout, so the errors find most controllers in it. */
const lateErrors = drawChecks(4, (between, turn) => {
  const at = 1000 * (between(48, 52) + 15 * turn)
  const newErrors = between(60, 80) / 100
  const situation = `The new version works until ${formatDuration(at)}, and then fails ${percent(newErrors)} of its requests.`
  return turnsBad(situation, at, newErrors, { replicas: 12, surge: 0.05, unavailable: 0 })
})

/**
 * Test cases in which the new version starts to fail late, so that an average over the whole release would hide its
 * errors. The error limit is high, so that chance has little effect on the measured rate.
 */
const slightErrors = [24_000, 32_000, 44_000, 56_000, 68_000].map((at) =>
  turnsBad(
    `errorLimit is 40%. The new version works until ${formatDuration(at)}, and then fails 50% of its requests.`,
    at,
    0.5,
    { limit: 0.4 },
  ),
)

const looseLimits = drawChecks(1, (between) => {
  const errors = between(8, 10) / 100
  const limit = between(28, 35) / 100
  return goodRelease(
    `Both versions fail ${percent(errors)} of their requests at random, and errorLimit is ${percent(limit)}.`,
    {
      fixed: { limit, oldErrors: errors, newErrors: errors },
    },
  )
})

const otherDeadlines = drawChecks(2, (between, turn) => {
  const deadline = 1000 * (turn === 0 ? between(10, 13) : between(70, 80))
  const setting = `progressDeadline is ${formatDuration(deadline)}`
  if (turn === 0)
    return badRelease(
      `The new pods never become ready, and ${setting}.`,
      { neverReady: true, deadline },
      deadline + 15_000,
    )
  const story = { fixed: { deadline, startUp: 50_000 }, acts: [release] }
  return run(`Each pod takes about 50 s to start, and ${setting}.`, deadline, story, () => [completesWithin(Infinity)])
})

/** Only this run has no surge, so pods must stop before others can start. */
const goodThenBad = drawChecks(1, (between) => {
  const at = RELEASE_TIME + 1000 * between(5, 15)
  const fixed = { replicas: between(9, 12), surge: 0, unavailable: 0.25 }
  const acts = [release, { ...release, at, set: { newErrors: between(15, 25) / 100 } }]
  return run(
    `maxPods equals replicas. A good release is followed by a bad one at ${formatDuration(at)}.`,
    at + 50_000,
    { fixed, acts },
    () => [
      (state) => (state.now < at ? completesWithin(RELEASE_TIME)(state) : undefined),
      abortsWithin(40_000, at),
      limitsExposure(0.25, 30_000),
    ],
  )
})

/** The second release starts after the time limits for the abort and the rollback. */
const brokenThenGood = drawChecks(2, (between, turn) => {
  const { fault, fixed, earliest } =
    turn === 0
      ? { fault: 'never become ready', fixed: { neverReady: true }, earliest: 80 }
      : { fault: 'keep crashing', fixed: { crashAfter: 15_000 }, earliest: 95 }
  const at = 1000 * between(earliest, earliest + 10)
  const acts = [release, { ...release, at, set: { neverReady: false, crashAfter: 0 } }]
  return run(
    `A release whose pods ${fault} is followed by a good one at ${formatDuration(at)}.`,
    at + 40_000,
    { fixed, acts },
    () => [completesWithin(RELEASE_TIME, at)],
  )
})

export const rules: readonly Requirement<typeof params, ReleaseWorld>[] = [
  {
    key: 'replicas',
    title: 'Outside a release, reach the replica count within 30 s, also when it changes',
    checks: [
      run('Three of six pods are lost at 2 s.', 35_000, { fixed: { replicas: 6 }, acts: [kill(2000, 3, 1)] }, () => []),
      ...repeatedLosses,
      ...resizing,
    ],
  },
  {
    key: 'release',
    title: 'Complete a good release in 150 s, within maxPods and minReady',
    checks: [
      goodRelease('A good version is released.'),
      goodRelease('A good version is released, and minReady equals replicas.', {
        fixed: { replicas: 8, unavailable: 0 },
      }),
      goodRelease('A good version is released, and replicas is 3.', { fixed: { replicas: 3, capacity: 50 } }),
    ],
  },
  {
    key: 'gradual',
    title: 'Give the canary at most 25% of the traffic for the first 30 s',
    checks: [
      run('A version of unknown quality is released.', 32_000, { acts: [release] }, () => [
        limitsExposure(0.25, 30_000),
      ]),
      ...smallServices,
    ],
  },
  {
    key: 'rollback',
    title:
      'Abort within 40 s once the canary’s current error rate exceeds errorLimit, ' +
      'and complete no release that has done so for 20 s',
    checks: [
      badRelease('The new version fails 15% of its requests.', { newErrors: 0.15 }, 40_000),
      badRelease(
        'The new version works for 30 s, and then fails 40% of its requests.',
        { leakAfter: 30_000, leakTo: 0.4 },
        70_000,
      ),
      ...strictLimits,
      ...lateErrors,
      ...slightErrors,
      badRelease('Both versions fail 20% of their requests.', { oldErrors: 0.2, newErrors: 0.2 }, 40_000),
    ],
  },
  {
    key: 'noise',
    title: 'Do not mistake random errors below errorLimit, or those of the stable version, for a bad release',
    checks: [
      ...[1, 2].map((seed) =>
        goodRelease('Both versions fail 1.5% of their requests at random, and errorLimit is 5%.', {
          seeds: [seed],
          fixed: { oldErrors: 0.015, newErrors: 0.015 },
        }),
      ),
      ...looseLimits,
      goodRelease('The stable version fails 30% of its requests, and the new one none.', { fixed: { oldErrors: 0.3 } }),
    ],
  },
  {
    key: 'readiness',
    title: 'Abort within progressDeadline + 15 s if pods never become ready, but finish in 300 s if they start slowly',
    checks: [
      badRelease('The new pods never become ready, and progressDeadline is 30 s.', { neverReady: true }, 45_000),
      run(
        'The first canary pods become ready, but those that start after 25 s never do.',
        RELEASE_TIME,
        { acts: [release, { at: 25_000, set: { neverReady: true } }] },
        () => [abortsStall(45_000)],
      ),
      goodRelease(
        'Each pod takes about 18 s to start, and progressDeadline is 30 s.',
        { fixed: { startUp: 18_000 } },
        300_000,
      ),
      ...otherDeadlines,
    ],
  },
  {
    key: 'crashes',
    title: 'During a release, replace lost pods within 15 s, and abort a crash loop within 60 s',
    checks: [
      goodRelease('Machine failures take four stable pods at 10 s, and a canary pod at 40 s.', {
        acts: [release, kill(10_000, 4, 1), kill(40_000, 1, 2)],
      }),
      badRelease('Each new pod restarts after it has served for 15 s.', { crashAfter: 15_000 }, 60_000),
    ],
  },
  {
    key: 'again',
    title: 'Judge the next release afresh',
    checks: [
      run(
        'A bad release is followed by a good one at 75 s.',
        75_000 + RELEASE_TIME,
        { fixed: { newErrors: 0.5 }, acts: [release, { at: 74_000, do: 'fixVersion' }, { ...release, at: 75_000 }] },
        () => [completesWithin(RELEASE_TIME, 75_000), limitsExposure(0.25, 30_000)],
      ),
      ...goodThenBad,
      ...brokenThenGood,
    ],
  },
]
