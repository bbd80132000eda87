import { push } from '../../../base/circular-log.ts'
import type { Millis } from '../../../base/units.ts'
import type { HpaReason } from '../../../engines/autoscaling/hpa/hpa.ts'
import type { ProposalReason } from '../../../engines/autoscaling/reading.ts'
import type { ScalingOutcome } from '../../../engines/autoscaling/scaler.ts'
import { createReadingLog } from '../../../kits/control/readings.ts'
import type { MetricKind } from './metric-units.ts'

/** Number of evaluations retained in the log. */
export const DECISION_LOG_CAPACITY = 128
/** Number of scaling actions retained for the hourly counts. */
const ACTIONS = 1024

/** Outcomes in the order of their numeric codes in the log. */
export const outcomes: readonly ScalingOutcome[] = ['applied', 'held', 'skipped', 'ignored', 'bounded', 'corrected']

/** Reason for a decision by either a scaling rule or the HPA. */
export type DecisionReason = ProposalReason | HpaReason

/** Log entry for one evaluation. */
export interface DecisionRecord {
  readonly event: number
  readonly at: Millis
  readonly cpu: number
  readonly memory: number
  readonly rps: number
  readonly current: number
  readonly wanted: number
  readonly desired: number
  readonly outcome: ScalingOutcome
  readonly why: DecisionReason
  /** The kind of metric that was compared with the threshold. */
  readonly measure: MetricKind
  readonly measured: number
  readonly bound: number
  /** Remaining cooldown. */
  readonly left: Millis
}

/** The end of the policy flowchart at which an evaluation arrives. */
export function policyOutcome(record: DecisionRecord): 'adds' | 'removes' | 'keeps' | 'waits' {
  const { current, desired, outcome, wanted } = record
  if (desired !== current) return desired > current ? 'adds' : 'removes'
  return outcome === 'held' && wanted === current ? 'keeps' : 'waits'
}

const columns = {
  event: new Float64Array(),
  cpu: new Float64Array(),
  memory: new Float64Array(),
  rps: new Float64Array(),
  current: new Float64Array(),
  wanted: new Float64Array(),
  desired: new Float64Array(),
  measured: new Float64Array(),
  bound: new Float64Array(),
  left: new Float64Array(),
  outcome: new Uint8Array(),
}

export const createDecisionLog = () => ({
  ...createReadingLog(columns, DECISION_LOG_CAPACITY),
  why: Array<DecisionReason>(DECISION_LOG_CAPACITY).fill('noMetric'),
  measure: Array<MetricKind>(DECISION_LOG_CAPACITY).fill('nothing'),
  /** Time of each action. The next column flags those that reversed direction. */
  actedAt: new Float64Array(ACTIONS),
  reversed: new Uint8Array(ACTIONS),
  actions: 0,
  lastUp: -1,
})

/** Ring buffers of recent evaluations and scaling actions. */
export type DecisionLog = ReturnType<typeof createDecisionLog>

/** Logs an evaluation and its scaling action, if any. */
export function logDecision(log: DecisionLog, record: DecisionRecord): void {
  const slot = push(log)
  log.event[slot] = record.event
  log.time[slot] = record.at
  log.cpu[slot] = record.cpu
  log.memory[slot] = record.memory
  log.rps[slot] = record.rps
  log.current[slot] = record.current
  log.wanted[slot] = record.wanted
  log.desired[slot] = record.desired
  log.outcome[slot] = outcomes.indexOf(record.outcome)
  log.why[slot] = record.why
  log.measure[slot] = record.measure
  log.measured[slot] = record.measured
  log.bound[slot] = record.bound
  log.left[slot] = record.left
  if (record.outcome !== 'applied') return
  const up = record.desired > record.current ? 1 : 0
  const action = log.actions % ACTIONS
  log.actedAt[action] = record.at
  log.reversed[action] = log.lastUp >= 0 && log.lastUp !== up ? 1 : 0
  log.actions += 1
  log.lastUp = up
}

/** Counts scaling actions and direction reversals at or after `since`. */
export function actionsSince(
  log: DecisionLog,
  since: Millis,
): { readonly actions: number; readonly reversals: number } {
  let actions = 0
  let reversals = 0
  const oldest = Math.max(0, log.actions - ACTIONS)
  for (let index = log.actions - 1; index >= oldest; index -= 1) {
    const slot = index % ACTIONS
    if ((log.actedAt[slot] as number) < since) break
    actions += 1
    reversals += log.reversed[slot] as number
  }
  return { actions, reversals }
}

/** Lists the times of the actions at or after `since` that reversed the previous one, oldest first. */
export function listReversals({ actedAt, actions, reversed }: DecisionLog, since: Millis): readonly Millis[] {
  const times: Millis[] = []
  for (let index = actions - 1; index >= Math.max(0, actions - ACTIONS); index -= 1) {
    const time = actedAt[index % ACTIONS] ?? -Infinity
    if (time < since) break
    if (reversed[index % ACTIONS]) times.unshift(time)
  }
  return times
}

/** Lists the scale-ups at or after `since` that are still in the log, oldest first. */
export const listScaleUps = (log: DecisionLog, since: Millis): readonly DecisionRecord[] =>
  Array.from({ length: Math.min(log.total, DECISION_LOG_CAPACITY) }, (_, age) => decisionAt(log, log.total - 1 - age))
    .filter(({ at, current, desired }) => at >= since && desired > current)
    .reverse()

/**
 * Whether the last two actions had the same direction, and neither the gap between them nor the time since exceeds
 * `interval`.
 */
export function isRepeating({ actedAt, actions, reversed }: DecisionLog, now: Millis, interval: Millis): boolean {
  if (actions < 2) return false
  const last = (actions - 1) % ACTIONS
  const previous = (actions - 2) % ACTIONS
  return reversed[last] === 0 && actedAt[last]! - actedAt[previous]! <= interval && now - actedAt[last]! <= interval
}

/** The last evaluation; undefined before the first. */
export function lastDecision(log: DecisionLog): DecisionRecord | undefined {
  return log.total === 0 ? undefined : decisionAt(log, log.total - 1)
}

/** Returns the evaluation with this zero-based index, which must still be in the log. */
export function decisionAt(log: DecisionLog, index: number): DecisionRecord {
  const slot = index % DECISION_LOG_CAPACITY
  return {
    event: log.event[slot] as number,
    at: log.time[slot] as number,
    cpu: log.cpu[slot] as number,
    memory: log.memory[slot] as number,
    rps: log.rps[slot] as number,
    current: log.current[slot] as number,
    wanted: log.wanted[slot] as number,
    desired: log.desired[slot] as number,
    outcome: outcomes[log.outcome[slot] as number] ?? 'held',
    why: log.why[slot] as DecisionReason,
    measure: log.measure[slot] as MetricKind,
    measured: log.measured[slot] as number,
    bound: log.bound[slot] as number,
    left: log.left[slot] as number,
  }
}
