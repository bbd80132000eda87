import { SetpointError } from '../api/error.ts'
import { Execution } from '../api/execution.ts'
import { NOTHING_IMPORTED, type RunRequest } from '../api/request.ts'
import {
  describeExceededLimit,
  describeStop,
  describeViolation,
  executeRun,
  type FinishedRun,
  listRunLengthWarnings,
  toPrintedRun,
  withEarlyEnd,
  withPrintedLength,
} from '../api/single-run.ts'
import { countPlannedRuns, runGoalTrial } from '../api/trials.ts'
import { formatDuration, formatTimestamp, type Millis } from '../base/units.ts'
import { formatParams, partMessage, partTextFor } from '../contract/display/text.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import { readProbe } from '../experiment/condition.ts'
import { ResourceLimitError } from '../experiment/limit-diagnosis.ts'
import type { CsvField } from '../scenario/csv.ts'
import { getOverrides } from '../scenario/scenario.ts'
import type { Observer } from '../sim/model.ts'
import type { AnySimulation } from '../sim/simulation.ts'
import { type CliArguments, parseArguments, UsageError } from './sim-arguments.ts'
import { reportDrill } from './sim-drill.ts'
import { reportFixes } from './sim-fixes.ts'
import { reportComparison, reportGoals, reportSweep, reportSweepMap } from './sim-many.ts'
import { formatUsage } from './sim-options.ts'
import type { FindingListener, ProgressListener } from './sim-progress.ts'
import { type CliReport, formatRows, formatRunJson } from './sim-report.ts'
import { reportReview } from './sim-review.ts'
import { formatRunText } from './sim-run-text.ts'
import { loadSandboxForArguments, resolveArguments } from './sim-scenario.ts'
import { reportWeakPoints } from './sim-weak-points.ts'

/** The output and exit status of a command. */
export interface CommandResult {
  readonly stdout: string
  readonly stderr: string
  readonly status: number
}

/** Runs a scenario from command-line arguments. `wall` is a monotonic clock in milliseconds. */
export async function simulate(
  argv: readonly string[],
  labs: readonly AnyLab[],
  wall = () => performance.now(),
  imported = NOTHING_IMPORTED,
  listener?: ProgressListener,
  isTerminal = false,
  onFinding?: FindingListener,
): Promise<CommandResult> {
  try {
    const args = { counters: !isTerminal, ...parseArguments(argv) }
    if (args.help) return { stdout: formatUsage(), stderr: '', status: 0 }
    if (args.drill === undefined) await loadSandboxForArguments(args, labs, imported)
    const end = wall() + args.within
    const onProgress = labelSearchProgress(args, listener)
    const execution = new Execution({ jobs: args.jobs, onProgress }, () => wall() >= end)
    if (args.drill !== undefined) return toResult(await reportDrill(labs, args, execution, onProgress))
    const request = await execution.drive(resolveArguments(args, labs, imported, execution.budget))
    const print = {
      sweep: reportSweep,
      map: reportSweepMap,
      series: reportSeriesOrLog,
      log: reportSeriesOrLog,
      'breaking-points': async () =>
        (await import('./sim-breaking-points.ts')).reportBreakingPoints(request, args, execution),
      'weak-points': reportWeakPoints,
      'suggest-fixes': reportFixes,
      review: () => reportReview(request, args, execution, onFinding),
      figures: reportRunSummary,
    }[args.prints ?? 'figures']
    return toResult(await print(request, args, execution), request.notices)
  } catch (error) {
    return errorResult(error)
  }
}

/** A search names its activity, and also reports its progress in a file or pipe. */
export function labelSearchProgress(
  { drill, prints }: CliArguments,
  listener?: ProgressListener,
): ProgressListener | undefined {
  if (prints === 'breaking-points') return (progress) => listener?.(progress, 'Searching', 'breaking points', true)
  const isSearch = drill !== undefined || ['weak-points', 'suggest-fixes', 'review'].includes(prints ?? '')
  return isSearch ? (progress) => listener?.(progress, 'Searching', 'runs', true) : listener
}

export function toResult(report: CliReport, earlier: readonly string[] = []): CommandResult {
  const { text, stopped, notices = [], missed = [], violations = [] } = report
  return {
    stdout: text,
    stderr: lines([...earlier, ...notices, ...violations.map(describeViolation), ...stopped, ...missed]),
    status: violations.length > 0 ? 1 : stopped.length > 0 ? 4 : missed.length > 0 ? 5 : 0,
  }
}

/** Maps an error to exit status 2 for invalid input, 4 for a run that was stopped, or 3 for an internal lab error. */
export function errorResult(error: unknown): CommandResult {
  if (error instanceof SetpointError) return { stdout: '', stderr: lines([error.message]), status: 2 }
  if (error instanceof ResourceLimitError) return { stdout: '', stderr: lines([error.message]), status: 4 }
  return {
    stdout: '',
    stderr: lines([`The lab failed: ${error instanceof Error ? error.message : error}.`]),
    status: 3,
  }
}

