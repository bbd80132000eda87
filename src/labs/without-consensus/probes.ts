import type { Probe } from '../../contract/chart.ts'
import {
  counter,
  gauge,
  runStatistic,
  runTotal,
  selectedBy,
  timeUntil,
  usageTotal,
  withScope,
} from '../../contract/declare.ts'
import { counterValue } from '../../engines/crdt/counter.ts'
import {
  evaluateRun,
  evaluateStrategy,
  localValue,
  type ReplicationStrategy,
  type ShopWorld,
  type StrategyResult,
  selectedStrategy,
  strategiesByDataType,
} from './model/world.ts'
import type { params, ShopParams } from './params.ts'

/** The results of the selected strategy. */
export const selectedResult = (world: ShopWorld, params: ShopParams): StrategyResult =>
  evaluateStrategy(world, selectedStrategy(params), params)

/** The shops' local values in ascending order, omitting unavailable ones. */
const sortedLocalValues = (world: ShopWorld, params: ShopParams): readonly number[] =>
  world.states
    .map((_, shop) => localValue(world, selectedStrategy(params), shop, params))
    .filter((value) => !Number.isNaN(value))
    .sort((a, b) => a - b)

/** What a strategy has counted, or NaN if it does not apply. Tickets count even if they were oversold. */
function countOf(world: ShopWorld, way: ReplicationStrategy, values: ShopParams): number {
  if (!strategiesByDataType[values.shared].includes(way)) return NaN
  const { incorrect, correct } = evaluateStrategy(world, way, values)
  return values.shared === 'tickets' ? correct + incorrect : correct
}

const sold = (way: ReplicationStrategy, label: string) =>
  withScope(
    { covers: 'usage' },
    gauge<typeof params, ShopWorld>(label, '', (world, values) => countOf(world, way, values)),
  )

/** Creates a probe for the stale read rate of the strict (0) or sloppy (1) quorum. */
const stale = (kind: 0 | 1, label: string) =>
  runStatistic<typeof params, ShopWorld>(
    label,
    'share',
    ({ registers }) => registers[kind]!.stale / (registers[kind]!.reads || NaN),
  )

/** Counts the buyers of all sales who had one result under the selected strategy. */
const buyers = (result: keyof StrategyResult, label: string): Probe<typeof params, ShopWorld> =>
  selectedBy(
    'way',
    counter<typeof params, ShopWorld>(label, '', (world, values) =>
      values.shared === 'tickets' ? evaluateRun(world, selectedStrategy(values), values)[result] : 0,
    ),
  )

/** Values sampled for charts, metrics and goals. */
export const probes = {
  sold: usageTotal(
    'Requests accepted by the selected strategy',
    '',
    (world, values) => world.accepted[selectedStrategy(values)],
  ),
  good: usageTotal('Correct results', '', (world, values) => selectedResult(world, values).correct),
  bad: withScope(
    { resets: true, wholeRun: 'badInRun' },
    selectedBy(
      'way',
      runTotal('Incorrect results', '', (world, values) => selectedResult(world, values).incorrect),
    ),
  ),
  refused: withScope(
    { resets: true, wholeRun: 'refusedInRun' },
    selectedBy(
      'way',
      runTotal('Avoidable rejections', '', (world, values) => selectedResult(world, values).rejected),
    ),
  ),
  agreed: timeUntil(
    'Time to converge',
    ({ convergenceTime }) => (convergenceTime < 0 ? NaN : convergenceTime),
    ({ convergenceTime }) => convergenceTime < 0,
  ),
  overwrite: sold('overwrite', 'Count with last-writer-wins'),
  union: sold('union', 'Count with set union'),
  merge: sold('merge', 'Count with CRDT merge'),
  rights: sold('rights', 'Count with quotas'),
  majority: sold('majority', 'Count with majority approval'),
  least: withScope(
    { covers: 'latest' },
    selectedBy(
      'way',
      gauge('Minimum replica value', '', (world, values) => sortedLocalValues(world, values)[0] ?? NaN),
    ),
  ),
  most: withScope(
    { covers: 'latest' },
    selectedBy(
      'way',
      gauge('Maximum replica value', '', (world, values) => sortedLocalValues(world, values).at(-1) ?? NaN),
    ),
  ),
  rightsRefused: withScope(
    { resets: true },
    runTotal('Avoidable rejections with quotas', '', ({ rejected }, { shared }) =>
      shared === 'tickets' ? rejected.rights : NaN,
    ),
  ),
  majorityRefused: withScope(
    { resets: true },
    runTotal('Avoidable rejections with majority approval', '', ({ rejected }) => rejected.majority),
  ),
  staleHomes: stale(0, 'Stale reads, strict quorum'),
  staleStandIns: stale(1, 'Stale reads, sloppy quorum'),
  readTime: runStatistic(
    'Read latency',
    'ms',
    ({ registers: [register] }) => register!.readTime / (register!.reads || NaN),
  ),
  writeTaken: runStatistic(
    'Write latency',
    'ms',
    ({ registers: [register] }) => register!.writeTime / (register!.writes || NaN),
  ),
  count: withScope(
    { covers: 'usage' },
    selectedBy(
      'way',
      gauge('Count with the selected strategy', '', (world, values) =>
        countOf(world, selectedStrategy(values), values),
      ),
    ),
  ),
  badInRun: selectedBy(
    'way',
    runTotal(
      'Incorrect results, whole run',
      '',
      (world, values) => evaluateRun(world, selectedStrategy(values), values).incorrect,
    ),
  ),
  refusedInRun: selectedBy(
    'way',
    runTotal(
      'Avoidable rejections, whole run',
      '',
      (world, values) => evaluateRun(world, selectedStrategy(values), values).rejected,
    ),
  ),
  leastKnown: usageTotal('Merged count at the shop that knows least', '', ({ states }) =>
    Math.min(...states.map((state) => counterValue(state.counter))),
  ),
  buyersServed: withScope({ covers: 'usage' }, buyers('correct', 'Buyers with a valid ticket')),
  buyersOversold: buyers('incorrect', 'Buyers with an oversold ticket'),
  buyersRejected: buyers('rejected', 'Buyers rejected with tickets left'),
} as const satisfies Readonly<Record<string, Probe<typeof params, ShopWorld>>>
