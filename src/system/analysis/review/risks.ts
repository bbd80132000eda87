import type { ParamValues } from '../../../contract/param.ts'
import type { PlannedAct } from '../../../contract/preset.ts'
import type { WeaknessRules } from '../../../contract/system/weakness.ts'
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

type RunAll = (sweep: Sweep) => Promise<readonly SweepRunResult[]>
type Findings = FoundWeakness['findings']

/** Returns the findings whose faults still do the same harm when the guesses have the `relaxed` values. */
async function listSurvivors(
  search: WeakPointSearch,
  { findings, prevalence }: Pick<FoundWeakness, 'findings' | 'prevalence'>,
  relaxed: ParamValues,
  runAll: RunAll,
): Promise<Findings> {
  if (Object.keys(relaxed).length === 0) return findings
  const faulty = findings.map((finding) => {
    const { acts, params, ...rest } = finding.worst.scenario
    const eased = acts.map((act) => (act.do === finding.fault ? relaxLoad(act, finding, relaxed) : act))
    return { ...rest, acts: eased, params: { ...params, ...relaxed } }
  })
  const seeds = [...new Set(faulty.map(({ seed }) => seed))]
  const sweep = { ...search.sweep, scenarios: [...seeds.map((seed) => ({ ...faulty[0]!, seed, acts: [] })), ...faulty] }
  const results = (await runAll(sweep)).toSorted((a, b) => a.run - b.run)
  return findings.filter((finding, index) => {
    const scenario = faulty[index]!
    const result = results[seeds.length + index]!
    const baseline = results[seeds.indexOf(scenario.seed)]!
    const { point, usual } = assessRun({ ...search, sweep }, finding, scenario, result, baseline)
    const hasSameCause = !finding.diagnosis || !point.diagnosis || finding.diagnosis.part === point.diagnosis.part
    const spreads =
      !hasRecovered(point) || point.diagnosis?.exhausted !== undefined || point.diagnosis?.kind === 'overloaded'
    return doesHarm(point, usual) && hasSameCause && (prevalence !== 'common' || spreads)
  })
}

/** Whether a system that loses work without a fault also does so with the `relaxed` values. */
async function staysUnhealthy(search: WeakPointSearch, relaxed: ParamValues, runAll: RunAll): Promise<boolean> {
  if (Object.keys(relaxed).length === 0) return true
  const original = search.sweep.scenarios[0]!
  const sweep = { ...search.sweep, scenarios: [{ ...original, params: { ...original.params, ...relaxed } }] }
  return isBaselineUnhealthy(rankWeakPoints({ ...search, sweep }, await runAll(sweep)).baseline)
}

/**
 * Divides a weakness into the `risk` that remains with the most favourable values of the guesses, and the `rest`. Each
 * fault is tested, because a worse system can have a new worst fault that rests on a guess.
 */
export async function separateRisk(
  search: WeakPointSearch,
  rules: WeaknessRules,
  weakness: FoundWeakness,
  runAll: RunAll,
): Promise<{ readonly risk?: FoundWeakness | undefined; readonly rest?: FoundWeakness | undefined }> {
  const { findings, kind, prevalence } = weakness
  const relaxed = rules.relax(weakness)
  if (findings.length === 0)
    return (await staysUnhealthy(search, relaxed, runAll)) ? { risk: weakness } : { rest: weakness }
  const regroup = (some: Findings): FoundWeakness | undefined => rules.group(some).find((own) => own.kind === kind)
  const sections = new Map(findings.map((finding) => [finding, regroup([finding])?.section]))
  if (![...sections.values()].includes('risk')) return { rest: weakness }
  const decidable = findings.filter((finding) => sections.get(finding) !== 'question')
  const survivors = await listSurvivors(search, { findings: decidable, prevalence }, relaxed, runAll)
  const worst = survivors.find((finding) => sections.get(finding) === 'risk')
  if (!worst) return { rest: weakness }
  return {
    risk: regroup([worst, ...survivors.filter((finding) => finding !== worst)]),
    rest: regroup(findings.filter((finding) => !survivors.includes(finding))),
  }
}
