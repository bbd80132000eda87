import { runBatch } from '../api/batch.ts'
import type { Execution } from '../api/execution.ts'
import type { RunRequest } from '../api/request.ts'
import { countRuns } from '../api/worker-protocol.ts'
import { formatCount, formatDuration } from '../base/units.ts'
import type { AnyLab } from '../contract/lab.ts'
import { encodeShortLink } from '../scenario/codec.ts'
import type { CsvField } from '../scenario/csv.ts'
import { describeFailedRuns } from '../scenario/sweep-analysis.ts'
import { trialScenario } from '../scenario/trial.ts'
import { describeGuesses } from '../scenario/warnings.ts'
import {
  createWeakPointSearch,
  DEFAULT_WEAK_POINT_TRIAL,
  rankWeakPoints,
  type WeakPoint,
  type WeakPointReport,
  type WeakPointSearch,
  type WeakPointTrial,
} from '../scenario/weak-points.ts'
import {
  describeRecovery,
  describeUntried,
  describeWeakPointSearch,
  isBaselineUnhealthy,
  listTimingWarnings,
  recoveryHeading,
  summarizeWeakPoints,
} from '../scenario/weak-points-text.ts'
import { type CliArguments, UsageError } from './sim-arguments.ts'
import { describeShortfall } from './sim-many.ts'
import { type CliReport, formatRows, formatTable } from './sim-report.ts'

/** Runs `--weak-points`. Throws `UsageError` unless the scenario is a system. */
export async function reportWeakPoints(
  { lab, shared }: RunRequest,
  args: CliArguments,
  execution: Execution,
): Promise<CliReport> {
  if (!lab.derive) throw new UsageError(`--weak-points needs a system, not the lab ${lab.id}: use --system file.`)
  const trial = {
    seeds: args.seeds === undefined ? DEFAULT_WEAK_POINT_TRIAL.seeds : shared.trial.seeds,
    duration: args['fault-duration'],
    until: args.until,
  }
  if (trial.until !== undefined && trial.until < 1000)
    throw new UsageError('--weak-points needs an --until of at least 1s.')
  const search = createWeakPointSearch(lab, shared.scenario, trial)
  if (search.duration === 0) throw new UsageError('--fault-duration must be longer than 0.')
  const end = search.at + search.duration
  if (end >= search.sweep.until)
    throw new UsageError(
      `The faults end at ${formatDuration(end)}, which leaves no time to recover. Increase --until, or omit it.`,
    )
  execution.plan(countRuns(search.sweep))
  const results = await runBatch(lab, search.sweep, execution)
  const report = rankWeakPoints(search, results)
  const skipped = trialScenario(lab, shared.scenario, { fromStart: true }).acts.length
  const notices = skipped > 0 ? [`Ignored ${formatCount(skipped, 'scheduled actions')}: each run has one fault.`] : []
  const findings = { lab, trial, search, report, guessNote: describeGuesses(lab, shared.scenario.params) }
  return {
    text:
      args.format === 'json'
        ? toJson(findings)
        : args.format
          ? formatRows(toRows(findings), args.format)
          : toText(findings),
    // Text output has the summary itself.
    notices: args.format
      ? [
          ...notices,
          ...(isBaselineUnhealthy(report.baseline)
            ? [summarizeWeakPoints(search, report)]
            : listTimingWarnings(search)),
        ]
      : notices,
    stopped: [...describeFailedRuns(results), ...describeShortfall(search.sweep, results)],
  }
}

interface Findings {
  readonly lab: AnyLab
  readonly trial: WeakPointTrial
  readonly search: WeakPointSearch
  readonly report: WeakPointReport
  readonly guessNote: string | undefined
}

const summarize = ({ guessNote, report, search }: Findings): string =>
  [summarizeWeakPoints(search, report), guessNote ?? []].flat().join(' ')

const linkOf = (lab: AnyLab, { worst }: WeakPoint): string => `#${encodeShortLink(worst, lab)}`

function toJson(findings: Findings): string {
  const { lab, trial, search, report } = findings
  const { at, duration, sweep, response } = search
  const { baseline, points } = report
  const weakPoints = points.map((point) => {
    const { worst, ...fields } = point
    return { ...fields, worstSeed: worst.scenario.seed, link: linkOf(lab, point) }
  })
  const json = {
    lab: lab.id,
    semantics: lab.semantics,
    seeds: trial.seeds,
    until: sweep.until,
    at,
    duration,
    reactionTime: response.reactionTime,
    summary: summarize(findings),
    notTried: describeUntried(search),
    baseline: { ...baseline, unhealthy: isBaselineUnhealthy(baseline) },
    weakPoints,
  }
  return `${JSON.stringify(json, undefined, 2)}\n`
}

const toRows = ({ lab, report }: Findings): readonly (readonly CsvField[])[] => [
  [
    'fault',
    'target',
    'additionalFailed',
    'additionalLatency',
    'notRecovered',
    'seeds',
    'link',
    'additionalHung',
    'recovering',
    'recoveryTime',
    'effects',
  ],
  ...report.points.map((point) => [
    point.fault,
    point.target,
    point.additionalFailed,
    point.additionalLatency,
    point.notRecovered.length,
    point.seeds,
    linkOf(lab, point),
    point.additionalHung,
    point.recovering.length,
    point.recoveryTime,
    point.effects.join(' '),
  ]),
]

function toText(findings: Findings): string {
  const { lab, trial, search, report } = findings
  const table = formatTable([
    ['Fault', 'Additional failed', 'Additional hung', 'Additional latency (ms)', recoveryHeading(report), 'Worst seed'],
    ...report.points.map((point) => [
      point.fault,
      Math.round(point.additionalFailed),
      Math.round(point.additionalHung),
      Math.round(point.additionalLatency),
      describeRecovery(point),
      String(point.worst.scenario.seed),
    ]),
  ])
  const [worst] = report.points
  const reactions = report.points.flatMap(({ effects, fault }) =>
    effects.length > 0 ? `  ${fault}: ${effects.join(' ')}` : [],
  )
  const paragraphs = [
    summarize(findings),
    `${describeWeakPointSearch(search)} Values are means of ${formatCount(trial.seeds, 'seeds')}.`,
    table,
    ...(reactions.length > 0 ? [['How the system reacted, on the worst seed:', ...reactions].join('\n')] : []),
    describeUntried(search),
    ...(worst ? [`Link to the worst run (--json has one for every fault):\n${linkOf(lab, worst)}`] : []),
  ]
  return `${paragraphs.join('\n\n')}\n`
}
