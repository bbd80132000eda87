import type { Millis } from '../../../base/units.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import { MAX_TRIALS, screenRemedies } from './candidates.ts'
import { confirmFixes, countConfirmations, MAX_FIXES } from './confirm.ts'
import { describeIncident, type Incident } from './incident.ts'
import { isProblem } from './judge.ts'
import { toOutcome } from './measure.ts'
import { listUnservable, observe } from './observe.ts'
import type { FixReport } from './report.ts'
import { createSimulate, type SweepRunner } from './runs.ts'
import { createFaultCheck, planChecks, selectFaults } from './side-effects.ts'

const DEFAULT_SEEDS = 3
/** The estimated number of faults checked per fix with `screen`. It is used only for the progress total. */
const NEAR_FAULTS = 10

export interface FixOptions {
  /** The number of seeds used to validate fixes. They follow the scenario's seed, which is used to select the fixes. */
  readonly seeds?: number | undefined
  /** The length of an incident run, which also caps the side-effect checks. Default: long enough for recovery. */
  readonly until?: Millis | undefined
  /** Checks each fix only under the faults of the parts that it changes, instead of under every single fault. */
  readonly screen?: boolean | undefined
  /** Parameters that no fix may set, such as those that a challenge locks. */
  readonly fixed?: readonly string[] | undefined
  /** Awaited between two edits of the text, which take a while in a large system. */
  readonly pause?: () => Promise<void>
  /** Receives the report after every run. */
  readonly onUpdate?: ((report: FixReport) => void) | undefined
}

function createReport({ notices, spec, until, workloads }: Incident, seed: number, count: number): FixReport {
  const step = seed > Number.MAX_SAFE_INTEGER - count ? -1 : 1
  const seeds = Array.from({ length: count }, (_, i) => seed + step * (i + 1))
  const sources = workloads.filter(({ key }) => /^traffic(\.\d+)?$/.test(key)).length
  const work = sources === workloads.length ? 'requests' : sources === 0 ? 'messages' : 'both'
  const findings = { incident: undefined, hasProblem: undefined, unobserved: [], unservable: [], tried: 0, fixes: [] }
  return { stage: 'observing', completed: 0, total: 0, spec, until, seed, seeds, work, notices, ...findings }
}

/**
 * Looks for changes that help a system through the faults of a scenario. For a weak point, pass the scenario of its worst
 * run. The result does not depend on how `runSweep` distributes the runs.
 */
export async function searchFixes(
  named: AnyLab,
  scenario: Scenario,
  runSweep: SweepRunner,
  { fixed = [], onUpdate, pause, screen = false, seeds: count = DEFAULT_SEEDS, until }: FixOptions = {},
): Promise<FixReport> {
  const described = await describeIncident(named, scenario, until)
  let report = createReport(described, scenario.seed, count)
  /** `remaining` is the most runs that are still to come. */
  function update(changes: Partial<FixReport>, remaining?: number): FixReport {
    report = { ...report, ...changes, ...(remaining !== undefined && { total: report.completed + remaining }) }
    onUpdate?.(report)
    return report
  }
  const { seed, seeds } = report
  const simulateFor = (incident: Incident) =>
    createSimulate(incident, runSweep, () => update({ completed: report.completed + 1 }))
  const checks = planChecks(described, seeds[0]!, until)
  const all = checks.faults.length
  const each = screen ? Math.min(all, NEAR_FAULTS) : all
  const judging = countConfirmations(count) + 1 + Math.min(all, MAX_FIXES * each) + MAX_FIXES * each

  update({}, 4 + MAX_TRIALS + judging)
  const observation = await observe(described, seed, simulateFor, until === undefined)
  const { before, incident } = observation
  const simulate = simulateFor(incident)
  const seen = { until: incident.until, incident: toOutcome(before), unobserved: before.harm.unobserved }
  if (!isProblem(before))
    return update({ stage: 'done', ...seen, hasProblem: false, neededUntil: incident.longerUntil }, 0)
  update({ stage: 'trying', ...seen, hasProblem: true })
  const { candidates, runs, tried } = await screenRemedies({ ...observation, simulate, fixed, pause })
  const unservable = listUnservable(observation, runs)
  if (candidates.length === 0) return update({ stage: 'done', tried, unservable }, 0)

  update({ stage: 'confirming', tried, unservable }, judging)
  for await (const confirmed of confirmFixes(observation, candidates, seeds, simulate)) update(confirmed)
  const { fixes } = report
  if (fixes.length === 0) return update({ stage: 'done' }, 0)

  const selected = fixes.map((fix) => selectFaults(incident, checks, fix, screen))
  const needed = [...new Set(selected.flat())]
  update({ stage: 'checking' }, 1 + needed.length + selected.flat().length)
  const listHarms = await createFaultCheck(incident, checks, needed, simulate)
  for (const [i, fix] of fixes.entries()) {
    const worse = [...fix.worse, ...(await listHarms(fix.spec, selected[i]!))]
    update({ fixes: report.fixes.with(i, { ...fix, worse, checkedFaults: selected[i]!.length }) })
  }
  return update({ stage: 'done' }, 0)
}
