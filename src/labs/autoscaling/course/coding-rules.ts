import { formatCount, formatDuration, formatNumber, type Millis } from '../../../base/units.ts'
import type { Check, CodeCall, RuleViolation } from '../../../contract/check.ts'
import type { PlannedAct } from '../../../contract/preset.ts'
import { drawChecks, judgeCalls, type Requirement, requirement } from '../../../course/model/check.ts'
import type { params, ScalingParams } from '../params/index.ts'

const percent = (share: number): string => `${formatNumber(Math.round(share * 1000) / 10)}%`

/** Returns the count that the thresholds and limits ask for, and why. */
function recommend(cpu: number, current: number, values: ScalingParams): { count: number; reason: string } {
  const { addStep, lower, maxInstances, minInstances, removeStep, upper } = values
  if (Number.isNaN(cpu)) return { count: current, reason: 'The CPU reading is missing, so the count must stay.' }
  if (cpu === upper || cpu === lower) {
    const side = cpu === upper ? 'added only above' : 'removed only below'
    return { count: current, reason: `CPU is exactly ${percent(cpu)}, and instances are ${side} that threshold.` }
  }
  if (cpu <= upper && cpu >= lower)
    return { count: current, reason: `CPU is between the thresholds of ${percent(lower)} and ${percent(upper)}.` }
  const isHigh = cpu > upper
  const wanted = isHigh ? current + addStep : current - removeStep
  const count = Math.max(minInstances, Math.min(maxInstances, wanted))
  const step = formatCount(isHigh ? addStep : removeStep, 'instances')
  const cause = isHigh ? `above ${percent(upper)}, which adds` : `below ${percent(lower)}, which removes`
  const limit = count === wanted ? '' : `, but the ${isHigh ? 'maximum' : 'minimum'} is ${count}`
  return { count, reason: `CPU is ${cause} ${step}${limit}.` }
}

/** Follows the cooldown through the evaluations, and returns the first count that contradicts it or the reading. */
function findWrongCount(calls: readonly CodeCall[], values: ScalingParams): RuleViolation | undefined {
  let action: { readonly at: Millis; readonly cooldown: Millis; readonly name: string } | undefined
  for (const call of calls.filter(({ method }) => method === 'evaluate')) {
    const [{ cpu }, current] = call.args as readonly [{ readonly cpu: number }, number]
    const { count, reason } = recommend(cpu, current, values)
    const age = call.time - (action?.at ?? 0)
    const isCooling = action !== undefined && age < action.cooldown
    const expected = isCooling ? current : count
    if (call.result !== expected) {
      const history = action
        ? `The last ${action.name} was ${formatDuration(age)} ago, and its cooldown lasts ${formatDuration(action.cooldown)}.`
        : 'Nothing has changed yet, so no cooldown is running.'
      const isRelevant = values.cooldownUp > 0 && count !== current
      return {
        call,
        expected: String(expected),
        reason: isCooling ? history : isRelevant ? `${reason} ${history}` : reason,
      }
    }
    if (expected > current) action = { at: call.time, cooldown: values.cooldownUp, name: 'scale-up' }
    if (expected < current) action = { at: call.time, cooldown: values.cooldownDown, name: 'scale-down' }
  }
  return undefined
}

/** Rates that keep every fleet in these scenarios above the upper threshold, and below the lower one. */
const BUSY = 4000
const IDLE = 20

const rateAt = (at: Millis, rate: number): PlannedAct => ({ at, set: { rate } })

/** No cooldown in a rule is a multiple of the evaluation interval, so its last instant may count either way. */
const base: Partial<ScalingParams> = {
  loadShape: 'steady',
  arrivals: 'even',
  metricNoise: 0,
  evaluatePeriod: 10_000,
  metricPeriod: 10_000,
  startUp: 5000,
  queueRoom: 0,
  cooldownUp: 0,
  cooldownDown: 0,
}

/** Every check has the same judge. Its scenario decides which mistake can show. */
const check = (until: Millis, set: Partial<ScalingParams>, acts: readonly PlannedAct[] = []): Check<typeof params> => ({
  preset: 'morning',
  fixed: { ...base, ...set },
  acts,
  until,
  createJudge: judgeCalls(findWrongCount),
})

const rule = (key: string, title: string, ...story: Parameters<typeof check>) =>
  requirement(key, title, check(...story))

