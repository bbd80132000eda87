import { formatNumber } from '../../../base/units.ts'
import type { Curves } from '../../../contract/system/fault-response.ts'
import { type Candidate, distinct } from './candidates.ts'
import {
  describeHarm,
  describeSacrifices,
  judge,
  listProtected,
  losesMore,
  rankOf,
  remainingHarm,
  scoreOf,
} from './judge.ts'
import { average, measure, toOutcome } from './measure.ts'
import type { Observation } from './observe.ts'
import type { Fix, FixReport } from './report.ts'
import type { Simulate } from './runs.ts'

export const MAX_FIXES = 3
/** The maximum number of candidates to confirm. It exceeds `MAX_FIXES` because some do not help on other seeds. */
const MAX_FINALISTS = 5
/** A candidate is promoted if its remaining harm is below this fraction of the leading candidates' lowest. */
const FAR_LESS = 0.25

/** The most runs that `confirmFixes` needs. */
export const countConfirmations = (seeds: number): number => 2 * seeds + MAX_FINALISTS * (seeds + 1)

/**
 * Simulates the unchanged system on `seeds` as a baseline. The returned `confirm` evaluates a candidate on the same
 * seeds, and also runs it without faults to detect regressions.
 */
async function createJudge({ healthy, incident, seed }: Observation, seeds: readonly number[], simulate: Simulate) {
  const { acts } = incident
  const plansOf = (spec: string) => seeds.map((other) => ({ spec, seed: other, acts }))
  const unchanged = await simulate(plansOf(incident.spec))
  const calmPlans = plansOf(incident.spec).map((plan) => ({ ...plan, acts: [] }))
  const calmRuns = acts.length > 0 ? await simulate(calmPlans) : unchanged
  const read = (runs: readonly Curves[]) => average(runs.map((run, i) => measure(incident, run, calmRuns[i]!)))
  const before = read(unchanged)
  const calmBefore = measure(incident, healthy, healthy)
  async function confirm({ edit, remedy }: Candidate) {
    const { spec } = edit
    const runs = await simulate([...plansOf(spec), ...(acts.length > 0 ? [{ spec, seed, acts: [] }] : [])])
    const comparison = { run: read(runs.slice(0, seeds.length)), before }
    const verdict = judge(comparison)
    if (!verdict) return undefined
    const calm = acts.length > 0 ? measure(incident, runs.at(-1)!, healthy) : calmBefore
    const harm = describeHarm(calm, calmBefore)
    const fix: Fix = {
      label: remedy.label,
      reason: remedy.reason,
      spec,
      set: remedy.set,
      verdict: losesMore(calm, calmBefore) ? 'improves' : verdict,
      outcome: toOutcome(comparison.run),
      addedReplicas: Math.round(10 * (comparison.run.replicas - before.replicas)) / 10 || 0,
      needs: edit.growth.map(
        ({ factor, resource }) => `${formatNumber(Number(factor.toPrecision(2)))}× the ${resource}`,
      ),
      protects: listProtected(comparison),
      worse: [...(harm ? [`Without a fault, ${harm}.`] : []), ...describeSacrifices(comparison), ...edit.risks],
      checkedFaults: 0,
    }
    return { fix, score: rankOf(scoreOf(remedy, edit, comparison), fix.verdict) }
  }
  return { before: toOutcome(before), confirm }
}

/**
 * Keeps the best of the candidates that differ only in their values. One that does far less harm than the leading ones
 * gets the last place among the fixes, whatever it costs, so that the user sees that option too.
 */
function pickFinalists(candidates: readonly Candidate[]): readonly Candidate[] {
  const different = distinct(candidates)
  const leading = different.slice(0, MAX_FIXES - 1)
  const least = Math.min(...leading.map(remainingHarm))
  const strongest = different.filter((candidate) => remainingHarm(candidate) < FAR_LESS * least).slice(0, 1)
  return [...new Set([...leading, ...strongest, ...different])].slice(0, MAX_FINALISTS)
}

/** Validates the best candidates on seeds that were not used to select them. Yields the fixes so far, best first. */
export async function* confirmFixes(
  observation: Observation,
  candidates: readonly Candidate[],
  seeds: readonly number[],
  simulate: Simulate,
): AsyncGenerator<Pick<FixReport, 'incident' | 'fixes'>> {
  const { before, confirm } = await createJudge(observation, seeds, simulate)
  const confirmed: { readonly fix: Fix; readonly score: number }[] = []
  for (const candidate of pickFinalists(candidates)) {
    if (confirmed.length >= MAX_FIXES && (confirmed[0]!.fix.verdict === 'resolves' || judge(candidate) !== 'resolves'))
      return
    const judged = await confirm(candidate)
    if (judged) confirmed.push(judged)
    confirmed.sort((a, b) => a.score - b.score)
    yield { incident: before, fixes: confirmed.slice(0, MAX_FIXES).map(({ fix }) => fix) }
  }
}
