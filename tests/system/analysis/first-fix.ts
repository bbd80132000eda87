import type { Millis } from '../../../src/base/units.ts'
import type { Goal, PlannedAct } from '../../../src/contract/preset.ts'
import { measureRun } from '../../../src/experiment/sweep.ts'
import { sortActs, specScenario } from '../../../src/scenario/scenario.ts'
import { listRunIndexes, type Sweep, type SweepRunResult } from '../../../src/scenario/sweep/sweep.ts'
import type { Fix, FixReport } from '../../../src/system/analysis/fixes/report.ts'
import { type FixOptions, searchFixes } from '../../../src/system/analysis/fixes/search.ts'
import { derive, system } from '../shop.ts'

export const runSweep = (sweep: Sweep): readonly SweepRunResult[] =>
  listRunIndexes(sweep).map((run) => measureRun(system, sweep, run))

interface Options extends FixOptions {
  /** Sees every report, and ends the search. */
  readonly isFinal?: (report: FixReport) => boolean
}

/** Searches until the order of the fixes is final, which saves the runs under other faults. */
export async function findFixes(
  spec: string,
  { isFinal = ({ stage }) => stage === 'checking', ...options }: Options = {},
  acts: readonly PlannedAct[] = [],
): Promise<FixReport> {
  const declared = specScenario(derive(spec))
  const scenario = { ...declared, acts: sortActs([...declared.acts, ...acts]) }
  const cancelled = new Error('The order is final.')
  let latest: FixReport | undefined
  let isOver = false
  const run = (sweep: Sweep) => (isOver ? Promise.reject(cancelled) : Promise.resolve(runSweep(sweep)))
  function onUpdate(report: FixReport): void {
    latest = report
    isOver = isFinal(report)
  }
  await searchFixes(system, scenario, run, { ...options, onUpdate }).catch((error: unknown) => {
    if (error !== cancelled) throw error
  })
  return { ...latest!, stage: 'done' }
}

export const findFirstFix = async (spec: string, options: FixOptions = {}): Promise<Fix | undefined> =>
  (await findFixes(spec, options)).fixes[0]

/** Returns the probes of the goals that a system misses on any of the seeds. */
export function listMissedGoals(
  spec: string,
  goals: readonly Goal[],
  until: Millis,
  seeds: readonly number[],
): readonly string[] {
  const scenarios = seeds.map((seed) => ({ ...specScenario(derive(spec)), seed }))
  const measurements = runSweep({ scenarios, cells: [{}], until, probes: [], goals }).flatMap((result) => result.goals)
  return [...new Set(measurements.filter(({ passed }) => !passed).map(({ probe }) => probe))]
}
