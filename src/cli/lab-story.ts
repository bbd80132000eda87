import type { RunRequest } from '../api/request.ts'
import type { FinishedRun } from '../api/single-run.ts'
import { sum } from '../base/math.ts'
import { formatCount, formatEventTime, formatRoundedDuration, type Millis } from '../base/units.ts'
import { type Caption, isCalm } from '../contract/caption.ts'
import { UNFINISHED } from '../contract/chart.ts'
import { listFirstMetrics } from '../contract/display/first-screen.ts'
import { describeAct, formatMetrics } from '../contract/display/text.ts'
import { playSpeedOf } from '../contract/play.ts'
import { countOverdue, readAllProbes } from '../experiment/condition.ts'
import { paramsAt } from '../scenario/run.ts'
import type { Span } from './caption-recorder.ts'
import { keepWorst } from './sim-report.ts'

/** One row of the timeline. */
interface Entry {
  readonly at: Millis
  readonly to?: Millis
  readonly text: string
}

/** The spans of one condition between two acts, in time order. */
type Episode = readonly Span[]

/** These limits keep the story within one screen. */
const MAX_SHOWN = { changes: 10, actions: 6 }
/** A condition that lasts for less of Play's playback is flicker, unless it is a failure. */
const MIN_DURATION: Millis = 1000
/** A caption can lag behind an act by this much playback. Trouble that stays for longer has outlasted the act. */
const MAX_LAG: Millis = 5000

const lengthOf = ({ from, to }: Span): Millis => to - from
const durationOf = (episode: Episode): Millis => sum(episode.map(lengthOf))
const severityOf = (caption: Caption): number => (isCalm(caption) ? 0 : caption.tone === 'failed' ? 2 : 1)

function groupSpans(spans: readonly Span[], keyOf: (span: Span) => string): readonly Episode[] {
  const groups = new Map<string, Span[]>()
  for (const span of spans) {
    const key = `${span.acted} ${keyOf(span)}`
    if (!groups.get(key)?.push(span)) groups.set(key, [span])
  }
  return [...groups.values()]
}

/** Joins the spans that only an act divides. Trouble that outlasts the act stays apart, because its cause may have changed. */
function joinAcrossActs(spans: readonly Span[], maxLag: Millis): readonly Span[] {
  const joined: Span[] = []
  for (const span of spans) {
    const previous = joined.at(-1)
    const outlasts = !isCalm(span.first) && lengthOf(span) > maxLag
    if (previous?.condition === span.condition && !outlasts) previous.to = span.to
    else joined.push({ ...span })
  }
  return joined
}

/** Whether a span is only the lull between two repeats of a worse condition, as half-open is between two openings. */
function isLull(span: Span, episode: Episode): boolean {
  const worse = episode[0]!.first
  if (severityOf(span.first) >= severityOf(worse) || span.from > episode.at(-1)!.from) return false
  const before = episode.findLast(({ from }) => from < span.from)
  if (!before) return false
  return isCalm(span.first) || (span.first.kind === worse.kind && lengthOf(span) < lengthOf(before))
}

/** Merges the repeats of each condition, and drops lulls and flicker. */
function findEpisodes(spans: readonly Span[], minDuration: Millis): readonly Episode[] {
  const isLasting = (episode: Episode): boolean =>
    episode[0]!.first.tone === 'failed' || durationOf(episode) >= minDuration
  const troubled = spans.filter(({ first }) => !isCalm(first))
  const troubles = groupSpans(troubled, ({ condition }) => condition).filter(isLasting)
  const distinct = spans.filter((span) => !troubles.some((episode) => isLull(span, episode)))
  // The calm after trouble is a recovery, and not a repeat of the calm before it.
  const phaseOf = ({ first, from }: Span): number =>
    isCalm(first) ? troubles.findLastIndex(([start]) => start!.from < from) : 0
  return groupSpans(distinct, (span) => `${span.condition} ${phaseOf(span)}`).filter(isLasting)
}

