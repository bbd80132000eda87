import { formatQuantity } from '../../base/units.ts'
import { describeGoal } from '../../contract/goal-text.ts'
import type { AnyLab } from '../../contract/lab.ts'
import { groupByCell, type Sweep, type SweepRunResult } from './sweep.ts'

/**
 * Returns why a sweep's goals get no verdict, if one passes on every seed of a setting only because its probe leaves
 * something out.
 */
export function describeOverlooked(lab: AnyLab, sweep: Sweep, results: readonly SweepRunResult[]): string | undefined {
  const [miss] = groupByCell(sweep, results).flatMap((cell) =>
    cell
      .flatMap(({ overlooked = [] }) => overlooked)
      .filter(({ goal }) => cell.every(({ goals }) => goals[goal]?.passed)),
  )
  if (!miss) return undefined
  const goal = sweep.goals[miss.goal]!
  const { omits, resets, unit } = lab.probes[goal.probe]!
  const name = (probe: string): string => `${probe} (${lab.probes[probe]!.label})`
  const period = resets ? 'was reset during the run' : 'covers only the end of the run'
  const reason =
    miss.kind === 'omitted'
      ? `leaves out ${formatQuantity(miss.value, lab.probes[omits!]!.unit)}, which ${name(omits!)} counts`
      : `${period}, and was ${formatQuantity(miss.value, unit)} earlier`
  const alternative = miss.kind === 'earlier' ? ', or give this goal a duration to judge only the end' : ''
  return (
    `The goal “${describeGoal(lab, goal)}” cannot be judged, because ${goal.probe} ${reason}. ` +
    `Set a goal on ${name(miss.use)}${alternative}.`
  )
}
