import type { Millis } from '../../../base/units.ts'
import { specScenario } from '../../../scenario/scenario.ts'
import type { Incident } from '../judge/incident.ts'
import type { SystemJudge } from '../judge/judge.ts'
import type { TestCase } from '../judge/test-cases.ts'
import { burdenOf } from '../judge/toll.ts'
import { describeCost } from '../judge/verdict.ts'
import { createWeakPointSearch } from '../weak-points/search.ts'
import type { Fix } from './report.ts'

/** A fix names this many of the faults that it makes worse. */
const MAX_NAMED = 3

/** Plans a run for every fault of a search for weak points. The slowest mechanism decides their length, up to `limit`. */
export function planSingleFaults({ lab }: Incident, limit: Millis = Infinity): readonly TestCase[] {
  const plan = (until?: Millis) => createWeakPointSearch(lab, specScenario(lab), { seeds: 1, until })
  const derived = plan()
  const { faults, sweep } = derived.sweep.until <= limit ? derived : plan(limit)
  // The first scenario has no fault.
  return faults.map(({ label }, i) => ({
    kind: 'opposite',
    condition: `under “${label}”`,
    acts: sweep.scenarios[i + 1]!.acts,
    until: sweep.until,
  }))
}

/** Adds the test cases in which a fix does worse than the unchanged system, worst first. */
export async function addSideEffects(judge: SystemJudge, fix: Fix, planned: readonly TestCase[]): Promise<Fix> {
  // A hang is judged by probes that the healthy run lacks, so its run cannot be continued with that one.
  const testCases = planned.map((testCase) => (testCase.hang ? testCase : { ...testCase, maySettle: true }))
  const unchanged = await judge.measureAll(judge.incident.spec, testCases)
  const harms = (await judge.measureAll(fix.spec, testCases))
    .map((run, i) => ({
      run,
      before: unchanged[i]!,
      testCase: testCases[i]!,
      extra: burdenOf(run) - burdenOf(unchanged[i]!),
    }))
    .toSorted((a, b) => b.extra - a.extra)
    .flatMap((comparison) => describeCost(comparison.testCase, comparison))
  const others = harms.length - MAX_NAMED
  const named = others > 1 ? [...harms.slice(0, MAX_NAMED), `It also makes ${others} other faults worse.`] : harms
  return { ...fix, worse: [...fix.worse, ...named], checkedFaults: testCases.length }
}

/** Joins opposite and single faults. An opposite fault at its act's default strength is one of the single faults. */
export function joinTestCases(
  { lab }: Incident,
  opposite: readonly TestCase[],
  singles: readonly TestCase[],
): readonly TestCase[] {
  const isSingle = ({ acts: [start] }: TestCase): boolean =>
    singles.some(({ acts }) => acts[0]!.do === start!.do) &&
    Object.entries(start!.with ?? {}).every(([name, value]) => lab.acts[start!.do!]!.args?.[name]?.default === value)
  return [...opposite.filter((testCase) => !isSingle(testCase)), ...singles]
}
