import type { Millis } from '../../../base/units.ts'
import {
  ALIVE,
  DEAD,
  incarnationOf,
  isDeadOrLeft,
  LEFT,
  memberStates,
  SUSPECT,
  shouldAcceptUpdate,
  stateOf,
  UNKNOWN,
} from '../../../engines/gossip/member.ts'
import { informedRatio, type Swim, viewOf } from '../../../engines/gossip/swim.ts'
import { createLatencies, type Latencies, recordLatency } from '../../../kits/latencies.ts'
import { markFault } from './faults.ts'
import { createHistory, type MembershipHistory } from './history.ts'

const NEVER: Millis = -1

/** Failure detection measurements, based on ground truth that the nodes cannot see. */
export interface DetectionStats {
  /** The node whose membership list is displayed. */
  observer: number
  readonly stateCounts: Int32Array
  /** When history recording began for the current observers. */
  since: Millis
  /** The member shown in the detection timeline. */
  focus: number
  readonly history: MembershipHistory
  /** Members whose latest state has not reached every node. `listed` flags the same set by member id. */
  readonly unsettled: number[]
  readonly listed: Uint8Array
  /** Per member: when it went down, or NEVER while it is up. */
  readonly downAt: Float64Array
  /** Failed members that no node has detected yet. `unknown` lists those that at least one node has not detected. */
  readonly undetected: number[]
  readonly unknown: number[]
  /** Failures that ended in a restart before any node had detected them. */
  neverDetected: number
  /**
   * Per member: the incarnation number at its last false suspicion, plus 1. Prevents counting the same suspicion twice.
   */
  readonly lastFalseSuspicion: Int32Array
  readonly lastFalseDeath: Int32Array
  /** Time from each failure to its detection by each observer. */
  readonly detections: Latencies
  /** Maximum time from a failure to its first detection. */
  maxFirstDetection: Millis
  maxFullDetection: Millis
  /** The failures that every running node has learned of. */
  fullDetections: number
  /** When the observer last saw a suspect, dead or departed member alive again, or NaN. */
  revivedAt: Millis
  suspicions: number
  falseSuspicions: number
  falseDeaths: number
  /** When a running node was last declared dead, or NaN if none has been. */
  falseDeathAt: Millis
  /** That node, and its entry in `faults` at the time. */
  falseDeath: { readonly member: number; readonly faults: number }
  /** Per member, a bitmask of the faults that its messages have met since the observer last saw it recover. */
  readonly faults: Uint8Array
  /** By member: the receiver of its latest delayed message, which can be the member itself. */
  readonly slowReceivers: Int32Array
  changes: number
  /** Time of the last membership change, fault or reconfiguration. */
  lastActivityAt: Millis
  /** Number of updates that lowered an incarnation. Must stay 0. */
  incarnationRegressions: number
  invalidRevivals: number
  /** Accepted updates whose merge with the previous entry is not commutative or not idempotent. */
  inconsistentMerges: number
}

export const createDetectionStats = (capacity: number): DetectionStats => ({
  observer: 0,
  stateCounts: new Int32Array(memberStates.length),
  since: 0,
  focus: NEVER,
  history: createHistory(),
  unsettled: [],
  listed: new Uint8Array(capacity),
  downAt: new Float64Array(capacity).fill(NEVER),
  undetected: [],
  neverDetected: 0,
  unknown: [],
  lastFalseSuspicion: new Int32Array(capacity),
  lastFalseDeath: new Int32Array(capacity),
  detections: createLatencies(),
  maxFirstDetection: NEVER,
  maxFullDetection: NEVER,
  fullDetections: 0,
  revivedAt: NaN,
  suspicions: 0,
  falseSuspicions: 0,
  falseDeaths: 0,
  falseDeathAt: NaN,
  falseDeath: { member: 0, faults: 0 },
  faults: new Uint8Array(capacity),
  slowReceivers: new Int32Array(capacity),
  changes: 0,
  lastActivityAt: 0,
  incarnationRegressions: 0,
  invalidRevivals: 0,
  inconsistentMerges: 0,
})

/** Recounts the members in each state in the observer's view. */
export function recountMemberStates(stats: DetectionStats, swim: Swim): void {
  stats.stateCounts.fill(0)
  for (let member = 0; member < swim.nodes; member += 1) {
    const view = member === stats.observer ? 0 : viewOf(swim, stats.observer, member)
    if (view !== UNKNOWN) stats.stateCounts[stateOf(view)] = (stats.stateCounts[stateOf(view)] as number) + 1
  }
}

