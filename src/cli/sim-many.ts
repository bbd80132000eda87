import { runBatch } from '../api/batch.ts'
import type { Execution } from '../api/execution.ts'
import { linkToRun } from '../api/link.ts'
import { suggestionSuffix } from '../api/notation.ts'
import { type AxisInput, runParameterSweep } from '../api/parameter-sweep.ts'
import { listGuessNotes, type RunRequest } from '../api/request.ts'
import { checkGoals, compareRuns, type GoalTrial } from '../api/trials.ts'
import { countRuns } from '../api/worker-protocol.ts'
import { formatCount, formatDuration, formatTimestamp } from '../base/units.ts'
import type { Measurement } from '../contract/condition.ts'
import { formatMean, listDifferences } from '../contract/display/differences.ts'
import { describeGoal, formatMeasurement } from '../contract/goal-text.ts'
import type { AnyLab } from '../contract/lab.ts'
import { figuresOf } from '../contract/without.ts'
import type { RunDifference } from '../experiment/difference.ts'
import { quoteUntrusted } from '../scenario/notice.ts'
import { type AnySweepMap, createMapSweep, mapCellsToTable, summarizeMapCells } from '../scenario/sweep/cell.ts'
import { DEFAULT_AXIS_VALUES } from '../scenario/sweep/question.ts'
import { getSweepRunScenario, groupByCell, type Sweep, type SweepRunResult } from '../scenario/sweep/sweep.ts'
import { createCellLabeler, describeFailedRuns } from '../scenario/sweep/sweep-analysis.ts'
import { trialScenario } from '../scenario/sweep/trial.ts'
import { type CliArguments, splitAssignment, UsageError } from './sim-arguments.ts'
import { type CliReport, formatRows, formatTable } from './sim-report.ts'

/** Explains that the time limit cut a batch short, or that the user's code failed. Empty if neither happened. */
export function describeShortfall(sweep: Sweep, results: readonly SweepRunResult[]): readonly string[] {
  const total = countRuns(sweep)
  if (results.length < total)
    return [`Only ${results.length} of ${total} runs finished. Increase the time limit with --within.`]
  const failures = results.filter(({ isCodeFailure }) => isCodeFailure).length
  return failures > 0 ? [`Your code failed in ${failures} of ${formatCount(total, 'runs')}.`] : []
}

const linkLine = (run: string, link: string | undefined): string =>
  link === undefined
    ? `To open ${run} in the playground, use --save: the scenario is too long for a link.`
    : `Open ${run} in the playground: ${link}`

/** A report section that follows the run summary, as text and JSON. */
type Section = CliReport & { readonly json: object }

/** Reports the goals on every seed of the trial, or in one line each. Returns no section if there are no goals. */
export async function reportGoals(
  request: RunRequest,
  measured: GoalTrial,
  execution: Execution,
  isShort: boolean,
): Promise<readonly Section[]> {
  const checked = await checkGoals(request, measured, execution)
  if (!checked) return []
  const {
    lab,
    shared: { goals = [], trial },
  } = request
  const { sweep, results, caveats, notices, json } = checked
  const passed = json.goals[0]?.restsOnGuesses
    ? 'passed with guesses'
    : json.goals[0]?.restsOnMismatch
      ? 'passed with a mismatch'
      : 'passed'
  const formatValue = (goal: Measurement): string =>
    Number.isNaN(goal.value) && !goal.unfinished ? 'no value yet' : formatMeasurement(lab, goal)
  const rows = results.map(({ run, goals }) => [
    String(sweep.scenarios[run]?.seed),
    ...goals.map((goal) => `${goal.passed ? passed : 'MISSED'}: ${formatValue(goal)}`),
  ])
  const missed = json.goals.flatMap(({ seeds, link }, i) => {
    const misses = seeds.filter(({ passed }) => !passed)
    if (!misses[0]) return []
    const goal = describeGoal(lab, sweep.goals[i]!)
    return [
      `The goal “${goal}” was missed on ${misses.length} of ${formatCount(results.length, 'seeds')}.`,
      linkLine(`seed ${misses[0].seed}`, link),
    ]
  })
  const verdicts = json.goals.map(({ seeds }, i) => {
    const misses = seeds.filter((seed) => !seed.passed).length
    const example = results.find((result) => !result.goals[i]!.passed) ?? results[0]
    const goal = describeGoal(lab, sweep.goals[i]!)
    if (!example) return `  ${goal}: not checked`
    const verdict = misses > 0 ? `MISSED on ${misses}` : `${passed} on ${seeds.length}`
    const value = `${formatValue(example.goals[i]!)} on seed ${sweep.scenarios[example.run]!.seed}`
    return `  ${goal}: ${verdict} of ${formatCount(sweep.scenarios.length, 'seeds')} (${value})`
  })
  const table = isShort ? verdicts.join('\n') : formatTable([['seed', ...goals], ...rows])
  const lines = [`Goals after ${formatDuration(trial.until)}`, table, ...caveats.map((caveat) => `  ${caveat}`)]
  const text = `${lines.join('\n')}\n`
  return [{ text, json, notices, stopped: describeShortfall(sweep, results), missed }]
}

