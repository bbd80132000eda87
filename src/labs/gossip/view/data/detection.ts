import { formatDuration, type Millis } from '../../../../base/units.ts'
import { type Lane, type Lanes, toPeriods } from '../../../../contract/lanes.ts'
import {
  ACTUAL_STATE_DOWN,
  ACTUAL_STATE_UP,
  MEMBERSHIP_HISTORY_CAPACITY,
  TRACKED_OBSERVER_COUNT,
} from '../../model/history.ts'
import type { GossipWorld } from '../../model/world.ts'
import type { GossipParams } from '../../params/index.ts'
import { memberLooks, type TimelineState } from '../member-looks.ts'

const seen: readonly TimelineState[] = ['alive', 'suspect', 'dead', 'left', 'up', 'down', 'unknown']

/** A period of constant state that lasts until the next segment. */
interface MemberStateSegment {
  readonly from: Millis
  readonly as: TimelineState
}

/** One timeline row: the actual state or one observer's view. */
interface DetectionRow {
  /** The observer, or the member itself in the actual-state row. */
  readonly node: number
  readonly segments: readonly MemberStateSegment[]
}

/** Default time span. It grows up to MAX_SPAN so that the latest change stays visible. */
const SPAN: Millis = 60_000
const BEFORE: Millis = 40_000
const MAX_SPAN: Millis = 180_000
/** The axis starts at this length, and grows in steps. */
const MIN_SPAN: Millis = 10_000
const SPAN_STEP: Millis = 5000
/** Detections closer together than this are labeled as simultaneous. */
const TOGETHER: Millis = 10

/** Builds the detection timeline for the focused member. */
export function readDetectionTimeline(world: GossipWorld, params: GossipParams, now: Millis): Lanes {
  const { focus, observer, since } = world.stats
  const size = world.replicas.nodes.used
  const member = focus < 0 ? (observer + 1) % size : focus
  const observers: number[] = []
  for (
    let index = 0;
    index < Math.min(TRACKED_OBSERVER_COUNT, size) && observers.length < TRACKED_OBSERVER_COUNT - 1;
    index += 1
  ) {
    const node = (observer + index) % size
    if (node !== member) observers.push(node)
  }
  const joined = member >= params.nodes
  const rows = [
    rowOf(world, member, member, [{ from: 0, as: joined ? 'down' : 'up' }]),
    ...observers.map((node) => rowOf(world, node, member, initialSegments(world, since, joined))),
  ]
  const from = beginning(rows, now, spanScale(params))
  const to = Math.max(from + MIN_SPAN, Math.ceil((now + 1) / SPAN_STEP) * SPAN_STEP)
  return { from, to, now, looks: memberLooks, lanes: toLanes(rows, member, now) }
}

/** An observer that holds the member dead ends with how long after the first one it did so. */
function toLanes(rows: readonly DetectionRow[], member: number, now: Millis): readonly Lane[] {
  const deaths = rows.map(({ segments }) => (segments.at(-1)?.as === 'dead' ? segments.at(-1)!.from : Infinity))
  return rows.map(({ node, segments }, index) => {
    const delay = deaths[index]! - Math.min(...deaths)
    const text = delay < TOGETHER ? 'first' : `+${formatDuration(Math.round(delay / TOGETHER) * TOGETHER)}`
    return {
      name: node === member ? `n${member} actual state` : `n${node}’s view`,
      periods: toPeriods(
        segments.map(({ as, from }) => ({ state: as, from, labels: [as] })),
        now,
      ),
      endText: Number.isFinite(delay) ? text : undefined,
    }
  })
}

/** Stretches the time spans for detectors that take longer than the default span to declare a member dead. */
function spanScale(params: GossipParams): number {
  const { acceptablePause, deadAfter, heartbeatInterval, phiThreshold, probeInterval, suspectAfter } = params
  const detection = {
    swim: probeInterval * params.suspicionMultiplier * 2,
    heartbeat: heartbeatInterval + suspectAfter + deadAfter,
    phi: acceptablePause + heartbeatInterval * phiThreshold * Math.LN10,
    off: 0,
  }
  return Math.max(1, detection[params.watch] / BEFORE)
}

function beginning(rows: readonly DetectionRow[], now: Millis, scale: number): Millis {
  let last = 0
  for (const { segments } of rows) last = Math.max(last, segments.at(-1)?.from ?? 0)
  return Math.max(0, now - scale * MAX_SPAN, Math.min(now - scale * SPAN, last - scale * BEFORE))
}

/** Returns an observer's assumed view before its first recorded change. */
function initialSegments({ detector }: GossipWorld, since: Millis, joined: boolean): readonly MemberStateSegment[] {
  const nothing = joined || detector !== 'swim'
  if (nothing) return [{ from: 0, as: 'unknown' }]
  return since > 0
    ? [
        { from: 0, as: 'unknown' },
        { from: since, as: 'alive' },
      ]
    : [{ from: 0, as: 'alive' }]
}

function rowOf(
  { stats }: GossipWorld,
  node: number,
  member: number,
  start: readonly MemberStateSegment[],
): DetectionRow {
  const { history } = stats
  const segments = [...start]
  for (let i = Math.max(0, history.total - MEMBERSHIP_HISTORY_CAPACITY); i < history.total; i += 1) {
    const index = i % MEMBERSHIP_HISTORY_CAPACITY
    if (history.observer[index] !== node) continue
    const about = history.member[index] as number
    const state = history.state[index] as number
    const own = about === node && (state === ACTUAL_STATE_UP || state === ACTUAL_STATE_DOWN)
    if (about !== member && !(own && state === ACTUAL_STATE_DOWN)) continue
    const from = history.at[index] as number
    const as = seen[state] as TimelineState
    if (segments.at(-1)?.from === from) segments.pop()
    if (segments.at(-1)?.as !== as) segments.push({ from, as })
  }
  return { node, segments }
}
