import { addRow, type Column, type Table, table } from '../../base/table.ts'
import type { Millis } from '../../base/units.ts'
import type { Random } from '../../sim/random.ts'
import { type Clocks, createClocks } from '../clocks.ts'
import { createNetwork, type Network, type NetworkConfig, sendDatagram } from '../network.ts'
import { createMessageTraceLog, type MessageTraceLog, traceDelivery, traceMessage } from '../tracing.ts'

/** The state of a crashed node. */
export const DOWN = 0
export const RUNNING = 1
/** The state of a node that has left gracefully. */
export const DEPARTED = 2

const columns = {
  /** `DOWN`, `RUNNING` or `DEPARTED`. */
  state: new Uint8Array(),
  /** Incremented when the node stops, so that timers set before a restart are ignored. */
  generation: new Int32Array(),
  /** 1 while the node is announcing its departure before shutting down. */
  leaving: new Uint8Array(),
  /** Extra latency for messages sent to this node, in milliseconds. */
  extraLatency: new Float64Array(),
}

/** The cluster state managed by `ReplicaKit`. */
export interface Replicas<Own = unknown> {
  /** One row for every node that has ever joined, indexed by node ID. */
  readonly nodes: Table<typeof columns & Own>
  /** The maximum number of nodes. */
  readonly capacity: number
  up: number
  readonly network: Network
  /** Per-node clocks. Empty in labs that do not model clocks. */
  readonly clocks: Clocks
  /** Recent messages, retained for views. */
  readonly messages: MessageTraceLog
  /** The most recently stopped node, or −1. */
  lastStopped: number
  slow: number
  /** Whether a partition or a cut link stops messages. */
  partitioned: boolean
  /** The number of messages sent by stopped nodes. An invariant checks that it stays 0. */
  sentWhileDown: number
}

/** Options for `createReplicas`. `extraColumns` holds lab-specific node fields. */
interface ReplicaOptions<Own> {
  readonly nodes: number
  readonly capacity?: number
  readonly sides?: number
  /** How many recent messages to retain for views. */
  readonly messages: number
  readonly clocks?: boolean
  readonly extraColumns: Own
}

/** Creates a fully connected cluster with all nodes running. */
export function createReplicas<const Own extends Readonly<Record<string, Column>>>(
  options: ReplicaOptions<Own>,
): Replicas<Own> {
  const { clocks = false, messages, nodes: up, extraColumns, capacity = up, sides } = options
  const nodes = table({ ...columns, ...extraColumns }, capacity) as Replicas<Own>['nodes']
  for (let node = 0; node < up; node += 1) nodes.state[addRow(nodes)] = RUNNING
  return {
    nodes,
    capacity,
    up,
    network: createNetwork(capacity, sides),
    clocks: createClocks(clocks ? capacity : 0),
    messages: createMessageTraceLog(messages),
    lastStopped: -1,
    slow: 0,
    partitioned: false,
    sentWhileDown: 0,
  }
}

export const isRunning = ({ nodes }: Replicas, node: number): boolean => nodes.state[node] === RUNNING

/** The part of the simulation context that `sendMessage` needs. */
interface SendContext<Event> {
  readonly now: Millis
  readonly params: NetworkConfig
  after(delay: Millis, event: Event): void
}

/** The message kind for messages that are not recorded for views. */
export const UNTRACED = -1

/**
 * Sends a message and returns the number of deliveries: 0 if lost, 2 if duplicated. Each delivery triggers `event`,
 * whose handler must check that the receiver is running. `kind` identifies the message in views. `transport` is
 * `sendDatagram`, or `sendReliable` for a connection.
 */
export function sendMessage<Event>(
  world: Replicas,
  ctx: SendContext<Event>,
  event: Event,
  from: number,
  to: number,
  kind: number,
  random: Random,
  transport: typeof sendDatagram = sendDatagram,
): number {
  const { messages, network, nodes } = world
  const extraLatency = nodes.extraLatency[to]!
  if (nodes.state[from] !== RUNNING) world.sentWhileDown += 1
  let copies: number = transport(network, ctx.params, from, to, random)
  if (kind !== UNTRACED) {
    traceMessage(messages, from, to, kind, ctx.now)
    copies = traceDelivery(messages, network, copies, extraLatency)
  }
  const late = kind === UNTRACED ? extraLatency : 0
  if (copies > 0) ctx.after(network.delays[0]! + late, event)
  if (copies > 1) ctx.after(network.delays[1]! + late, event)
  return copies
}

/** The number of random picks before falling back to a linear scan. */
const MAX_RANDOM_PICKS = 32

/**
 * Returns the requested node if it is eligible, or a random eligible node if the request is −1. Returns −1 on failure.
 */
export function pickNode(
  { nodes }: Replicas,
  requested: number,
  random: Random,
  isEligible: (node: number) => boolean,
): number {
  if (requested >= 0) return requested < nodes.used && isEligible(requested) ? requested : -1
  for (let attempt = 0; attempt < MAX_RANDOM_PICKS; attempt += 1) {
    const node = random.below(nodes.used)
    if (isEligible(node)) return node
  }
  for (let node = 0; node < nodes.used; node += 1) if (isEligible(node)) return node
  return -1
}