const differenceLines = (what: string, { time, a, b }: RunDifference): readonly string[] => [
  `${what} at ${formatTimestamp(time)}`,
  `  A: ${a?.says ?? '–'}`,
  `  B: ${b?.says ?? '–'}`,
]

/** Reports the first difference and the metrics of a comparison, if one was requested. */
export async function reportComparison(request: RunRequest, execution: Execution): Promise<readonly Section[]> {
  const compared = await compareRuns(request, execution)
  if (!compared) return []
  const { sweep, results, json } = compared
  const { trial } = json
  const { decision, effect, medians, ranges, unfinished } = json.comparison
  const rows = medians.map(({ probe, a, b }, i) => [probe, a, b, ...ranges[i]!.a, ...ranges[i]!.b])
  const lines = [
    ...(decision ? differenceLines('First different decision', decision) : ['No different decision was found.']),
    ...(effect ? differenceLines('First different outcome', effect) : []),
    `Medians of ${formatCount(trial.seeds, 'seeds')} after ${formatDuration(trial.until)}`,
    formatTable([['', 'A', 'B', 'A.p5', 'A.p95', 'B.p5', 'B.p95'], ...rows]),
    ...unfinished.map(({ probe, a, b }) => `${probe} was unfinished on ${formatCount(a, 'seeds')} of A and ${b} of B.`),
    ...describeFigures(request.lab, groupByCell(sweep, results)),
    ...listGuessNotes(request),
  ]
  return [{ text: `${lines.join('\n')}\n`, json, stopped: describeShortfall(sweep, results) }]
}

/** Lists the figures of a lab in which B differs from A by more than chance. A system has none. */
function describeFigures(lab: AnyLab, cells: readonly (readonly SweepRunResult[])[]): readonly string[] {
  const [a = [], b = []] = cells.map((runs) => runs.flatMap(({ figures }) => (figures ? { figures } : [])))
  if (!lab.play) return []
  if (a.length === 0 || a.length !== b.length || a.length + b.length < cells.flat().length)
    return ['Some runs did not finish, so the lab’s figures were not compared.']
  const rows = listDifferences(figuresOf(lab.play.without), b, a).map(({ figure, own, other, isBetter }) => [
    figure.label,
    formatMean(figure, other),
    formatMean(figure, own),
    isBetter ? 'B' : 'A',
  ])
  if (rows.length === 0) return ['Up to then, none of the lab’s figures differs clearly.']
  return ['Clear differences up to then, as means', formatTable([['', 'A', 'B', 'Better'], ...rows])]
}

/** Runs `--sweep` and reports the best setting. */
export async function reportSweep(request: RunRequest, args: CliArguments, execution: Execution): Promise<CliReport> {
  const input = { ...args, axes: args.sweep.map(parseAxis) }
  const { sweep, results, analysis, caveats, table } = await runParameterSweep(request, input, execution)
  const { cells, messages } = analysis
  const notes = args.format ? [] : listGuessNotes(request).map((note) => `${note}\n`)
  const report = {
    text: [formatRows(table, args.format), ...notes].join('\n'),
    stopped: describeShortfall(sweep, results),
  }
  if (sweep.goals.length === 0 || cells.some(({ passed, played }) => passed === played))
    return { ...report, notices: [...messages, ...caveats] }
  const closest = cells.reduce((best, cell) => (cell.passed > best.passed ? cell : best))
  const run = `seed ${getSweepRunScenario(sweep, closest.run).seed} with ${createCellLabeler(request.lab, sweep)(closest)}`
  return { ...report, missed: [...messages, linkLine(run, linkToRun(request, sweep, closest.run))] }
}

/** Runs `--map`. Throws `UsageError` for an unknown map. */
export async function reportSweepMap(
  { lab, shared }: RunRequest,
  { map: name = '', format }: CliArguments,
  execution: Execution,
): Promise<CliReport> {
  const maps = ((await lab.loadTools()).maps ?? []) as readonly AnySweepMap[]
  const keys = maps.map(({ key }) => key)
  const map = maps[keys.indexOf(name)]
  if (!map) throw new UsageError(`${lab.id} has no map ${quoteUntrusted(name)}${suggestionSuffix(name, keys)}`)
  const sweep = createMapSweep(lab, map, trialScenario(lab, shared.scenario, { fromStart: true }).params)
  execution.plan(countRuns(sweep))
  const results = await runBatch(lab, sweep, execution)
  return {
    text: formatRows(mapCellsToTable(map, summarizeMapCells(map, sweep, results)), format),
    notices: describeFailedRuns(results.filter(({ isCodeFailure }) => isCodeFailure)),
    stopped: describeShortfall(sweep, results),
  }
}

/** Parses `name=1,2,5`, `name=1..20` or `name=1..20/5`. */
function parseAxis(text: string): AxisInput {
  const [name, input] = splitAssignment(text)
  const [, from, to, count = DEFAULT_AXIS_VALUES] = /^(.+)\.\.(.+?)(?:\/(\d+))?$/.exec(input) ?? []
  return from === undefined ? { name, values: input.split(',') } : { name, from, to, count: Number(count) }
}
