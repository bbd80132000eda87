import { groupBy } from '../base/group-by.ts'
import { capitalize, formatEventTime, formatNumber, type Millis } from '../base/units.ts'
import { isCalm } from '../contract/caption.ts'
import { fillComparison, partTextFor } from '../contract/display/text.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import { playSpeedOf } from '../contract/play.ts'
import type { Position } from '../sim/model.ts'
import { type ControlUses, controlOf } from './act-history.ts'
import { type ActionSource, DRAG_GAP, describeActions } from './action-text.ts'
import { type Condition, MAX_REPEATS, type MomentLog, type Series } from './moment-log.ts'
import type { Moment } from './types.ts'

/** Harm that lasts for less playback is left out. */
const MIN_HARM: Millis = 500
/** Harm has ended once the caption has been calm for this much playback. */
export const MIN_CALM: Millis = 3000
/** This many equal actions are one line. */
const FOLDED_ACTIONS = 3
/** The list has at most this many events after each action, and before the first. */
const MAX_EVENTS_PER_ACTION = 4

/** A recorded run, up to `end`. */
export interface MomentSource extends ActionSource {
  readonly log: MomentLog
  readonly end: Position
  /** The first violation of each broken invariant, by key. */
  readonly violations: ReadonlyMap<string, Position>
  /** Returns the parts that occur in normal operation. It can be slow. */
  readonly findRoutine: () => ReadonlySet<number>
}

/** A stretch of harm, with the calm periods in it that are too short to count as a recovery. */
interface Incident {
  readonly conditions: Condition[]
  length: Millis
  recovery?: Position
}

export const comparePositions = (a: Position, b: Position): number => a.time - b.time || a.event - b.event

/** Lists the actions, with each drag as one. Frequent repeats of an action are folded into its first. */
function listActions(source: MomentSource): readonly Moment[] {
  const { acts, events } = source.history
  const gestures: number[][] = []
  for (const [index, act] of acts.slice(0, events.length).entries()) {
    const previous = acts[index - 1]
    const isDrag =
      previous &&
      !act.do &&
      controlOf(previous) === controlOf(act) &&
      act.at - previous.at < DRAG_GAP * playSpeedOf(source.lab)
    if (isDrag) gestures.at(-1)!.push(index)
    else gestures.push([index])
  }
  const keyOf = (uses: ControlUses): string => JSON.stringify({ ...acts[uses.at(-1)!], at: 0 })
  return listGroups(gestures, keyOf).flatMap((repeats) => {
    const isFolded = repeats.length >= FOLDED_ACTIONS
    const last = formatEventTime(acts[repeats.at(-1)![0]!]!.at)
    return (isFolded ? repeats.slice(0, 1) : repeats).map((uses): Moment => {
      const text = describeActions(source, [uses])
      return {
        kind: 'action',
        position: { time: acts[uses[0]!]!.at, event: events[uses[0]!]! },
        tone: 'plain',
        text: isFolded ? withNote(text, `${repeats.length} times, last at ${last}`) : text,
      }
    })
  })
}

function listIncidents({ end, lab, log: { conditions } }: MomentSource): readonly Incident[] {
  const incidents: Incident[] = []
  let open: Incident | undefined
  for (const [index, condition] of conditions.entries()) {
    const length = (conditions[index + 1]?.position ?? end).time - condition.position.time
    if (!isCalm(condition.caption)) {
      if (!open) incidents.push({ conditions: [], length: 0 })
      open = incidents.at(-1)!
      open.conditions.push(condition)
      open.length += length
    } else if (open && length >= MIN_CALM * playSpeedOf(lab)) {
      open.recovery = condition.position
      open = undefined
    }
  }
  const isOngoing = (incident: Incident): boolean => incident.conditions.at(-1) === conditions.at(-1)
  return incidents.filter((incident) => incident.length >= MIN_HARM * playSpeedOf(lab) || isOngoing(incident))
}

/** Tells an occurrence with the values and settings that applied then. */
function describeEvent(lab: AnyLab, { numbers, params, part }: Pick<Series, 'numbers' | 'params' | 'part'>): string {
  const text = partTextFor(lab, part, params as ParamValues)
  const template =
    (numbers[3] === 1 ? text.flaggedMessage : undefined) ?? text.message ?? text.reason ?? text.description
  const sentence = capitalize(fillComparison(lab, text, template, numbers, params as ParamValues))
  return sentence.endsWith('.') ? sentence : `${sentence}.`
}