/** The load rises and falls twice. Readings go missing once, in or after a cooldown. */
const drawn = drawChecks(3, (between, turn) => {
  const minInstances = between(1, 3)
  const [short, long] = [between(0, 1), between(2, 3)].map((periods) => 10_000 * periods + 5000)
  const blindAt = 1000 * between(20, 150)
  const rates = [BUSY, between(400, 1200), IDLE, BUSY, between(400, 1200), IDLE]
  return check(
    220_000,
    {
      upper: between(55, 90) / 100,
      lower: between(15, 45) / 100,
      addStep: 1 + ((turn + 2) % 4),
      removeStep: 1 + turn,
      minInstances,
      startInstances: minInstances + between(0, 2),
      maxInstances: minInstances + between(4, 9),
      cooldownUp: turn === 1 ? short! : long!,
      cooldownDown: turn === 1 ? long! : short!,
    },
    [
      ...rates.map((rate, index) => rateAt(35_000 * index + 1000 * between(0, 10), rate)),
      { at: blindAt, do: 'blind' },
      { at: blindAt + 25_000, do: 'heal' },
    ],
  )
})

const frequent = { evaluatePeriod: 2000, metricPeriod: 1000, startUp: 0 }

const extremes = [
  // Four instances serve 1,000 requests per second, so each reading is 0.2 percentage points beyond its threshold.
  ...[752, 498].map((rate) => check(15_000, { rate, startInstances: 4, upper: 0.75, lower: 0.5 })),
  // Only one direction has a cooldown, and the limits cut the steps short. Readings then stay missing.
  ...[{ cooldownUp: 7000 }, { cooldownDown: 7000 }].map((cooldown) =>
    check(
      50_000,
      { ...frequent, ...cooldown, rate: BUSY, startInstances: 8, maxInstances: 9, addStep: 2, removeStep: 12 },
      [rateAt(5000, IDLE), rateAt(14_000, BUSY), { at: 23_000, do: 'blind' }, { at: 47_000, do: 'heal' }],
    ),
  ),
  // A step ends at a limit, and the load reverses during its cooldown.
  ...[
    [IDLE, BUSY],
    [BUSY, IDLE],
  ].map(([rate, later]) =>
    check(
      35_000,
      { rate: rate!, startInstances: 4, minInstances: 3, maxInstances: 5, cooldownUp: 45_000, cooldownDown: 45_000 },
      [rateAt(12_000, later!)],
    ),
  ),
  // CPU exceeds 100%, the fleet is large, and the cooldown lasts for minutes.
  check(360_000, {
    rate: BUSY,
    capacity: 10,
    burstCpu: 2,
    startInstances: 30,
    maxInstances: 65,
    addStep: 20,
    evaluatePeriod: 20_000,
    cooldownUp: 330_000,
  }),
]

export const rules: readonly Requirement<typeof params>[] = [
  rule('add', 'High CPU adds one step of instances', 35_000, { rate: BUSY, addStep: 2 }),
  rule('remove', 'Low CPU removes one step of instances', 35_000, { rate: IDLE, startInstances: 12, removeStep: 3 }),
  rule(
    'thresholds',
    'Between the thresholds, the count stays',
    65_000,
    { rate: 550, startInstances: 4, upper: 0.65, lower: 0.45 },
    [rateAt(10_000, 620), rateAt(20_000, 480), rateAt(30_000, 700), rateAt(40_000, 500)],
  ),
  // Four instances serve 1,000 requests per second, and these fractions of that have no rounding error.
  rule(
    'boundary',
    'Exactly at a threshold, the count stays',
    45_000,
    { rate: 750, startInstances: 4, upper: 0.75, lower: 0.5 },
    [rateAt(20_000, 500)],
  ),
  rule(
    'limits',
    'A step stops at the minimum or maximum',
    65_000,
    { rate: BUSY, startInstances: 3, minInstances: 2, maxInstances: 7, addStep: 3, removeStep: 3 },
    [rateAt(30_000, IDLE)],
  ),
  rule('missing', 'A missing reading changes nothing', 45_000, { rate: BUSY, startInstances: 4 }, [
    { at: 15_000, do: 'blind' },
    { at: 35_000, do: 'heal' },
  ]),
  rule('zero', '0% CPU is a reading like any other', 25_000, { rate: 0, startInstances: 4 }),
  rule(
    'cooldown',
    'The first change starts a cooldown that blocks any other',
    55_000,
    { rate: BUSY, startInstances: 4, cooldownUp: 65_000, cooldownDown: 65_000 },
    [rateAt(30_000, IDLE)],
  ),
  rule(
    'expiry',
    'Each cooldown ends after its own duration',
    195_000,
    { rate: BUSY, startInstances: 4, cooldownUp: 25_000, cooldownDown: 45_000 },
    [rateAt(50_000, IDLE), rateAt(130_000, BUSY)],
  ),
  rule(
    'change',
    'Only a change starts a cooldown',
    95_000,
    { rate: BUSY, startInstances: 4, minInstances: 3, maxInstances: 4, cooldownUp: 35_000, cooldownDown: 35_000 },
    [rateAt(20_000, IDLE), rateAt(80_000, BUSY)],
  ),
  requirement('settings', 'It works with any settings, through two peaks', ...drawn, ...extremes),
]
