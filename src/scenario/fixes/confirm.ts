import type { Curves } from '../../contract/fault-response.ts'
import type { Candidate } from './candidates.ts'
import type { Incident } from './incident.ts'
import { describeHarm, describeSacrifices, judge, losesMore, scoreOf } from './judge.ts'
import { average, measure, toOutcome } from './measure.ts'
import type { Fix, FixReport } from './report.ts'
import type { Simulate } from './runs.ts'

export const MAX_FIXES = 3
/** Candidates that may be judged, because some do not help on other seeds. */
const MAX_FINALISTS = 5

/** The most runs that `confirmFixes` needs. */
export const countConfirmations = (seeds: number): number => 2 * seeds + MAX_FINALISTS * (seeds + 1)

/** Runs the unchanged system on the seeds. The result judges a candidate on the same seeds, and without the fault. */
async function createJudge(incident: Incident, seeds: readonly number[], simulate: Simulate) {
  const plan = (spec: string, healthySeeds: readonly number[]) => [
    ...seeds.map((seed) => ({ spec, seed, acts: incident.acts })),
    ...healthySeeds.map((seed) => ({ spec, seed, acts: [] })),
  ]
  const unchanged = await simulate(plan(incident.spec, seeds))
  const healthy = unchanged.slice(seeds.length)
  const read = (runs: readonly Curves[]) => ({
    faulty: average(seeds.map((_, i) => measure(incident, runs[i]!, healthy[i]!))),
    calm: measure(incident, runs[seeds.length]!, healthy[0]!),
  })
  const before = read(unchanged)
  async function confirm({ remedy, spec }: Candidate) {
    const { calm, faulty } = read(await simulate(plan(spec, seeds.slice(0, 1))))
    const verdict = judge(faulty, before.faulty)
    if (!verdict) return undefined
    const harm = describeHarm(calm, before.calm)
    const fix: Fix = {
      label: remedy.label,
      reason: remedy.reason,
      spec,
      set: remedy.set,
      verdict: losesMore(calm, before.calm) ? 'improves' : verdict,
      outcome: toOutcome(faulty),
      addedReplicas: Math.round(10 * (faulty.replicas - before.faulty.replicas)) / 10 || 0,
      worse: [
        ...(harm ? [`Without a fault, ${harm}.`] : []),
        ...describeSacrifices(incident.workloads, faulty, before.faulty),
      ],
      checkedFaults: 0,
    }
    return { fix, score: scoreOf(remedy, faulty, before.faulty) }
  }
  return { before: toOutcome(before.faulty), confirm }
}

/** Keeps the best of the candidates that differ only in their values, or in the order of a pair. */
function pickFinalists(candidates: readonly Candidate[]): readonly Candidate[] {
  const names = candidates.map(({ ids }) => ids.toSorted().join())
  return candidates.filter((_, i) => names.indexOf(names[i]!) === i).slice(0, MAX_FINALISTS)
}

/** Judges the best candidates on seeds that did not choose them. Yields the fixes so far, best first. */
export async function* confirmFixes(
  incident: Incident,
  candidates: readonly Candidate[],
  seeds: readonly number[],
  simulate: Simulate,
): AsyncGenerator<Pick<FixReport, 'incident' | 'fixes'>> {
  const { before, confirm } = await createJudge(incident, seeds, simulate)
  const confirmed: { readonly fix: Fix; readonly score: number }[] = []
  for (const candidate of pickFinalists(candidates)) {
    const judged = await confirm(candidate)
    if (judged) confirmed.push(judged)
    confirmed.sort(
      (a, b) => Number(b.fix.verdict === 'resolves') - Number(a.fix.verdict === 'resolves') || a.score - b.score,
    )
    yield { incident: before, fixes: confirmed.map(({ fix }) => fix) }
    if (confirmed.length === MAX_FIXES) return
  }
}
