import type { Millis } from '../../base/units.ts'
import type { Lane, LaneMark, Period } from '../../contract/lanes.ts'
import type { LanesTrack, TrackData } from '../../contract/track.ts'
import type { Position } from '../../sim/model.ts'
import type { AnySimulation } from '../../sim/simulation.ts'
import type { ChartWindow } from '../protocol.ts'

/** Above this many changes (about 1 MB), the oldest quarter is dropped. */
const MAX_CHANGES = 12_000
/** More lanes would be too thin for their names. */
const MAX_LANES = 8

/** A member from one instant on. `marks` counts its events so far, in the order of the track's `markLooks`. */
interface Change extends Position {
  readonly state: string | undefined
  readonly tag: number
  readonly marks: readonly number[]
}

/** Records when each member of a lanes track changes. */
export class LaneLog {
  readonly #track: LanesTrack
  readonly #run: AnySimulation
  readonly #markKinds: readonly string[]
  #members: Change[][] = []
  /** The changes after each member's first. */
  #size = 0
  #keptFrom: Millis = 0

  constructor(track: LanesTrack, run: AnySimulation) {
    this.#track = track
    this.#run = run
    this.#markKinds = Object.keys(track.markLooks ?? {})
    this.record(0)
  }

  /** Compares every member with its last record, and returns the number of members. */
  record(time: Millis): number {
    const { number: event, params, world } = this.#run
    const track = this.#track
    const count = track.count(world)
    while (this.#members.length < count) this.#members.push([])
    for (let member = 0; member < this.#members.length; member += 1) {
      const changes = this.#members[member]!
      const last = changes.at(-1)
      const exists = member < count
      const state = exists ? track.state(world, member, params, time) : undefined
      const tag = state === undefined ? 0 : (track.tag?.(world, member) ?? 0)
      const marks = exists ? this.#countMarks(member, last?.marks) : (last?.marks ?? [])
      if (last && last.state === state && last.tag === tag && last.marks === marks) continue
      changes.push({ time, event, state, tag, marks })
      if (last) this.#size += 1
    }
    if (this.#size > MAX_CHANGES) this.#dropOldest()
    return count
  }

  /** Returns `before` itself if no count has changed. */
  #countMarks(member: number, before: readonly number[] | undefined): readonly number[] {
    const count = (kind: string): number => this.#track.countMarks?.(this.#run.world, member, kind) ?? 0
    return before?.every((each, index) => each === count(this.#markKinds[index]!)) ? before : this.#markKinds.map(count)
  }

  #dropOldest(): void {
    const times = Float64Array.from(this.#members.flatMap((changes) => changes.slice(1).map(({ time }) => time))).sort()
    this.#keptFrom = times[times.length - 0.75 * MAX_CHANGES]!
    this.#keep((changes) => changesFrom(changes, this.#keptFrom))
  }

  #keep(select: (changes: readonly Change[]) => Change[]): void {
    this.#members = this.#members.map(select)
    this.#size = this.#members.reduce((sum, { length }) => sum + Math.max(0, length - 1), 0)
  }

  truncate({ event, time }: Position): void {
    this.#keep((changes) => changes.filter((change) => change.event <= event && change.time <= time))
    this.#keptFrom = Math.min(this.#keptFrom, time)
  }

  /** Returns the lanes in a window, up to the furthest time played. */
  read(window: ChartWindow, end: Millis): TrackData {
    const from = Math.max(window.from, this.#keptFrom)
    const to = Math.min(window.to, end)
    const resolution = (window.to - window.from) / window.points
    const present = this.#track.count(this.#run.world)
    const members = this.#members
      .map((all, member) => ({ member, changes: changesFrom(all, from).filter(({ time }) => time <= to) }))
      .filter(({ changes, member }) => member < present || changes.some(({ state }) => state !== undefined))
    // An event at time 0 is an increase over the member's first record.
    const withBaseline = (changes: readonly Change[], member: number): readonly Change[] =>
      from === 0 ? [...this.#members[member]!.slice(0, 1), ...changes] : changes
    const lanes = selectMembers(members, Object.keys(this.#track.looks)).map(
      ({ changes, member }): Lane => ({
        name: this.#track.name(member, this.#run.params),
        periods: from > to ? [] : mergeShortPeriods(this.#listPeriods(changes, from, to), resolution),
        marks: this.#markKinds.flatMap((kind, index) =>
          listMarks(withBaseline(changes, member), kind, index, resolution),
        ),
      }),
    )
    return { lanes: lanes.sort(byName), omitted: members.length - lanes.length, keptFrom: this.#keptFrom }
  }

  #listPeriods(changes: readonly Change[], from: Millis, to: Millis): readonly Period[] {
    const starts = changes.filter(({ state, tag }, i) => state !== changes[i - 1]?.state || tag !== changes[i - 1]?.tag)
    return starts.flatMap(({ state, tag, time }, index) => {
      if (state === undefined) return []
      const label = this.#track.looks[state]?.label
      const labels = tag === 0 ? undefined : [...(label ? [`${label}, ${tag}`] : []), String(tag)]
      return { state, from: Math.max(from, time), to: starts[index + 1]?.time ?? to, labels }
    })
  }
}

/** Pads numbers, so that "Client 10" follows "Client 9". */
const sortKey = ({ name }: Lane): string => name.replace(/\d+/g, (digits) => digits.padStart(6, '0'))
const byName = (a: Lane, b: Lane): number => (sortKey(a) < sortKey(b) ? -1 : 1)

/** The change that applies at a time, and all later ones. */
function changesFrom(changes: readonly Change[], from: Millis): Change[] {
  const first = changes.findLastIndex(({ time }) => time <= from)
  return changes.slice(Math.max(0, first))
}

/** Of too many members, selects those that reached the most important states, and then those that changed. */
function selectMembers<Member extends { readonly changes: readonly Change[] }>(
  members: readonly Member[],
  states: readonly (string | undefined)[],
): readonly Member[] {
  if (members.length <= MAX_LANES) return members
  return members
    .map((member) => ({
      member,
      importance: member.changes.reduce((most, { state }) => Math.max(most, states.indexOf(state)), -1),
      changed: Number(member.changes.length > 1),
    }))
    .sort((a, b) => b.importance - a.importance || b.changed - a.changed)
    .slice(0, MAX_LANES)
    .map(({ member }) => member)
}

/** Joins the periods of a state that lie within one `resolution`. That bounds their number, and loses no state. */
function mergeShortPeriods(periods: readonly Period[], resolution: Millis): readonly Period[] {
  const merged: Period[] = []
  const latestByState = new Map<string, number>()
  for (const period of periods) {
    const index = latestByState.get(period.state) ?? -1
    const latest = merged[index]
    if (latest && period.to - latest.from < resolution)
      merged[index] = { state: period.state, from: latest.from, to: period.to }
    else latestByState.set(period.state, merged.push(period) - 1)
  }
  return merged
}

/** Marks each increase of a count, at most once per `resolution`. */
function listMarks(changes: readonly Change[], kind: string, index: number, resolution: Millis): readonly LaneMark[] {
  const marks: LaneMark[] = []
  changes.forEach(({ marks: counts, time }, i) => {
    const hasGrown = counts[index]! > (changes[i - 1]?.marks[index] ?? Infinity)
    if (hasGrown && time - (marks.at(-1)?.at ?? -Infinity) >= resolution) marks.push({ kind, at: time })
  })
  return marks
}
