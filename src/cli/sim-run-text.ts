import type { RunRequest } from '../api/request.ts'
import { type FinishedRun, summarizeRun } from '../api/single-run.ts'
import type { Story, UnhealthyPeriod } from '../api/story-types.ts'
import type { RunResult } from '../api/types.ts'
import { sum } from '../base/math.ts'
import {
  capitalize,
  formatCount,
  formatNumber,
  formatPercent,
  formatQuantity,
  formatRounded,
  formatTimestamp,
} from '../base/units.ts'
import { type Harm, lostShare, readHarm } from '../contract/system/harm.ts'
import { asSystem, requireSystem } from '../contract/system/lab.ts'
import { describeGuesses } from '../scenario/warnings.ts'
import { formatHeadlineMetrics, formatTimeline } from './lab-story.ts'
import { formatTable, keepWorst } from './sim-report.ts'

/** These limits keep the short form within one screen. */
const MAX_SHOWN = { periods: 4, triggers: 3, peaks: 3, sources: 3, services: 5 }

/** Says how a period began and, if another cause held for longer, what kept it going. */
function describeCauses({ causes }: UnhealthyPeriod): readonly string[] {
  const [first] = causes
  const [longest] = causes.toSorted((a, b) => b.duration - a.duration)
  if (!first || !longest) return ['The diagnosis found no cause.']
  return first === longest ? [first.text] : [`At first: ${first.text}`, `Later: ${longest.text}`]
}

const describeStuck = (stuck: number): string => (stuck > 0 ? `, including ${formatRounded(stuck)} still stuck` : '')

function describePeriod(period: UnhealthyPeriod): readonly string[] {
  const { actions, from, lost, peaks, status, stuck, to } = period
  const triggers = actions.slice(0, MAX_SHOWN.triggers).map(({ at, text }) => `“${text}” at ${formatTimestamp(at)}`)
  const more = actions.length > triggers.length ? ` and ${actions.length - triggers.length} more` : ''
  const time = `from ${formatTimestamp(from)} to ${to === null ? 'the end' : formatTimestamp(to)}`
  const highest = keepWorst(peaks, MAX_SHOWN.peaks, ({ count }) => count).map(
    ({ at, count, noun }) => `${formatRounded(count)} ${noun} at ${formatTimestamp(at)}`,
  )
  return [
    `  ${capitalize(status)} ${time}, with ${formatRounded(lost + stuck)} lost${describeStuck(stuck)}.` +
      (triggers[0] ? ` Actions: ${triggers.join(', ')}${more}.` : ''),
    ...describeCauses(period).map((cause) => `    ${cause}`),
    ...(highest[0] ? [`    Peak: ${highest.join(', then ')}.`] : []),
  ]
}

function describeStory({ lab }: RunRequest, story: Story, { workloads }: Harm, limit: number): string {
  const { periods, stuck, useful } = story
  const lost = story.lost + stuck
  const noun = [...new Set(workloads.map(({ key }) => lab.probes[`${key}.lostWork`]!.unit))].join(' and ')
  const lossOf = (period: UnhealthyPeriod): number => period.lost + period.stuck
  const shown = keepWorst(periods, limit, lossOf)
  const hidden = periods.filter((period) => !shown.includes(period))
  const count = periods.length > 0 ? formatCount(periods.length, 'unhealthy periods') : 'no unhealthy period'
  return [
    `  The run had ${count}. It lost ${formatRounded(lost)} of ${formatRounded(lost + useful)} ${noun}` +
      `${lost > 0 ? ` (${formatPercent(lostShare({ lost, useful }))}) to failures or delays` : ''}${describeStuck(stuck)}.`,
    ...shown.flatMap(describePeriod),
    ...(hidden[0]
      ? [`  ${formatCount(hidden.length, 'other periods')} lost ${formatRounded(sum(hidden.map(lossOf)))}.`]
      : []),
  ].join('\n')
}