/** Quotes the middle of the longest span. The figures at its start still describe the time before it. */
function describeEpisode(episode: Episode): Entry {
  const [{ samples }] = keepWorst(episode, 1, lengthOf) as [Span]
  const middle = (samples[0]!.at + samples.at(-1)!.at) / 2
  const { text } = samples.find(({ at }) => at >= middle)!
  const total = formatRoundedDuration(durationOf(episode))
  const repeats = episode.length > 1 ? ` (Seen ${formatCount(episode.length, 'times')}, for ${total} in all.)` : ''
  return { at: episode[0]!.from, to: episode.at(-1)!.to, text: text + repeats }
}

/** Lists the changes of the caption. If there are too many, it prefers new conditions, then severe ones, then long ones. */
function listChanges({ lab }: RunRequest, spans: readonly Span[]): { shown: readonly Entry[]; hidden: number } {
  const speed = playSpeedOf(lab)
  const end = spans.at(-1)!
  const episodes = findEpisodes(joinAcrossActs(spans, MAX_LAG * speed), MIN_DURATION * speed)
  const firsts = new Map(episodes.toReversed().map((episode) => [episode[0]!.condition, episode]))
  const shown = keepWorst(episodes, MAX_SHOWN.changes, (episode) => {
    const { condition, first } = episode[0]!
    return (firsts.get(condition) === episode ? 3 : 0) + severityOf(first) + durationOf(episode) / (end.to + 1)
  }).map(describeEpisode)
  return { shown, hidden: episodes.length - shown.length }
}

/** Lists the acts that were applied, with one entry for each instant. */
function listActions({ lab, shared: { scenario } }: RunRequest, acted: number): readonly Entry[] {
  const acts = scenario.acts.slice(0, acted)
  return [...new Set(acts.map(({ at }) => at))].map((at) => {
    const params = paramsAt(lab, scenario, at)
    const texts = acts.filter((act) => act.at === at).map((act) => describeAct(lab, act, params))
    return { at, text: `Action: ${[...new Set(texts)].join('; ')}.` }
  })
}

/** Says how long the last condition has lasted, whatever acts came during it. */
function describeEnd(spans: readonly Span[]): Entry {
  const { condition, first, samples, to } = spans.at(-1)!
  const before = spans.findLast((span) => (isCalm(first) ? !isCalm(span.first) : span.condition !== condition))
  const duration = formatRoundedDuration(to - (before?.to ?? 0))
  const calm = before ? `after ${duration} without trouble` : 'with no trouble seen'
  const state = isCalm(first) ? calm : `in a condition that has lasted ${duration}`
  return { at: to, text: `The run ends${before?.to === to ? '' : ` ${state}`}. ${samples.at(-1)!.text}` }
}

function formatRows(rows: readonly (readonly [label: string, text: string])[]): string {
  const width = Math.max(...rows.map(([label]) => label.length))
  return rows.map(([label, text]) => `  ${label.padEnd(width)}  ${text}`).join('\n')
}

/** Formats the acts, the changes of the caption and the violated invariants in time order. */
export function formatTimeline(
  request: RunRequest,
  { simulation, violations }: FinishedRun,
  spans: readonly Span[],
): string {
  const actions = listActions(request, simulation.acted)
  const half = MAX_SHOWN.actions / 2
  const outerActions = actions.filter((_, index) => index < half || index >= actions.length - half)
  const changes = listChanges(request, spans)
  const broken = violations.map(({ at, invariant }) => ({
    at: at.time,
    text: `The invariant “${invariant.label}” was violated.`,
  }))
  const entries: readonly Entry[] = [...outerActions, ...broken, ...changes.shown, describeEnd(spans)]
  const rows = entries
    .toSorted((a, b) => a.at - b.at)
    .map(
      ({ at, text, to = at }) => [formatEventTime(at) + (to > at ? ` to ${formatEventTime(to)}` : ''), text] as const,
    )
  const hidden = Object.entries({ actions: actions.length - outerActions.length, changes: changes.hidden })
    .filter(([, count]) => count > 0)
    .map(([noun, count]) => formatCount(count, noun))
  const omitted = hidden.length > 0 ? ` Not shown: ${hidden.join(' and ')}.` : ''
  return `${formatRows(rows)}\n  The figures in a period’s caption are from one moment of it.${omitted}`
}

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
