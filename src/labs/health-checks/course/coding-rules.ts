import { formatCount, type Millis } from '../../../base/units.ts'
import type { Check, CodeCall, RuleViolation } from '../../../contract/check.ts'
import type { PlannedAct } from '../../../contract/preset.ts'
import { drawChecks, judgeCalls, type Requirement, requirement } from '../../../course/model/check.ts'
import { hostName } from '../model/topology.ts'
import type { HealthParams, params } from '../params/index.ts'

/** Follows one replica's results, and returns the first status that they contradict. */
function findWrongStatus(calls: readonly CodeCall[], { lbFall, lbRise }: HealthParams): RuleViolation | undefined {
  let status = 'unknown'
  let hasPassed = false
  let streak = 0
  for (const call of calls) {
    if (call.method === 'record') {
      const passes = call.args[0] === 'pass'
      streak = passes === hasPassed ? streak + 1 : 1
      hasPassed = passes
      if (streak >= (passes ? lbRise : lbFall)) status = passes ? 'pass' : 'fail'
    }
    if (call.method !== 'status' || call.result === status) continue
    const results = `${hasPassed ? 'passed' : 'failed'} ${formatCount(streak, 'probes')} in a row`
    const threshold = hasPassed ? `rise is ${lbRise}` : `fall is ${lbFall}`
    const effect = streak < (hasPassed ? lbRise : lbFall) ? ', so its status must not change yet' : ''
    return {
      call,
      expected: `"${status}"`,
      reason: `Pod ${hostName(call.instance)} has ${results}, and ${threshold}${effect}.`,
    }
  }
  return undefined
}

/** Judges the replicas in order, so that a failure is shown for the one in the diagram if it has any. */
function findViolation(calls: readonly CodeCall[], values: HealthParams): RuleViolation | undefined {
  const hosts = [...new Set(calls.map(({ instance }) => instance))].sort((a, b) => a - b)
  const callsOf = (host: number) => calls.filter(({ instance }) => instance === host)
  return hosts.map((host) => findWrongStatus(callsOf(host), values)).find((violation) => violation !== undefined)
}

const INTERVAL: Millis = 2000

/** Probes query the database themselves, so a change of its state decides the very next result. */
const base: Partial<HealthParams> = {
  replicas: 1,
  arrivalRate: 5,
  liveReads: 'none',
  checkMode: 'sequential',
  firstRuns: 'together',
  lbInterval: INTERVAL,
  lbTimeout: 500,
  lbRise: 2,
  lbFall: 3,
}

const conditions = {
  P: { db: 'up', probeLoss: 0 },
  F: { db: 'down', probeLoss: 0 },
  T: { db: 'up', probeLoss: 1 },
} as const

/** A run in which every replica's probes pass (P), fail (F) or time out (T) in the given order. */
const check = (results: string, first: readonly PlannedAct[] = []): Check<typeof params> => ({
  preset: 'cache-down',
  fixed: base,
  acts: [
    ...first,
    ...([...results] as (keyof typeof conditions)[]).flatMap((result, index): readonly PlannedAct[] =>
      result === (results[index - 1] ?? 'P') ? [] : [{ at: index * INTERVAL, set: conditions[result] }],
    ),
  ],
  until: results.length * INTERVAL,
  createJudge: judgeCalls(findViolation),
})

const scripted = (key: string, title: string, ...story: Parameters<typeof check>) =>
  requirement(key, title, check(...story))

const withThresholds = (lbRise: number, lbFall: number, results: string): Check<typeof params> => ({
  ...check(results),
  fixed: { ...base, arrivalRate: 0, lbRise, lbFall },
})

/** Each streak first stops one short of its threshold, and then reaches or exceeds it. */
const drawn = drawChecks(2, (between, turn) => {
  const [lbRise, lbFall] = turn === 0 ? [1, between(4, 5)] : [between(4, 5), 1]
  const failures = (length: number): string => Array.from({ length }, () => 'FT'[between(0, 1)]).join('')
  const outage = (): string => failures(lbFall + between(0, 1))
  const results = [
    'P'.repeat(lbRise - 1),
    failures(lbFall - 1),
    'P',
    outage(),
    'P'.repeat(lbRise - 1),
    'F',
    'P'.repeat(lbRise),
    outage(),
  ]
  return withThresholds(lbRise, lbFall, results.join(''))
})

const extremes = [
  // The status stays unknown for longer than both thresholds. Then the replica flaps, with every pair of failures.
  withThresholds(2, 2, `PFPTP${['TT', 'TF', 'FT', 'FF', 'TF', 'FF'].join('PP')}PP`),
  withThresholds(1, 1, 'TPFP'),
  withThresholds(11, 12, 'P'.repeat(11) + 'FT'.repeat(6) + 'P'.repeat(11)),
]

export const rules: readonly Requirement<typeof params>[] = [
  scripted('rise', 'Enough passes make the status pass', 'PPPP'),
  // One service has no database from the start, so its status is still unknown when it must be removed.
  scripted('fall', 'Enough failures remove a pod', 'PPFFFF', [
    { at: 0, do: 'cut', with: { service: 1, dependency: 0 } },
  ]),
  scripted('timeout', 'A timeout counts as a failure', 'PPTFTT'),
  scripted('forgive', 'A pass resets the count of failures', 'PPFFPFFF'),
  scripted('readmit', 'Enough passes readmit a pod', 'FFFFPPP'),
  scripted('relapse', 'A failure resets the count of passes', 'FFFPFPTPPF'),
  requirement(
    'traffic',
    'Any thresholds hold, also under probe loss and flapping',
    {
      preset: 'cache-down',
      fixed: { ...base, replicas: 2, firstRuns: 'spread', lbInterval: 1000, lbRise: 3, lbFall: 2, probeLoss: 0.35 },
      until: 30_000,
      createJudge: judgeCalls(findViolation),
    },
    ...drawn,
    ...extremes,
  ),
]
