import type { Millis } from '../../../base/units.ts'
import type { MessageInterception } from '../../../contract/interception.ts'
import type { PartOccurrence } from '../../../contract/run-state.ts'
import type { HasDesignSlot } from '../../../design/driver.ts'
import { createRumor, type Rumor, type RumorConfig } from '../../../engines/gossip/rumor.ts'
import type { Swim } from '../../../engines/gossip/swim.ts'
import type { ArrowSources } from '../../../kits/arrow-sources.ts'
import { createReplicas, type Replicas } from '../../../kits/replicas/nodes.ts'
import { createTracking, type Tracking } from '../../../kits/tracking.ts'
import type { SimContext } from '../../../sim/model.ts'
import type { GossipParams } from '../params/index.ts'
import { createDetectionStats, type DetectionStats } from './detection-stats.ts'
import type { GossipEvent, RandomStreamName } from './events.ts'
import type { FaultCounts } from './faults.ts'
import { createHeartbeatState, type HeartbeatState } from './heartbeat-state.ts'
import { createPrediction, type EpidemicPrediction } from './prediction.ts'

/** Maximum number of nodes that can join during a run. */
export const MAX_JOINS = 24
/** Maximum initial cluster size for all-to-all heartbeats. */
export const MAX_HEARTBEAT_NODES = 128
/** Sentinel timestamp for something that has not happened. */
export const NEVER: Millis = -1

/** Number of recent messages retained for display. */
const MAX_RECENT = 4096

/** Display categories for messages, assigned when they are sent. */
export const FIRST_DELIVERY = 0
export const DUPLICATE_DELIVERY = 1
export const PULL_REQUEST = 2
export const LOST_MESSAGE = 3
/** A membership protocol message. */
export const MEMBERSHIP_MESSAGE = 4

/** The failure detection protocol. */
export type FailureDetectorKind = GossipParams['watch']

export type GossipContext = SimContext<GossipParams, GossipEvent, RandomStreamName>

/** Message statistics for one gossip round. */
export interface GossipRoundStats {
  /** Rounds since the rumor started. The first transmission is in round 1. */
  number: number
  at: Millis
  /** Number of nodes that contacted peers. */
  callers: number
  /** Rumor messages by outcome: first delivery (`news`), duplicate (`known`) or lost. */
  news: number
  known: number
  lost: number
  /** In a cluster that is drawn as a ring, those messages as sender, receiver and display category. */
  readonly deliveries: (readonly [from: number, to: number, kind: number])[]
  /** The informed nodes when the round ended. It is 0 until then. */
  informed: number
}

/** Cumulative counters for the run. */
export interface RumorTotals {
  /** Messages that carry the rumor. Pulls, feedback replies and anti-entropy messages are counted separately. */
  transmissions: number
  pulls: number
  replies: number
  comparisons: number
  news: number
  known: number
  lost: number
}

/** One rumor on its way through the cluster. */
export interface RumorSpread {
  rumor: Rumor
  /**
   * Identifies its messages. The rumors that are drawn count from 1, and the others from −1. It is 0 before the first.
   */
  number: number
  source: number
  began: Millis
  /** When the rumor had reached every running node; NEVER until then. */
  complete: Millis
  inFlight: number
  /** Its share of the run's totals. */
  ownTotals: RumorTotals
  /** Whether it is among the world's outcomes yet. */
  hasOutcome: boolean
}

/** How a rumor spread, until it had reached every running node or stopped short. */
export interface RumorOutcome {
  readonly age: Millis
  /** The running nodes that it had not reached. */
  readonly missed: number
  /** Whether any of its messages had been lost. */
  readonly hasLoss: boolean
  /** The share of the running nodes that it had reached at each of these ages. */
  readonly ages: readonly Millis[]
  readonly shares: readonly number[]
}

/** One member in a merge. Its entries are encoded as in the engine, and `UNKNOWN` where a side has none. */
export type MergedEntry = Readonly<Record<'member' | 'local' | 'remote' | 'merged', number>>

/** A merge of entries from `peer` into the table of `node`. The entries that changed come first. */
interface MergeRecord {
  readonly number: number
  readonly at: Millis
  readonly node: number
  readonly peer: number
  readonly entries: readonly MergedEntry[]
}

