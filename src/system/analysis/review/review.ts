import type { Millis } from '../../../base/units.ts'
import { labOf } from '../../../contract/derive.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { requireSystem } from '../../../contract/system/lab.ts'
import type { Question } from '../../../contract/system/weakness.ts'
import { type Scenario, specScenario } from '../../../scenario/scenario.ts'
import { encodeShortLink } from '../../../scenario/sharing/codec.ts'
import { MAX_LINK_LENGTH } from '../../../scenario/sharing/link-text.ts'
import type { Sweep } from '../../../scenario/sweep/sweep.ts'
import { LAST_EVENT } from '../../../scenario/valid-values.ts'
import type { FixReport } from '../fixes/report.ts'
import { type FixOptions, findOneFix } from '../fixes/search.ts'
import type { SweepRunner } from '../judge/runs.ts'
import { NOTICEABLE } from '../judge/verdict.ts'
import { type Conclusion, concludeSearch, countRaisedRuns, type FoundWeakness } from '../weak-points/conclusion.ts'
import { planConfirmation, rankWeakPoints, type WeakPoint, type WeakPointReport } from '../weak-points/report.ts'
import { createWeakPointSearch, DEFAULT_WEAK_POINT_TRIAL, type WeakPointSearch } from '../weak-points/search.ts'
import { survivesGuesses } from './risks.ts'

const MAX_RISKS = 5
/** A timeout fails the calls that the end of a hang would have let through, so a fix may lose this many times the work. */
const MAX_ADDED_LOSS = 1.5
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
  /** What a simulation showed, and what remains over the plausible range of the guesses. */
  readonly risks: readonly Risk[]
  /** The weaknesses beyond the last risk, which were not examined. */
  readonly omitted: readonly FoundWeakness[]
  /** What the files show at a glance. */
  readonly checklist: readonly FoundWeakness[]
  readonly questions: readonly Question[]
  /** The weaknesses that are no risks, but for which a fix was tested. */
  readonly others: readonly Risk[]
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
  /** Also tests fixes for the checklist and the assumed weaknesses, up to five in all. */
  readonly testsOthers?: boolean
  readonly onProgress: (progress: ReviewProgress) => void
}

/**
 * Whether the simulation of a hang added nothing to what the files show: it exhausts no workers, and either a shorter
 * timeout saves no work, or a missing one only delays messages.
 */
function isMoot({ point, report: { fixes, incident }, weakness }: Risk): boolean {
  if (weakness.shownBy !== 'hang' || point?.diagnosis?.exhausted) return false
  const [fix] = fixes
  if (weakness.kind === 'long-timeout') return !fix || fix.outcome.lostWork > NOTICEABLE * incident!.lostWork
  return !fix && incident!.hung <= incident!.lateMessages + incident!.waitingMessages
}

function linkTo(site: string, named: AnyLab, spec: string, seed: number, time: Millis): string | undefined {
  const lab = requireSystem(named).derive(spec).lab!
  const shared = { scenario: { ...specScenario(lab), seed }, position: { time, event: LAST_EVENT }, breakpoints: [] }
  const fragment = encodeShortLink(shared, lab)
  return fragment.length > MAX_LINK_LENGTH ? undefined : `${site}#${fragment}`
}

/** Screens a system for weak points, sorts them into risks, checklist and questions, and tests a fix for each risk. */
export async function reviewSystem(
  named: AnyLab,
  scenario: Scenario,
  runSweep: SweepRunner,
  { onProgress, site, testsOthers = false, ...options }: ReviewOptions,
): Promise<Review> {
  const lab = requireSystem(labOf(named, scenario.params))
  const search = createWeakPointSearch(lab, scenario, { ...DEFAULT_WEAK_POINT_TRIAL, screen: true, isBrief: true })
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
  const rules = await lab.loadWeaknessRules(search.sweep.scenarios[0]!.params)
  const { weaknesses } = conclusion

  async function testFix(weakness: FoundWeakness): Promise<Risk> {
    const [point] = weakness.findings
    const run = point?.worst.scenario ?? search.sweep.scenarios[0]!
    const tested = await findOneFix(lab, run, runAll, { ...weakness, ...options })
    // The judge also accepts a change that only fails faster, which a review does not recommend if it loses far more.
    const limit = MAX_ADDED_LOSS * tested.incident!.lostWork
    const found = { ...tested, fixes: tested.fixes.filter(({ outcome }) => outcome.lostWork <= limit) }
    const [fix] = found.fixes
    const time = Math.min(found.until, point?.worstTime ?? Infinity)
    const link = (spec: string) => linkTo(site, lab, spec, found.seed, time)
    return { weakness, point, report: found, links: { before: link(found.spec), after: fix && link(fix.spec) } }
  }

  const risks: Risk[] = []
  const others: Risk[] = []
  const candidates = weaknesses.filter(({ section }) => section === 'risk')
  const doubtful: FoundWeakness[] = []
  for (const [index, weakness] of candidates.entries()) {
    if (risks.length === MAX_RISKS) break
    begin(`Testing weakness ${index + 1} of ${candidates.length}.`, (MAX_RISKS - risks.length) * RUNS_PER_FIX)
    if (!(await survivesGuesses(search, weakness, rules.relax(weakness), runAll))) {
      doubtful.push(weakness)
      continue
    }
    const risk = await testFix(weakness)
    if (isMoot(risk)) others.push(risk)
    else risks.push(risk)
  }
  // A missing or long timeout that the files state is worth a line, even if no harm from it is certain.
  const statedTimeouts = [
    ...others.map(({ weakness }) => weakness),
    ...doubtful.filter(({ isAssumed, shownBy }) => shownBy === 'hang' && !isAssumed),
  ]
  const untested = weaknesses.filter(
    (weakness) =>
      weakness.prevalence !== 'inherent' && [...risks, ...others].every((risk) => risk.weakness !== weakness),
  )
  for (const weakness of testsOthers ? untested.slice(0, Math.max(0, MAX_RISKS - risks.length - others.length)) : []) {
    begin('Testing fixes for the checklist.', (MAX_RISKS - risks.length - others.length) * RUNS_PER_FIX)
    others.push(await testFix(weakness))
  }
  begin('The review is ready.', 0)
  const open = weaknesses.filter((weakness) => weakness.section !== 'risk' || doubtful.includes(weakness))
  return {
    ...conclusion,
    search,
    report,
    risks,
    others: others.slice(0, MAX_RISKS - risks.length),
    omitted: candidates.filter((weakness) => untested.includes(weakness) && !doubtful.includes(weakness)),
    checklist: weaknesses.filter((weakness) => weakness.section === 'checklist' || statedTimeouts.includes(weakness)),
    questions: rules.listQuestions(open),
    mismatches: lab.mismatches,
  }
}
