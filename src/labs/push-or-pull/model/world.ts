import type { Millis } from '../../../base/units.ts'
import { createDesiredState } from '../../../engines/reconciliation/desired.ts'
import { createFleet } from '../../../engines/reconciliation/fleet.ts'
import { WATCHING } from '../../../engines/reconciliation/watch.ts'
import type { ArrowSources } from '../../../kits/arrow-sources.ts'
import { createNetwork } from '../../../kits/network.ts'
import { createTracking } from '../../../kits/tracking.ts'
import type { SimContext } from '../../../sim/model.ts'
import type { FleetParams } from '../params.ts'
import { createMessageLog } from './message-log.ts'

/** The delivery strategies in display order. `world.fleets` uses the same order. */
export const strategies = ['push', 'ack', 'pull', 'watch'] as const
export const PUSH = 0
export const ACK = 1
export const PULL = 2
export const WATCH = 3

/** What can set an agent back. `down` is the controller. */
export type Setback = 'loss' | 'partition' | 'down' | 'workerFailure' | 'restart'

/** The payload of a push command, with both the delta and the resulting worker count. */
interface Change {
  readonly agent: number
  readonly delta: number
  readonly desiredWorkers: number
  readonly revision: number
}

export type FleetEvent =
  /**
   * Changes the desired worker count. Random changes carry a timer version (`generation`) so that they can be
   * cancelled.
   */
  | { readonly type: 'change'; readonly delta: number; readonly generation?: number }
  | ({ readonly type: 'command'; readonly strategy: typeof PUSH | typeof ACK } & Change)
  | ({ readonly type: 'retryTimer' } & Change)
  | { readonly type: 'acknowledged'; readonly agent: number; readonly revision: number }
  /** An agent's poll timer fires. */
  | { readonly type: 'poll'; readonly agent: number; readonly generation: number }
  | { readonly type: 'pollRequest'; readonly agent: number }
  | {
      readonly type: 'pollResponse'
      readonly agent: number
      readonly revision: number
      readonly desiredWorkers: number
    }
  /** An agent sends a watch request, or the controller receives it. `streamId` identifies the connection. */
  | { readonly type: 'reconnect' | 'watchRequest'; readonly agent: number; readonly streamId: number }
  | {
      readonly type: 'watchEvent'
      readonly agent: number
      readonly streamId: number
      readonly desiredWorkers: number
      readonly revision: number
    }
  /** The retransmission timer of an agent's stream fires. */
  | { readonly type: 'retransmit'; readonly agent: number; readonly streamId: number }
  | { readonly type: 'resync'; readonly agent: number; readonly generation: number }
  | { readonly type: 'workerFailure'; readonly generation: number }
  | { readonly type: 'agentRestart' | 'sendOne' }
  | { readonly type: 'controllerCrash' | 'partition'; readonly duration: Millis }
  | { readonly type: 'controllerRestart' | 'heal'; readonly generation: number }

export const streams = ['push', 'ack', 'pull', 'watch', 'mishaps', 'changes'] as const
export type FleetContext = SimContext<FleetParams, FleetEvent, (typeof streams)[number]>

/** The initial number of workers per agent. */
const INITIAL_WORKERS = 3
export const MAX_WORKERS = 9

export function createWorld({ agents }: FleetParams) {
  return {
    desired: createDesiredState(INITIAL_WORKERS),
    changedAt: 0,
    /** When the messages of the latest change arrive, unless they are lost. */
    changeArrivesAt: 0,
    /** The change that the user sent, identified by its revision. */
    tracked: createTracking(),
    fleets: strategies.map(() => createFleet(agents, INITIAL_WORKERS)),
    /** Per strategy and agent, the latest setback since the agent last caught up. Only explanations read it. */
    setbacks: strategies.map(() => new Array<Setback | undefined>(agents).fill(undefined)),
    messageLogs: strategies.map(createMessageLog),
    /** Agents are nodes 0 to n − 1, and the controller is node n. */
    network: createNetwork(agents + 1),
    controllerDown: false,
    partitioned: false,
    /** Per agent, a bitmask of unacknowledged revisions. Cleared when the controller crashes. */
    unacked: new Int32Array(agents),
    /** Each agent's watch state. `cachedWorkers` is −1 while its cache is empty. */
    stream: new Uint8Array(agents).fill(WATCHING),
    streamId: new Int32Array(agents),
    cachedWorkers: new Int32Array(agents).fill(INITIAL_WORKERS),
    cachedRevision: new Int32Array(agents),
    /** The arrival time of the latest message on each agent's watch stream. */
    lastDeliveryAt: new Float64Array(agents),
    /** How often in a row each stream has lost its oldest event. Later events wait behind that one. */
    lossesInRow: new Int32Array(agents),
    sources: {} as ArrowSources,
    /** Each agent's latest reconnect or retransmission timer, and its next resync. Only the diagram reads them. */
    retryFrom: new Float64Array(agents),
    retryAt: new Float64Array(agents),
    resyncAt: new Float64Array(agents),
    /** When the last scheduled retransmission is due. */
    retransmitsUntil: 0,
    /** How often a watching agent has reconciled on its timer. */
    resyncs: 0,
    workerFailures: 0,
    /** The number of watch events that delivered an older revision than the agent had. */
    revisionRegressions: 0,
    /** Requests to the controller per strategy: in total, in the current second, and in the busiest second. */
    requests: new Float64Array(strategies.length),
    requestsThisSecond: new Float64Array(strategies.length),
    peak: new Float64Array(strategies.length),
    second: 0,
    /** Incrementing a generation cancels the pending timers of that kind. */
    generations: { poll: 0, resync: 0, deaths: 0, changes: 0, controllerDown: 0, partitioned: 0 },
    /** The time of the latest fault or change. */
    disturbedAt: 0,
  }
}

export type FleetWorld = ReturnType<typeof createWorld>
