// Builds the summary of a whole run for the CLI and the API. It finds events, harm and recovery with `incident/`.
import { formatEventTime } from '../base/units.ts'
import { describeAmount } from '../contract/display/comparison-text.ts'
import type { ParamValues } from '../contract/param.ts'
import { playSpeedOf } from '../contract/play.ts'
import { listSettingMovements } from '../scenario/episode-text.ts'
import { type EpisodeAction, listEpisodeActions } from '../scenario/episodes.ts'
import type { Position } from '../sim/model.ts'
import { listEpisodesUpTo } from './act-history.ts'
import { type ActionSource, describeActions } from './action-text.ts'
import type { CaptionLog } from './caption-log.ts'
import { selectEvents } from './incident/chapters.ts'
import { type HarmCourse, traceHarm } from './incident/harm.ts'
import { MARGIN, type ObservedChapter } from './incident/observe.ts'
import { comparePositions } from './position-order.ts'
import type { Beat, SummaryLine } from './types.ts'

/** At least this many equal actions are merged into one line. */
const FOLDED_ACTIONS = 3

/** What a run's summary is made from: its actions, its log, and what was observed after each action, up to `end`. */
export interface SummarySource extends ActionSource {
  readonly log: CaptionLog
  readonly chapters: readonly ObservedChapter[]
  readonly end: Position
  /** The first violation of each broken invariant, by key. */
  readonly violations: ReadonlyMap<string, Position>
}

const byPosition = (a: Pick<Beat, 'position'>, b: Pick<Beat, 'position'>): number =>
  comparePositions(a.position, b.position)

/**
 * Returns a line for each press and drag: `You pressed “Take backend down”.` Three or more equal ones share a line,
 * which ends in `(4 times, last at 00:12.0)`.
 */
function listActions(source: SummarySource): readonly SummaryLine[] {
  const { history, lab } = source
  const { acts, events } = history
  const actions = listEpisodeActions(listEpisodesUpTo(lab, history, events.length))
  const keyOf = ({ acts: uses }: EpisodeAction): string =>
    JSON.stringify([{ ...acts[uses.at(-1)!], at: 0 }, listSettingMovements(lab, history, uses)])
  return [...Map.groupBy(actions, keyOf).values()].flatMap((repeats) => {
    const isFolded = repeats.length >= FOLDED_ACTIONS
    const last = formatEventTime(acts[repeats.at(-1)!.acts[0]!]!.at)
    return (isFolded ? repeats.slice(0, 1) : repeats).map(({ acts: uses }): SummaryLine => {
      const text = describeActions(source, [uses])
      return {
        kind: 'action',
        position: { time: acts[uses[0]!]!.at, event: events[uses[0]!]! },
        tone: 'plain',
        text: isFolded ? `${text.slice(0, -1)} (${repeats.length} times, last at ${last}).` : text,
      }
    })
  })
}

const toPlain = (text: string): string => text.replaceAll('**', '')

const toLine = (kind: SummaryLine['kind'], { part, position, text, tone }: Beat): SummaryLine => ({
  kind,
  position,
  tone,
  text: toPlain(text),
  ...(part && { part }),
})

/**
 * Returns the summary line for a period's harm, placed where the harm first showed. It gives the totals of the most
 * important metric that rose, and of the other metric that rose most: `By 00:09.0, 11 callers waited for a timeout, and
 * 26 calls were rejected.`
 */
function describeHarm({ lab, log }: SummarySource, { risen }: HarmCourse, from: Position): SummaryLine | undefined {
  const readings = risen.flatMap(({ rises }) => rises.map(({ reading }) => reading)).sort(byPosition)
  const last = readings.at(-1)
  if (!last) return undefined
  const before = log.readings.findLast(({ position }) => position.time < from.time)
  const [main, ...others] = risen.flatMap(({ figure: [, own] }) => {
    const figure = own.failures ?? own
    const { margin = 1 } = figure
    const [earlier = 0, value = 0] = [before, last].map((reading) => reading?.values[log.figures.indexOf(figure)])
    // The rise can be negative, because a total that includes overdue work can fall again.
    const rise = (value - earlier) / margin
    return rise >= 1 ? { figure, rise, value, hasEarlierHarm: earlier >= margin } : []
  })
  if (!main) return undefined
  const told = [main, ...others.sort((a, b) => b.rise - a.rise).slice(0, 1)]
  const clauses = told.map(({ figure, value }) => describeAmount(lab, figure, value, last.params as ParamValues))
  // Say "From the start to" if a total includes earlier harm, or it would read as the latest action's result.
  const span = told.some(({ hasEarlierHarm }) => hasEarlierHarm) ? 'From the start to' : 'By'
  const text = `${span} ${formatEventTime(last.position.time)}, ${clauses.join(', and ')}.`
  return { kind: 'harm', position: readings[0]!.position, tone: 'caution', text }
}

/** Returns the line for a recovery. It quotes the caption, which stays accurate even if a fault still applies. */
function describeRecovery({ log }: SummarySource, { unhealthyPeriods }: HarmCourse): SummaryLine | undefined {
  // If the harm comes and goes, only the recovery after its last return is reported.
  const { end, hasRecovered } = unhealthyPeriods.at(-1)!
  const entry = hasRecovered ? log.captions.find(({ position }) => position === end) : undefined
  return entry && { kind: 'recovery', position: entry.position, tone: 'fine', text: toPlain(entry.caption.text) }
}

/**
 * Summarises a run for the CLI and the API's `moments`: one line for each action, notable event, amount of harm, broken
 * invariant and recovery, in order of time.
 */
export function listSummaryLines(source: SummarySource): readonly SummaryLine[] {
  const { chapters, end, lab } = source
  const actions = listActions(source).toSorted(byPosition)
  const starts = [{ time: 0, event: 0 }, ...actions.map(({ position }) => position)]
  const matches = chapters.flatMap((chapter) => chapter.matches)
  const periods = starts.map((from, index) => {
    const to = starts[index + 1]
    const isWithin = ({ position }: Pick<Beat, 'position'>): boolean =>
      comparePositions(from, position) <= 0 && (!to || comparePositions(position, to) < 0)
    const harm = traceHarm(source, { start: from.time, end: to ? to.time - 1 : end.time })
    // Report no events before the first action, unless the run was already unhealthy then.
    const own = index > 0 || harm ? matches.filter(({ beat }) => isWithin(beat)) : []
    return { from, harm, matches: own, outcome: chapters.findLast(({ outcome }) => isWithin(outcome))?.outcome }
  })
  const events = selectEvents(
    periods.map((period) => period.matches),
    MARGIN * playSpeedOf(lab),
  )
  const told = periods.flatMap(({ from, harm, outcome }, index) => {
    const lines = events[index]!.map((beat) => toLine('event', beat))
    const closing = harm
      ? [describeHarm(source, harm, from), describeRecovery(source, harm)].flatMap((line) => line ?? [])
      : []
    // If the mechanism prevented all harm, there is no harm or recovery line, so end with the chapter's outcome
    // instead.
    const needsOutcome = closing.length === 0 && lines.length > 0 && outcome
    return [...lines, ...(needsOutcome ? [toLine('outcome', outcome)] : closing)]
  })
  const violations = lab.invariants.flatMap(({ key, label }): readonly SummaryLine[] => {
    const position = source.violations.get(key)
    return position
      ? [{ kind: 'violation', position, tone: 'failed', text: `The invariant “${label}” was violated.` }]
      : []
  })
  return [...actions, ...told, ...violations].sort(byPosition)
}