/** Complete simulation state of the lab. It is itself the current rumor, which the page draws. */
export interface GossipWorld extends HasDesignSlot, RumorSpread {
  /** Per member, when a design is active: its last decision and the reference suspicion timeout. */
  designed?: Record<number, { answer: number; timeout: number }>
  readonly replicas: Replicas
  readonly interceptions: MessageInterception[]
  readonly sources: Readonly<Record<'members' | 'rumor', ArrowSources>>
  config: RumorConfig
  /** The rumors that spread beside the current one, and how many have begun there. */
  concurrent: RumorSpread[]
  concurrentBegun: number
  /** The newest of them that has ended. Only a comparison's picture reads it. */
  endedConcurrent: RumorSpread | undefined
  /** The latest outcomes of all rumors, oldest first, and their number since the start. */
  readonly outcomes: RumorOutcome[]
  outcomeCount: number
  /** The median time of those that reached every node without losing a message, or NaN. */
  medianTime: Millis
  /**
   * A rumor is due at every node after this long for each doubling of the cluster. It grows only if the run begins
   * with both long rounds and a slow network, so that a comparison which lengthens one of them shows the delay as harm.
   */
  readonly timePerDoubling: Millis
  /** The round in which the rumor converged. */
  rounds: number
  /** Number of informed nodes that went down. `learnt` counts first deliveries. */
  forgotten: number
  learnt: number
  /** Messages sent for the current rumor. */
  messages: number
  round: GossipRoundStats
  /** The latest finished rounds in which the current rumor was still on its way. */
  pastRounds: GossipRoundStats[]
  readonly prediction: EpidemicPrediction
  /** The active failure detector. */
  readonly detector: FailureDetectorKind
  /** Defined only when the detector is SWIM. */
  readonly swim: Swim | undefined
  /** Defined only for the heartbeat and phi accrual detectors. */
  readonly heartbeats: HeartbeatState | undefined
  readonly stats: DetectionStats
  latestMerge: MergeRecord | undefined
  /** When the next automatic rumor is due, and the interval that it was scheduled with. */
  nextRumor: { readonly at: Millis; readonly interval: Millis } | undefined
  readonly totals: RumorTotals
  /** The messages of the current rumor and of the previous one that did not arrive. */
  lostBy: FaultCounts
  previousLostBy: FaultCounts
  /** Whether the previous rumor was replaced while it was still spreading to uninformed nodes. */
  isOvertaking: boolean
  /** The running nodes that the previous rumor never reached, and the number of earlier rumors that missed any. */
  lastMissed: number
  incompleteRumors: number
  /** The running nodes that a rumor never reached, summed over all that have ended. */
  missedNodes: number
  /** The sum, over `missedNodes`, of the time at which the rumor began. */
  missedSince: Millis
  /** The rumor messages of the latest second that had any, and the most of any second. */
  readonly messageRate: { second: number; count: number; peak: number }
  /** The part of `missedNodes` whose rumor was still spreading. */
  overtakenNodes: number
  /** The part of `missedNodes` whose rumor only its source knew. */
  unspreadNodes: number
  /** The total time that nodes waited for a rumor, until it reached them. */
  waited: Millis
  /** When the last infective node stopped spreading the current rumor and the previous one, if that has happened. */
  lastStop: PartOccurrence | undefined
  previousStop: PartOccurrence | undefined
  /** In a cluster that is drawn as a ring, the node from which each one received the current rumor. */
  informedBy: Record<number, number>
  /** The rumor that the user sent, identified by the latest node in its chain. */
  readonly tracked: Tracking
  /** Generation counters, incremented to invalidate pending timers. */
  roundGeneration: number
  compareGeneration: number
  rumorGeneration: number
}

export const createRoundStats = (number: number, at: Millis): GossipRoundStats => ({
  number,
  at,
  callers: 0,
  news: 0,
  known: 0,
  lost: 0,
  deliveries: [],
  informed: 0,
})

export const createTotals = (): RumorTotals => ({
  transmissions: 0,
  pulls: 0,
  replies: 0,
  comparisons: 0,
  news: 0,
  known: 0,
  lost: 0,
})

/** Maps parameters to the rumor engine's configuration. The stop rule is applied per message. */
export const toRumorConfig = ({ forwards, way, fanout, response, interest, k, counts }: GossipParams): RumorConfig => ({
  way,
  fanout,
  response,
  // Direct mail has no stop rule, and so no feedback.
  interest: forwards ? interest : 'kept',
  k,
  judged: 'instant',
  counts,
  moves: 'eachTime',
})

/** Creates the initial simulation state. */
export function createWorld(params: GossipParams, now: Millis, swim: Swim | undefined): GossipWorld {
  const capacity = params.nodes + MAX_JOINS
  const detector = getActiveDetector(params)
  return {
    replicas: createReplicas({ nodes: params.nodes, capacity, messages: MAX_RECENT, extraColumns: {} }),
    interceptions: [],
    sources: { members: {}, rumor: {} },
    rumor: createRumor(capacity),
    config: toRumorConfig(params),
    concurrent: [],
    concurrentBegun: 0,
    endedConcurrent: undefined,
    outcomes: [],
    outcomeCount: 0,
    medianTime: NaN,
    timePerDoubling: Math.max(1000, Math.min(2 * params.roundPeriod, 5 * params.latency)),
    hasOutcome: false,
    number: 0,
    source: 0,
    began: NEVER,
    complete: NEVER,
    rounds: 0,
    forgotten: 0,
    learnt: 0,
    messages: 0,
    inFlight: 0,
    round: createRoundStats(0, now),
    pastRounds: [],
    prediction: createPrediction(),
    detector,
    swim,
    heartbeats: detector === 'heartbeat' || detector === 'phi' ? createHeartbeatState(capacity) : undefined,
    stats: createDetectionStats(capacity),
    latestMerge: undefined,
    nextRumor: undefined,
    totals: createTotals(),
    ownTotals: createTotals(),
    lostBy: {},
    previousLostBy: {},
    isOvertaking: false,
    lastMissed: 0,
    lastStop: undefined,
    previousStop: undefined,
    incompleteRumors: 0,
    missedNodes: 0,
    missedSince: 0,
    messageRate: { second: 0, count: 0, peak: 0 },
    overtakenNodes: 0,
    unspreadNodes: 0,
    waited: 0,
    informedBy: {},
    tracked: createTracking(),
    roundGeneration: 0,
    compareGeneration: 0,
    rumorGeneration: 0,
  }
}

/** Returns the effective detector. Heartbeats need O(n²) state, so they are disabled in large clusters. */
export const getActiveDetector = ({ nodes, watch }: GossipParams): FailureDetectorKind =>
  watch !== 'swim' && nodes > MAX_HEARTBEAT_NODES ? 'off' : watch
