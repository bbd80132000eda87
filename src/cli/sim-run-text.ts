import type { RunRequest } from '../api/request.ts'
import { type FinishedRun, summarizeRun } from '../api/single-run.ts'
import type { RunResult } from '../api/types.ts'
import { sum } from '../base/math.ts'
import { formatCount, formatNumber, formatPercent, formatQuantity, formatTimestamp } from '../base/units.ts'
import { describeAct } from '../contract/display/text.ts'
import { type Harm, lostShare, readHarm } from '../contract/system/harm.ts'
import { describeGuesses } from '../scenario/warnings.ts'
import { describeCauses, listTriggers, type UnhealthyPeriod } from './sim-periods.ts'
import { formatTable } from './sim-report.ts'

/** These limits keep the short form within one screen. */
const MAX_SHOWN = { periods: 4, triggers: 3, sources: 3, services: 5 }

const whole = (count: number): string => formatNumber(Math.round(count))

/** Keeps the `count` items with the highest score, in their original order. */
function keepWorst<Item>(items: readonly Item[], count: number, score: (item: Item) => number): readonly Item[] {
  const worst = new Set(items.toSorted((a, b) => score(b) - score(a)).slice(0, count))
  return items.filter((item) => worst.has(item))
}

function describePeriods(request: RunRequest, periods: readonly UnhealthyPeriod[], harm: Harm, limit: number): string {
  const { lab, shared } = request
  const noun = [...new Set(harm.workloads.map(({ key }) => lab.probes[`${key}.lostWork`]!.unit))].join(' and ')
  const shown = keepWorst(periods, limit, ({ lost }) => lost)
  const lines = shown.flatMap((period) => {
    const { from, lost, status, to } = period
    const acts = listTriggers(request, periods[periods.indexOf(period) - 1]?.to ?? 0, to ?? shared.position.time)
    const triggers = acts
      .slice(0, MAX_SHOWN.triggers)
      .map((act) => `“${describeAct(lab, act, shared.scenario.params)}” at ${formatTimestamp(act.at)}`)
    const more = acts.length > triggers.length ? ` and ${acts.length - triggers.length} more` : ''
    const time = `from ${formatTimestamp(from)} to ${to === undefined ? 'the end' : formatTimestamp(to)}`
    return [
      `  ${status} ${time}, with ${whole(lost)} lost.${triggers[0] ? ` Actions: ${triggers.join(', ')}${more}.` : ''}`,
      ...describeCauses(period).map((cause) => `    ${cause}`),
    ]
  })
  const hidden = periods.filter((period) => !shown.includes(period))
  const count = periods.length > 0 ? formatCount(periods.length, 'unhealthy periods') : 'no unhealthy period'
  return [
    `  The run had ${count}. It lost ${whole(harm.lost)} of ${whole(harm.lost + harm.useful)} ${noun}` +
      `${harm.lost > 0 ? ` (${formatPercent(lostShare(harm))}) to failures or delays` : ''}.`,
    ...lines,
    ...(hidden[0]
      ? [`  ${formatCount(hidden.length, 'other periods')} lost ${whole(sum(hidden.map(({ lost }) => lost)))}.`]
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
      ...sources.map(({ lost, name, useful }) => [name, whole(useful), whole(lost)]),
    ]),
    formatTable([
      [heading('Service', services, names), 'Received', 'Failed', 'Rejected', 'Ready at the end'],
      ...services.map((name) => [
        name,
        ...['requests', 'failed', 'rejected'].map((probe) => whole(read(name, probe))),
        `${read(name, 'ready')} of ${read(name, 'replicas')}`,
      ]),
    ]),
  ]
}

/** Formats a run for people. Only a system has `periods`. The short form leaves out the counters. */
export function formatRunText(
  request: RunRequest,
  outcome: FinishedRun,
  periods: readonly UnhealthyPeriod[] | undefined,
  isShort: boolean,
): string {
  const result = summarizeRun(request, outcome)
  const { seed, position, digest, caption, probes, unfinished, overdue, parts, invariants } = result
  const { lab } = request
  const { params, world } = outcome.simulation
  const status = lab.status?.(world)
  const guesses = describeGuesses(lab, request.shared.scenario.params)
  const overdueLabel = lab.overdue?.label ?? 'Overdue requests'
  const state = (holds: boolean | null): string => (holds === null ? 'not checked' : holds ? 'holds' : 'broken')
  function formatProbe(name: string, value: number): string {
    const text = formatQuantity(value, lab.probes[name]?.unit ?? '')
    if (!unfinished.includes(name)) return text
    return lab.overdue?.worstCases[name] && overdue > 0 ? `${text}, excluding overdue` : 'unfinished'
  }
  const harm = periods && readHarm(lab.faultResponse!(params as never).workloads, (probe) => probes[probe] ?? 0)
  const history = harm ? describePeriods(request, periods, harm, isShort ? MAX_SHOWN.periods : Infinity) : ''
  const title = `${lab.title}, seed ${seed}: ${formatTimestamp(position.time)} and ${formatCount(position.event, 'events')}`
  const ending = [
    `  ${status ? `Status${isShort ? ' at the end' : ''}: ${status.label}. ` : ''}${caption}`,
    ...(guesses ? [`  ${guesses}`] : []),
    ...(overdue > 0 ? [`  ${overdueLabel}: ${formatNumber(overdue)}. Goals and sweeps count them as failed.`] : []),
  ]
  const probeTable = formatTable(Object.entries(probes).map(([name, value]) => [name, formatProbe(name, value ?? NaN)]))
  const partTable = formatTable(Object.entries(parts).map(([name, times]) => [name, formatNumber(times)]))
  const invariantTable = formatTable(Object.entries(invariants).map(([name, holds]) => [name, state(holds)]))
  const tables = harm ? formatParts(request, result, harm) : [probeTable, invariantTable]
  const blocks = isShort
    ? [history, ending.join('\n'), ...tables, '  Add --counters for every counter.']
    : [...ending, history, probeTable, partTable, invariantTable]
  return [`${title}, digest ${digest}`, ...blocks]
    .filter((text) => text !== '')
    .map((text) => `${text}\n`)
    .join('\n')
}