/** Moves one member between the observer's per-state counts. */
export function updateStateCounts(stats: DetectionStats, before: number, after: number): void {
  const { stateCounts } = stats
  if (before !== UNKNOWN) stateCounts[stateOf(before)] = (stateCounts[stateOf(before)] as number) - 1
  if (after !== UNKNOWN) stateCounts[stateOf(after)] = (stateCounts[stateOf(after)] as number) + 1
}

function remove(list: number[], entry: number): void {
  const at = list.indexOf(entry)
  if (at < 0) return
  list[at] = list.at(-1) as number
  list.pop()
}

/** Starts measuring detection time for a failed member. */
export function recordNodeDown(stats: DetectionStats, member: number, now: Millis): void {
  stats.downAt[member] = now
  markFault(stats.faults, 'down', member)
  stats.undetected.push(member)
  stats.unknown.push(member)
}

/** Stops measuring detection time for a member that has restarted. */
export function recordNodeUp(stats: DetectionStats, member: number): void {
  stats.downAt[member] = NEVER
  remove(stats.undetected, member)
  remove(stats.unknown, member)
}

/** Records a state change as a suspicion, a false positive or a correct detection. */
export function recordDetection(
  stats: DetectionStats,
  member: number,
  before: number,
  after: number,
  up: boolean,
  now: Millis,
): void {
  const state = stateOf(after)
  const life = incarnationOf(after) + 1
  const downAt = stats.downAt[member] as number
  if (state === SUSPECT && before !== after) {
    stats.suspicions += 1
    if (!up || (stats.lastFalseSuspicion[member] as number) >= life) return
    stats.lastFalseSuspicion[member] = life
    stats.falseSuspicions += 1
  } else if (state === DEAD && up && (stats.lastFalseDeath[member] as number) < life) {
    stats.lastFalseDeath[member] = life
    stats.falseDeaths += 1
    stats.falseDeathAt = now
    stats.falseDeath = { member, faults: stats.faults[member]! }
  } else if (state >= DEAD && downAt !== NEVER && (before === UNKNOWN || stateOf(before) < DEAD)) {
    recordLatency(stats.detections, now, now - downAt)
    recordFirstDetection(stats, member, now - downAt)
  }
}

function recordFirstDetection(stats: DetectionStats, member: number, elapsed: Millis): void {
  if (!stats.undetected.includes(member)) return
  remove(stats.undetected, member)
  stats.maxFirstDetection = Math.max(stats.maxFirstDetection, elapsed)
}

/** Updates the list of unconverged members, and records failures that every node has now detected. */
export function updateConvergence(stats: DetectionStats, swim: Swim, member: number, now: Millis): void {
  const all = informedRatio(swim, member) >= 1
  if (all && stats.listed[member] === 1) {
    stats.listed[member] = 0
    remove(stats.unsettled, member)
  } else if (!all && stats.listed[member] === 0) {
    stats.listed[member] = 1
    stats.unsettled.push(member)
  }
  const state = stateOf(swim.latest[member] as number)
  if (all && state >= DEAD) recordFullDetection(stats, member, now)
  // A graceful leave can reach every node before the member goes down, so no later state change detects it.
  if (all && state === LEFT) recordFirstDetection(stats, member, now - (stats.downAt[member] as number))
}

/** Records that every running node has marked a member dead or left. */
export function recordFullDetection(stats: DetectionStats, member: number, now: Millis): void {
  const downAt = stats.downAt[member] as number
  if (downAt === NEVER || !stats.unknown.includes(member)) return
  remove(stats.unknown, member)
  stats.fullDetections += 1
  stats.maxFullDetection = Math.max(stats.maxFullDetection, now - downAt)
}

/**
 * Counts invariant violations in a state change, except for discovery and reaping. Associativity is not checked
 * because memberlist's rules do not satisfy it (see `shouldAcceptUpdate`).
 */
export function auditMembershipChange(stats: DetectionStats, before: number, after: number): void {
  if (before === UNKNOWN || after === UNKNOWN) return
  if (incarnationOf(after) < incarnationOf(before)) stats.incarnationRegressions += 1
  const lives = stateOf(after) === ALIVE && incarnationOf(after) > incarnationOf(before)
  if (isDeadOrLeft(before) && !lives) stats.invalidRevivals += 1
  const commutative = before === after || (shouldAcceptUpdate(before, after) && !shouldAcceptUpdate(after, before))
  const idempotent = !shouldAcceptUpdate(after, after)
  if (!commutative || !idempotent) stats.inconsistentMerges += 1
}

/** Returns the fraction of all membership entries that are up to date. */
export function agreementRatio(stats: DetectionStats, swim: Swim): number {
  let missing = 0
  for (const member of stats.unsettled) missing += 1 - informedRatio(swim, member)
  return swim.members > 0 ? 1 - missing / Math.max(swim.members, stats.unsettled.length) : 1
}
