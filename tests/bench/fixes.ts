import { cpus } from 'node:os'
import { presetScenario, type Scenario } from '../../src/scenario/scenario.ts'
import type { Sweep, SweepRunResult } from '../../src/scenario/sweep/sweep.ts'
import { searchFixes } from '../../src/system/analysis/fixes/search.ts'
import { rankWeakPoints } from '../../src/system/analysis/weak-points/report.ts'
import { createWeakPointSearch, DEFAULT_WEAK_POINT_TRIAL } from '../../src/system/analysis/weak-points/search.ts'
import { writeValues } from '../../src/system/format/write.ts'
import { system } from '../../src/system/lab.ts'
import { findFirstFix, listMissedGoals, runSweep } from '../system/analysis/first-fix.ts'
import { newIncidents } from './new-incidents.ts'
import { median, plain, printTable } from './table.ts'

type Runner = (sweep: Sweep) => readonly SweepRunResult[]
type Search = (scenario: Scenario, run: Runner) => unknown

const inFull: Runner = ({ sharedUntil: _sharedUntil, ...sweep }) => runSweep(sweep)

const weakPoints: Search = (scenario, run) => {
  const search = createWeakPointSearch(system, scenario, DEFAULT_WEAK_POINT_TRIAL)
  return rankWeakPoints(search, run(search.sweep))
}

const fixes: Search = (scenario, run) => searchFixes(system, scenario, (sweep) => Promise.resolve(run(sweep)))

async function time(work: () => unknown) {
  const start = process.cpuUsage()
  const result = JSON.stringify(await work())
  const used = process.cpuUsage(start)
  return { result, seconds: (used.user + used.system) / 1e6 }
}

/** Runs a search with and without its shortcuts, in turn, so that drift in the machine's speed affects both. */
async function compare(search: Search, scenario: Scenario, rounds: number) {
  const pairs: Record<'full' | 'short', Awaited<ReturnType<typeof time>>>[] = []
  for (let round = 0; round < rounds; round += 1)
    pairs.push({
      full: await time(() => search(scenario, inFull)),
      short: await time(() => search(scenario, runSweep)),
    })
  return {
    seconds: median(pairs.map(({ short }) => short.seconds)),
    speedUp: median(pairs.map(({ full, short }) => full.seconds / short.seconds)),
    isSame: pairs.every(({ full, short }) => full.result === short.result),
  }
}

/** Seeds that the search uses neither to choose nor to judge. */
const FRESH_SEEDS = [11, 12, 13]

async function reportNewIncidents(): Promise<void> {
  const rows: string[][] = []
  for (const { goals, name, solution, spec, until } of newIncidents) {
    const verdict = (text: string): string =>
      listMissedGoals(text, goals, until, FRESH_SEEDS).length > 0 ? 'missed' : 'met'
    const fix = await findFirstFix(spec)
    rows.push([name, verdict(spec), verdict(writeValues(spec, solution)), verdict(fix?.spec ?? spec), fix?.label ?? ''])
  }
  printTable('The goals of incidents that are not among the examples', [
    ['Incident', 'Unchanged', 'Known solution', 'First suggestion', 'Its label'],
    ...rows,
  ])
}

/** Measures the CPU time of both searches on one thread. */
export async function reportFixes(rounds: number, names: readonly string[]): Promise<void> {
  if (names.length === 0 || names.includes('new')) await reportNewIncidents()
  const keys = system.challenges.map(({ key }) => key).filter((key) => names.length === 0 || names.includes(key))
  if (keys.length === 0) return
  const rows: string[][] = []
  for (const key of keys) {
    const scenario = presetScenario(system, key)
    // This compiles the handlers that the system uses.
    inFull(createWeakPointSearch(system, scenario, { seeds: 1, until: 40_000 }).sweep)
    const weak = await compare(weakPoints, scenario, rounds)
    const fixed = await compare(fixes, scenario, rounds)
    const figures = [weak.seconds, weak.speedUp, fixed.seconds, fixed.speedUp, fixed.seconds / weak.seconds]
    rows.push([key, ...figures.map(plain), weak.isSame && fixed.isSame ? 'yes' : 'no'])
  }
  printTable(`CPU time on ${cpus()[0]?.model}, Node ${process.version}: medians of ${rounds} rounds`, [
    ['Incident', 'Weak points (s)', 'Speed-up', 'Fixes (s)', 'Speed-up', 'Fixes ÷ weak points', 'Same results'],
    ...rows,
  ])
}
