import type { ParamValues } from '../../../contract/param.ts'
import type { PlannedAct } from '../../../contract/preset.ts'
import type { Sweep, SweepRunResult } from '../../../scenario/sweep/sweep.ts'
import { AMPLE_HEADROOM, doesHarm, type FoundWeakness } from '../weak-points/conclusion.ts'
import { assessRun, hasRecovered, kindOf, rankWeakPoints } from '../weak-points/report.ts'
import type { Fault, WeakPointSearch } from '../weak-points/search.ts'
import { isBaselineUnhealthy } from '../weak-points/text.ts'

/** The burst that a queue must withstand if even its rate is a guess. */
const MODEST_BURST = 100

/** Gives a spike or burst the strength at which it must still do harm. */
function relaxLoad(act: PlannedAct, fault: Fault, relaxed: ParamValues): PlannedAct {
  const { messages = 0, factor = 0 } = act.with ?? {}
  // The guesses may move a breaking point, as long as the headroom stays small.
  if (kindOf(fault) === 'spike') return { ...act, with: { factor: Math.max(AMPLE_HEADROOM, factor) } }
  // Every consumer falls behind after some burst, and nothing says that this queue gets large ones.
  const isUnknownBurst = kindOf(fault) === 'burst' && Object.hasOwn(relaxed, `${fault.target}.rate`)
  return isUnknownBurst && messages > MODEST_BURST ? { ...act, with: { messages: MODEST_BURST } } : act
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
  const acts = original.acts.map((act) => (worst && act.do === worst.fault ? relaxLoad(act, worst, relaxed) : act))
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
