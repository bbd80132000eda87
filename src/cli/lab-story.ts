import type { RunRequest } from '../api/request.ts'
import type { FinishedRun } from '../api/single-run.ts'
import { formatEventTime, type Millis } from '../base/units.ts'
import { UNFINISHED } from '../contract/chart.ts'
import { listFirstMetrics } from '../contract/display/first-screen.ts'
import { formatMetrics } from '../contract/display/metric-text.ts'
import { countOverdue, readAllProbes } from '../experiment/condition.ts'
import type { SummaryLine } from '../explain/types.ts'

function formatRows(rows: readonly (readonly [label: string, text: string])[]): string {
  const width = Math.max(...rows.map(([label]) => label.length))
  return rows.map(([label, text]) => `  ${label.padEnd(width)}  ${text}`).join('\n')
}

/** Formats a run's moments, followed by the caption at its end. */
export const formatTimeline = (moments: readonly SummaryLine[], end: Millis, caption: string): string =>
  formatRows([
    ...moments.map(({ position, text }) => [formatEventTime(position.time), text] as const),
    [formatEventTime(end), `The run ends. ${caption}`],
  ])

/** Formats the headline metrics that have a value, starting with those that Play shows first. */
export function formatHeadlineMetrics({ lab }: RunRequest, { simulation }: FinishedRun): string {
  const { params } = simulation
  const readings = readAllProbes(lab, simulation)
  const metrics = [...new Set([...listFirstMetrics(lab, params), ...lab.metrics])].filter(({ optional, probe }) =>
    optional ? Number.isFinite(readings[probe]) : !Number.isNaN(readings[probe]),
  )
  const formatted = formatMetrics({ ...lab, metrics }, params, readings, countOverdue(lab, simulation))
  return formatRows(
    formatted.map(({ label, note, probe, value }) => [
      label,
      readings[probe] === UNFINISHED ? 'not known, because the run ended first' : `${value} ${note}`.trimEnd(),
    ]),
  )
}
