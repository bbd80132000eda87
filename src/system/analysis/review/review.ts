import type { Millis } from '../../../base/units.ts'
import { labOf } from '../../../contract/derive.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { asSystem, requireSystem } from '../../../contract/system/lab.ts'
import { type Scenario, specScenario } from '../../../scenario/scenario.ts'
import { encodeShortLink } from '../../../scenario/sharing/codec.ts'
import { MAX_LINK_LENGTH } from '../../../scenario/sharing/link-text.ts'
import type { Sweep } from '../../../scenario/sweep/sweep.ts'
import { LAST_EVENT } from '../../../scenario/valid-values.ts'
import type { FixReport } from '../fixes/report.ts'
import { type FixOptions, findOneFix } from '../fixes/search.ts'
import type { SweepRunner } from '../judge/runs.ts'
import { type Conclusion, concludeSearch, countRaisedRuns, type FoundWeakness } from '../weak-points/conclusion.ts'
import { planConfirmation, rankWeakPoints, type WeakPoint, type WeakPointReport } from '../weak-points/report.ts'
import { createWeakPointSearch, DEFAULT_WEAK_POINT_TRIAL, type WeakPointSearch } from '../weak-points/search.ts'
import { isBaselineUnhealthy } from '../weak-points/text.ts'

const MAX_RISKS = 5
/** The usual number of runs for one fix. It is used only for the progress total. */
const RUNS_PER_FIX = 25

/** A weakness, with the search for a fix to its worst fault. */
export interface Risk {
  readonly weakness: FoundWeakness
  /** Absent if the system loses work without a fault. */
  readonly point: WeakPoint | undefined
  readonly report: FixReport
  /** Links to the runs that gave the figures. Each is absent if it would be too long, and `after` without a fix. */
  readonly links: { readonly before: string | undefined; readonly after: string | undefined }
}

export interface Review extends Conclusion {
  readonly search: WeakPointSearch
  readonly report: WeakPointReport
  readonly risks: readonly Risk[]
  /** The entry operations whose model did not match their traces. */
  readonly mismatches: readonly string[]
}

export interface ReviewProgress {
  readonly activity: string
  /** Counts of runs. `total` is an estimate. */
  readonly completed: number
  readonly total: number
}

interface ReviewOptions extends Pick<FixOptions, 'pause'> {
  /** The playground's address, for links. */
  readonly site: string
  readonly onProgress: (progress: ReviewProgress) => void
}

function linkTo(site: string, named: AnyLab, spec: string, seed: number, time: Millis): string | undefined {
  const lab = requireSystem(named).derive(spec).lab!
  const shared = { scenario: { ...specScenario(lab), seed }, position: { time, event: LAST_EVENT }, breakpoints: [] }
  const fragment = encodeShortLink(shared, lab)
  return fragment.length > MAX_LINK_LENGTH ? undefined : `${site}#${fragment}`
}

const describeUnhealthy = (isAssumed: boolean): FoundWeakness => ({
  kind: 'unhealthy',
  title: `The ${isAssumed ? 'model' : 'system'} loses work without any fault`,
  advice: 'Correct the model or fix this first, and repeat the review. Faults cannot be judged until then.',
  parts: [],
  findings: [],
  isAssumed,
  assumptions: isAssumed ? ['the values listed under the assumptions are right'] : [],
  prevalence: 'specific',
})

/** Screens a system for weak points, finds its breaking points, and tests a fix for each of its main weaknesses. */
export async function reviewSystem(
  named: AnyLab,
  scenario: Scenario,
  runSweep: SweepRunner,
  { onProgress, site, ...options }: ReviewOptions,
): Promise<Review> {
  const lab = labOf(named, scenario.params)
  const search = createWeakPointSearch(lab, scenario, { ...DEFAULT_WEAK_POINT_TRIAL, screen: true })
  let progress: ReviewProgress = { activity: '', completed: 0, total: 0 }
  function begin(activity: string, remaining: number): void {
    progress = { ...progress, activity, total: progress.completed + remaining }
    onProgress(progress)
  }
  const runAll = (sweep: Sweep) =>
    runSweep(sweep, () => {
      progress = { ...progress, completed: progress.completed + 1 }
      begin(progress.activity, Math.max(1, progress.total - progress.completed))
    })
  const later = countRaisedRuns(search) + MAX_RISKS * RUNS_PER_FIX

  // Confirming the worst faults takes about half as many runs again.
  begin('Injecting each fault.', Math.ceil(1.5 * search.sweep.scenarios.length) + later)
  const results = await runAll(search.sweep)
  const sweep = planConfirmation(search, results)
  const report = rankWeakPoints(search, results, sweep && { sweep, results: await runAll(sweep) })
  begin('Raising the load until something breaks.', later)
  const conclusion = await concludeSearch(lab, search, report, runAll)
  const chosen = isBaselineUnhealthy(report.baseline)
    ? [describeUnhealthy(conclusion.outline.guesses.length > 0)]
    : conclusion.weaknesses.filter(({ prevalence }) => prevalence !== 'inherent').slice(0, MAX_RISKS)

  const risks: Risk[] = []
  for (const weakness of chosen) {
    begin(
      `Testing a fix for risk ${risks.length + 1} of ${chosen.length}.`,
      (chosen.length - risks.length) * RUNS_PER_FIX,
    )
    const [point] = weakness.findings
    const found = await findOneFix(lab, point?.worst.scenario ?? search.sweep.scenarios[0]!, runAll, {
      ...weakness,
      ...options,
    })
    const [fix] = found.fixes
    const time = Math.min(found.until, point?.worstTime ?? Infinity)
    const link = (spec: string) => linkTo(site, lab, spec, found.seed, time)
    risks.push({ weakness, point, report: found, links: { before: link(found.spec), after: fix && link(fix.spec) } })
  }
  begin('The review is ready.', 0)
  return { ...conclusion, search, report, risks, mismatches: asSystem(lab)?.mismatches ?? [] }
}