/** One row for each source of work and each service, or for those that lost the most. */
function formatParts({ lab }: RunRequest, { probes }: RunResult, { workloads }: Harm): readonly string[] {
  const names = Object.entries(lab.probes).flatMap(([key, { scope }]) => (key === `${scope}.ready` ? scope! : []))
  const read = (name: string, probe: string): number => probes[`${name}.${probe}`] ?? 0
  const sources = keepWorst(workloads, MAX_SHOWN.sources, ({ lost }) => lost)
  const byFailures = names.toSorted((a, b) => read(b, 'failed') - read(a, 'failed'))
  const services = keepWorst(byFailures, MAX_SHOWN.services, (name) => read(name, 'causeTime'))
  const heading = (label: string, some: readonly unknown[], all: readonly unknown[]): string =>
    some.length < all.length ? `${label} (${some.length} of ${all.length})` : label
  return [
    formatTable([
      [heading('Source', sources, workloads), 'In time', 'Lost'],
      ...sources.map(({ lost, name, useful }) => [name, formatRounded(useful), formatRounded(lost)]),
    ]),
    formatTable([
      [heading('Service', services, names), 'Received', 'Failed', 'Rejected', 'Ready at the end'],
      ...services.map((name) => [
        name,
        ...['requests', 'failed', 'rejected'].map((probe) => formatRounded(read(name, probe))),
        `${read(name, 'ready')} of ${read(name, 'replicas')}`,
      ]),
    ]),
  ]
}

/** Formats a run for people. The short form leaves out the counters, and lists a lab's moments. */
export function formatRunText(request: RunRequest, outcome: FinishedRun, isShort: boolean): string {
  const result = summarizeRun(request, outcome)
  const { seed, position, digest, caption, probes, unfinished, overdue, parts, invariants, story } = result
  const { lab } = request
  const { params, world } = outcome.simulation
  const status = asSystem(lab)?.status(world)
  const guesses = describeGuesses(lab, request.shared.scenario.params)
  const overdueLabel = lab.overdue?.label ?? 'Overdue requests'
  const state = (holds: boolean | null): string => (holds === null ? 'not checked' : holds ? 'holds' : 'broken')
  function formatProbe(name: string, value: number): string {
    const text = formatQuantity(value, lab.probes[name]?.unit ?? '')
    if (!unfinished.includes(name)) return text
    return lab.overdue?.worstCases[name] && overdue > 0 ? `${text}, excluding overdue` : 'unfinished'
  }
  const harm =
    story && readHarm(requireSystem(lab).faultResponse(params as never).workloads, (probe) => probes[probe] ?? 0)
  const history = harm ? describeStory(request, story, harm, isShort ? MAX_SHOWN.periods : Infinity) : ''
  const title = `${lab.title}, seed ${seed}: ${formatTimestamp(position.time)} and ${formatCount(position.event, 'events')}`
  const ending = [
    isShort && outcome.moments
      ? formatTimeline(outcome.moments, position.time, caption)
      : `  ${status ? `Status${isShort ? ' at the end' : ''}: ${status.label}. ` : ''}${caption}`,
    ...(guesses ? [`  ${guesses}`] : []),
    ...(overdue > 0 ? [`  ${overdueLabel}: ${formatNumber(overdue)}. Goals and sweeps count them as failed.`] : []),
  ]
  const probeTable = formatTable(Object.entries(probes).map(([name, value]) => [name, formatProbe(name, value ?? NaN)]))
  const partTable = formatTable(Object.entries(parts).map(([name, times]) => [name, formatNumber(times)]))
  const invariantTable = formatTable(Object.entries(invariants).map(([name, holds]) => [name, state(holds)]))
  const tables = harm ? formatParts(request, result, harm) : [formatHeadlineMetrics(request, outcome)]
  const blocks = isShort
    ? [history, ending.join('\n'), ...tables, '  Add --counters for every counter.']
    : [...ending, history, probeTable, partTable, invariantTable]
  return [`${title}, digest ${digest}`, ...blocks]
    .filter((text) => text !== '')
    .map((text) => `${text}\n`)
    .join('\n')
}
