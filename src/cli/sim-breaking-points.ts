import type { LabBreakingPoint } from '../api/breaking-point-types.ts'
import { type LabSearch, type mergeSearches, searchRequest } from '../api/breaking-points.ts'
import type { Execution } from '../api/execution.ts'
import type { RunRequest } from '../api/request.ts'
import { formatCount } from '../base/units.ts'
import type { BreakingPointResult } from '../scenario/breaking-points/result.ts'
import { formatValue } from '../scenario/breaking-points/text.ts'
import { formatActiveWarnings } from '../scenario/warnings.ts'
import type { CliArguments } from './sim-arguments.ts'
import type { CliReport } from './sim-report.ts'

/**
 * Formats one breaking point for the terminal: its title, its indented answer and its citation. With `--links`, a line
 * follows for each test run, such as "Holds at 90/s: <link>".
 */
function formatResult(title: string, point: LabBreakingPoint, result: BreakingPointResult, args: CliArguments): string {
  const { holds, breaks, breaksSometimes } = point.whatIf ?? point
  const runs = [
    ['Holds', holds],
    [breaks ? 'Breaks' : 'Can break', breaks ?? breaksSometimes],
  ] as const
  const links = (args.links ? runs : []).flatMap(([label, run]) =>
    run?.link === undefined ? [] : `  ${label} at ${formatValue(result, run.value)}: ${run.link}`,
  )
  const cited = point.citation ? [`  ${point.citation.text}`] : []
  return [`${point.isProblem ? 'Problem: ' : ''}${title}`, `  ${point.text}`, ...cited, ...links].join('\n')
}

const describeShortfall = (unsearched: number): readonly string[] =>
  unsearched > 0 ? [`--within ran out with ${formatCount(unsearched, 'breaking points')} still to search.`] : []

/** Prints the searches of all labs that read the same files as one list, in which each result names its lab. */
export function reportEveryLab(
  searches: readonly LabSearch[],
  { listed, report }: Awaited<ReturnType<typeof mergeSearches>>,
  args: CliArguments,
): CliReport {
  const inEachLab = (list: (request: RunRequest) => readonly string[]): readonly string[] =>
    searches.flatMap(({ request }) => list(request).map((line) => `${request.lab.id}: ${line}`))
  const sections = listed.map(({ entry, lab, point, result }) =>
    formatResult(`${entry === undefined ? '' : `${entry}: `}${point.question} (${lab.id})`, point, result, args),
  )
  const text = args.format ? JSON.stringify(report, undefined, 2) : sections.join('\n\n')
  return {
    text: `${text}\n`,
    notices: inEachLab(({ lab, shared }) => formatActiveWarnings(lab, shared.scenario.params)),
    stopped: describeShortfall(searches.reduce((sum, { unsearched }) => sum + unsearched, 0)),
  }
}

/** Runs `--breaking-points`. */
export async function reportBreakingPoints(
  request: RunRequest,
  args: CliArguments,
  execution: Execution,
): Promise<CliReport> {
  const { lab, shared } = request
  const { report, results, unsearched } = await searchRequest(request, execution)
  const sections = results.flatMap((result, index) => {
    const point = report.breakingPoints[index]
    return point ? formatResult(point.question, point, result, args) : []
  })
  const text = args.format ? JSON.stringify(report, undefined, 2) : sections.join('\n\n')
  return {
    text: `${text}\n`,
    notices: formatActiveWarnings(lab, shared.scenario.params),
    stopped: describeShortfall(unsearched),
  }
}