/** Reports the final state of one run, followed by its goals and comparison. */
async function reportRunSummary(request: RunRequest, args: CliArguments, execution: Execution): Promise<CliReport> {
  if (args.seeds !== undefined && !request.shared.goals && !getOverrides(request.shared))
    throw new UsageError('--seeds needs a --goal, --versus or --sweep.')
  execution.plan(countPlannedRuns(request))
  const isShort = !args.counters
  const printed = toPrintedRun(request)
  const finished = await executeRun(printed, execution)
  const repeated = withPrintedLength(request, finished)
  const measured = await runGoalTrial(repeated, execution)
  const comparison = await reportComparison(repeated, execution)
  const wasInTime = !execution.isOverdue()
  // Replays that only give advice get what is left of --within, so they cannot change the exit status.
  const outcome = await withEarlyEnd(printed, finished, execution)
  const sections = [...(await reportGoals(repeated, measured, execution, isShort)), ...comparison]
  const isAdviceCut = measured !== undefined && wasInTime && execution.isOverdue()
  const { assumed, sources } = request.imported ?? {}
  const more = Object.assign({ assumed, sources }, ...sections.map(({ json }) => json))
  return {
    text: args.format
      ? formatRunJson(printed, outcome, more)
      : [formatRunText(printed, outcome, isShort), ...sections.map(({ text }) => text)].join('\n'),
    violations: outcome.violations,
    notices: [
      ...listRunLengthWarnings(printed, outcome, request.shared.goals && repeated.shared.trial.until),
      ...sections.flatMap(({ notices: messages = [] }) => messages),
      ...(isAdviceCut ? ['--within ran out before the search for what the goals did not cover had ended.'] : []),
    ],
    stopped: [...stoppedText(printed, outcome, args.within), ...sections.flatMap(({ stopped }) => stopped)],
    missed: sections.flatMap(({ missed = [] }) => missed),
  }
}

/** A series or log stops at the first budget check after it exceeds this many rows. */
const MAX_ROWS = 200_000

/** Reports the probe samples or event log of one run, as CSV by default. */
async function reportSeriesOrLog(
  request: RunRequest,
  { prints, format = 'csv', within }: CliArguments,
  execution: Execution,
): Promise<CliReport> {
  const { lab } = request
  const probes = Object.keys(lab.probes)
  const rows: CsvField[][] = [prints === 'log' ? ['timeMs', 'event', 'part', 'text'] : ['timeMs', ...probes]]
  const series = (run: AnySimulation) => ({
    sampled: (time: Millis) => rows.push([time, ...probes.map((probe) => readProbe(lab, run, probe, time))]),
  })
  const formatted = new WeakMap<ParamValues, Record<string, string>>()
  const log = (run: AnySimulation): Observer<unknown> => ({
    onNote(note) {
      if (note.kind === 'log') rows.push([run.now, run.number, 'console', note.text])
    },
    onPart(part, ...numbers) {
      const text = lab.partRegistry.texts[part]!
      if (text.quiet) return
      const settings = formatted.get(run.params) ?? formatParams(lab.params, run.params)
      formatted.set(run.params, settings)
      rows.push([
        run.now,
        run.number,
        lab.partRegistry.names[part]!,
        partMessage(partTextFor(lab, part, run.params), numbers, settings),
      ])
    },
  })
  const full = (): boolean => rows.length > MAX_ROWS
  execution.plan(1)
  const finished = await executeRun(request, execution, { observe: prints === 'log' ? log : series, isFull: full })
  const outcome = await withEarlyEnd(request, finished, execution)
  const { simulation, violations, ended } = outcome
  if (prints === 'series') series(simulation).sampled(simulation.now)
  const tooLong = `The run was stopped at ${formatTimestamp(simulation.now)} because its output exceeds ${MAX_ROWS} rows.`
  return {
    text: formatRows(rows, format),
    violations,
    notices: listRunLengthWarnings(request, outcome),
    stopped: ended === 'behind' && full() ? [tooLong] : stoppedText(request, outcome, within),
  }
}

const lines = (texts: readonly string[]): string => texts.map((text) => `${text}\n`).join('')

/** Explains why a run stopped early. Empty if it finished. */
function stoppedText(request: RunRequest, run: FinishedRun, within: Millis): readonly string[] {
  const exceeded = describeExceededLimit(request, run)
  if (exceeded) return [exceeded]
  if (run.ended !== 'behind') return []
  const advice = 'lower --until or increase --within'
  return [`${describeStop(request, run)} It reached the time limit of ${formatDuration(within)}: ${advice}.`]
}
