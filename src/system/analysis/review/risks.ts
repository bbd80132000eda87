import type { ParamValues } from '../../../contract/param.ts'
import { findMainCause } from '../../../contract/system/diagnosis.ts'
import type { Sweep, SweepRunResult } from '../../../scenario/sweep/sweep.ts'
import { AMPLE_HEADROOM, doesHarm, type FoundWeakness } from '../weak-points/conclusion.ts'
import { assessRun, hasRecovered, kindOf, rankWeakPoints } from '../weak-points/report.ts'
import type { WeakPointSearch } from '../weak-points/search.ts'
import { isBaselineUnhealthy } from '../weak-points/text.ts'

/** The weakness of a system that loses work in its `baseline`. */
export function describeUnhealthy(baseline: SweepRunResult, isAssumed: boolean): FoundWeakness {
  const diagnosis = findMainCause(baseline.phases)
  const title = `Without any fault, ${diagnosis?.summary ?? 'the system loses work'}`
  return {
    kind: 'unhealthy',
    title,
    headline: title,
    line: `${title}.`,
    advice: 'Faults cannot be judged until this is fixed, or the model is corrected.',
    section: 'risk',
    shownBy: 'diagnosis',
    parts: diagnosis ? [diagnosis.partTitle] : [],
    findings: [],
    isAssumed,
    assumptions: isAssumed ? ['the values listed under the limits are right'] : [],
    prevalence: 'specific',
    settings: [],
  }
}

/** Whether a weakness remains when the guesses have their most favourable values, which are `relaxed`. */
export async function survivesGuesses(
  search: WeakPointSearch,
  { findings: [worst], prevalence }: FoundWeakness,
  relaxed: ParamValues,
  runAll: (sweep: Sweep) => Promise<readonly SweepRunResult[]>,
): Promise<boolean> {
  if (Object.keys(relaxed).length === 0) return true
  const original = worst?.worst.scenario ?? search.sweep.scenarios[0]!
  // The guesses may move a breaking point, as long as the headroom stays small.
  const acts = original.acts.map((act) =>
    worst && kindOf(worst) === 'spike' && act.do === worst.fault
      ? { ...act, with: { factor: Math.max(AMPLE_HEADROOM, act.with?.['factor'] ?? 0) } }
      : act,
  )
  const scenario = { ...original, acts, params: { ...original.params, ...relaxed } }
  const sweep = { ...search.sweep, scenarios: [{ ...scenario, acts: [] }, ...(worst ? [scenario] : [])] }
  const [baseline, result] = (await runAll(sweep)).toSorted((a, b) => a.run - b.run)
  if (!worst) return isBaselineUnhealthy(rankWeakPoints({ ...search, sweep }, [baseline!]).baseline)
  const { point, usual } = assessRun({ ...search, sweep }, worst, scenario, result!, baseline!)
  const hasSameCause = !worst.diagnosis || !point.diagnosis || worst.diagnosis.part === point.diagnosis.part
  const spreads =
    !hasRecovered(point) || point.diagnosis?.exhausted !== undefined || point.diagnosis?.kind === 'overloaded'
  return doesHarm(point, usual) && hasSameCause && (prevalence !== 'common' || spreads)
}