/** Lists the first occurrence of each notable part between two actions, with the number of its repeats. */
function listEvents(source: MomentSource, series: readonly Series[], reported: ReadonlySet<number>): readonly Moment[] {
  const { lab } = source
  const toneOf = (part: number) => lab.partRegistry.texts[part]!.tone ?? 'plain'
  const rank = ([{ part }]: Group<Series>): number => (reported.has(part) ? 0 : toneOf(part) === 'failed' ? 1 : 2)
  const isMain = ([{ part }]: Group<Series>): boolean => lab.partRegistry.names[part]!.startsWith(`${lab.main}.`)
  const parts = listGroups(series, ({ part }) => part)
    .filter(([{ part }]) => reported.has(part) || !source.findRoutine().has(part))
    .sort((a, b) => rank(a) - rank(b) || Number(isMain(b)) - Number(isMain(a)))
  // One event can record a part in each of several diagrams.
  return listGroups(parts, ([{ position }]) => position.event)
    .slice(0, MAX_EVENTS_PER_ACTION)
    .map(([all]): Moment => {
      const [first] = all
      const count = all.reduce((total, { events }) => total + events.length, 0)
      const times = all.some(({ events }) => events.length === MAX_REPEATS)
        ? `at least ${formatNumber(count)}`
        : formatNumber(count)
      const text = describeEvent(lab, first)
      return {
        kind: 'event',
        position: first.position,
        tone: toneOf(first.part),
        part: lab.partRegistry.names[first.part]!,
        ...(count > 1 ? { text: withNote(text, `the first of ${times}`), firstText: text } : { text }),
      }
    })
}

/** Tells the start of harm, or of another kind of failure, by its caption. */
function describeHarm({ caption, position }: Condition, verb: 'began' | 'changed'): Moment {
  return {
    kind: 'harm',
    position,
    tone: caption.tone,
    text: `Symptoms ${verb}: “${caption.text.replaceAll('**', '')}”`,
  }
}

/** Lists what happened from one action to the next. */
function listPeriod(
  source: MomentSource,
  incidents: readonly Incident[],
  from: Position,
  to: Position,
): readonly Moment[] {
  const isWithin = ({ position }: { readonly position: Position }): boolean =>
    comparePositions(from, position) <= 0 && comparePositions(position, to) < 0
  const conditions = incidents.flatMap((incident) => incident.conditions).filter(isWithin)
  const reported = new Set(
    conditions
      .flatMap(({ caption: { event } }) => (event && !event.isStandIn ? event.part : []))
      .filter((part) => source.lab.partRegistry.texts[part]!.tone !== 'fine'),
  )
  const events = listEvents(source, source.log.series.filter(isWithin), reported)
  const onset = incidents.map(({ conditions: [first] }) => first!).find(isWithin)
  const isTold = events.some(({ part }) => part === source.lab.partRegistry.names[onset?.caption.event?.part ?? -1])
  // An action during an incident can cause another kind of failure, which no event of the mechanism reports.
  const changes = incidents.flatMap((incident) => {
    const earlier = incident.conditions.filter(({ position }) => comparePositions(position, from) < 0)
    const isNew = ({ caption }: Condition): boolean =>
      caption.tone === 'failed' &&
      !earlier.some((each) => each.caption.kind === caption.kind && each.caption.tone === 'failed')
    const change = earlier.length > 0 ? incident.conditions.filter(isWithin).find(isNew) : undefined
    return change ? [describeHarm(change, 'changed')] : []
  })
  // Harm that comes and goes has ended only after its last return.
  const last = incidents.findLast(({ conditions: [first] }) => comparePositions(first!.position, to) < 0)?.recovery
  const recovery: Moment[] =
    last && isWithin({ position: last })
      ? [{ kind: 'recovery', position: last, tone: 'fine', text: 'The symptoms ended.' }]
      : []
  return [...events, ...(onset && !isTold ? [describeHarm(onset, 'began')] : []), ...changes, ...recovery]
}

/** Lists a run's actions, the start of harm, the mechanism's responses, broken invariants and the recovery, in order. */
export function listMoments(source: MomentSource): readonly Moment[] {
  const byPosition = (a: Moment, b: Moment): number => comparePositions(a.position, b.position)
  const actions = listActions(source).toSorted(byPosition)
  const incidents = listIncidents(source)
  const bounds = [{ time: 0, event: 0 }, ...actions.map(({ position }) => position), { time: Infinity, event: 0 }]
  const periods = bounds.slice(1).flatMap((to, index) => listPeriod(source, incidents, bounds[index]!, to))
  const violations = source.lab.invariants.flatMap(({ key, label }): readonly Moment[] => {
    const position = source.violations.get(key)
    return position
      ? [{ kind: 'violation', position, tone: 'failed', text: `The invariant “${label}” was violated.` }]
      : []
  })
  return [...actions, ...periods, ...violations].sort(byPosition)
}

const withNote = (sentence: string, note: string): string => `${sentence.slice(0, -1)} (${note}).`

type Group<Item> = readonly [Item, ...Item[]]

const listGroups = <Item>(items: readonly Item[], keyOf: (item: Item) => unknown): Group<Item>[] =>
  [...groupBy(items, keyOf).values()] as unknown as Group<Item>[]
