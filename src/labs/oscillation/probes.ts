import { entryRow } from '../../base/circular-log.ts'
import type { Probe } from '../../contract/chart.ts'
import { counter, gauge, runStatistic, runTotal, timeUntil, usageCounter, withScope } from '../../contract/declare.ts'
import { CONTROL_PERIOD, recentHistoryRows } from '../../kits/control/loop.ts'
import type { LoopWorld } from './model/index.ts'
import { type LoopParams, type params, requiredInstances } from './params.ts'

/** Number of evaluations (10 s) over which the amplitude is measured. */
const AMPLITUDE_WINDOW = 20

/** History row of the delayed evaluation that the controller sees. */
const seenAt = ({ loop: { history } }: LoopWorld, { delay }: LoopParams): number =>
  entryRow(history, Math.max(0, history.total - 1 - delay / CONTROL_PERIOD))

/** The delayed instance count that the controller sees. */
export const observedInstances = (world: LoopWorld, values: LoopParams): number =>
  world.loop.history.ready[seenAt(world, values)] ?? world.ready

/** The shortfall that the controller sees, in instances. Negative for a surplus. */
export function observedShortfall(world: LoopWorld, values: LoopParams): number {
  const { reading, ready } = world.loop.history
  return (reading[seenAt(world, values)] ?? 0) - (ready[seenAt(world, values)] ?? 0)
}

/** Wraps a probe so that it returns NaN while the actual state is hidden. */
const unlessHidden =
  (read: (world: LoopWorld) => number) =>
  (world: LoopWorld, { blind }: LoopParams) =>
    blind ? NaN : read(world)

/** Metrics sampled from the simulation for charts, goals and sweeps. */
export const probes = {
  needed: gauge('Instances needed', 'instances', (_, values, now) => requiredInstances(values, now)),
  ready: gauge('Instances', 'instances', ({ ready }) => ready),
  seen: gauge('Observed instances', 'instances', observedInstances),
  missed: gauge('Observed shortfall', 'instances', observedShortfall),
  neededThen: gauge(
    'Observed demand',
    'instances',
    (world, values) => observedInstances(world, values) + observedShortfall(world, values),
  ),
  difference: withScope(
    { wholeRun: 'missing' },
    gauge('Actual shortfall', 'instances', ({ ready }, values, now) => requiredInstances(values, now) - ready),
  ),
  ordered: counter('Instances added', 'instances', ({ ordered }) => ordered),
  returned: counter('Instances removed', 'instances', ({ returned }) => returned),
  served: usageCounter('Served', 'requests', ({ served }) => served),
  refused: counter('Rejected', 'requests', ({ refused }) => refused),
  good: runStatistic(
    'Success rate',
    'share',
    unlessHidden(({ refused, served }) => (served + refused > 0 ? served / (served + refused) : NaN)),
  ),
  lostRequests: runTotal(
    'Total rejected',
    'requests',
    unlessHidden(({ refused }) => refused),
  ),
  recovery: timeUntil(
    'Settling time',

    unlessHidden(({ recovery }) => recovery),
    ({ state }, { blind }) => !blind && state !== 'enough',
  ),
  waste: runTotal(
    'Total idle capacity',
    '',
    unlessHidden(({ idle }) => idle),
  ),
  idle: runTotal('Accumulated surplus', '', ({ idle }) => idle),
  missing: runTotal('Accumulated shortfall', '', ({ missing }) => missing),
  off: runTotal('Accumulated error', '', ({ idle, missing }) => idle + missing),
  moved: runTotal('Instances added or removed', 'instances', ({ ordered, returned }) => ordered + returned),
  turns: runTotal('Direction reversals', '', ({ turns }) => turns),
  beyond: runStatistic('Peak overshoot', 'instances', ({ beyond }) => beyond),
  swing: gauge('Amplitude, last 10 s', 'instances', ({ loop }) =>
    recentHistoryRows(loop, AMPLITUDE_WINDOW).reduce(
      (max, at) => Math.max(max, Math.abs(loop.history.needed[at]! - loop.history.ready[at]!)),
      0,
    ),
  ),
} satisfies Readonly<Record<string, Probe<typeof params, LoopWorld>>>
