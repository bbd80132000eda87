import type { Millis } from '../base/units.ts'
import type { Random } from '../sim/random.ts'

/** Latency and reliability of the links between nodes. */
export interface NetworkConfig {
  readonly latencyDistribution: 'constant' | 'exponential' | 'lognormal'
  /** Mean one-way latency. */
  readonly latency: Millis
  /** Coefficient of variation of the log-normal distribution. Must be positive. */
  readonly latencyVariation: number
  /** Maximum extra delay, uniformly distributed. It can reorder messages even with constant latency. */
  readonly jitter: Millis
  /** Probability that a message is dropped. Losses are independent. */
  readonly loss: number
  /** Probability that a message is delivered twice, with independent delays. */
  readonly duplication: number
}

/** The network's partitions, cut links and message counters. */
export interface Network {
  readonly nodes: number
  readonly sides: number
  /** Each node's zero-based side of a partition. */
  readonly side: Uint8Array
  /** 1 if traffic between two sides is blocked, indexed by `from · sides + to`. */
  readonly blocked: Uint8Array
  /** Directed links that are cut, encoded as `from · nodes + to`. */
  readonly links: number[]
  /** Each node's mean processing delay for incoming messages, exponentially distributed. 0 means none. */
  readonly slowness: Float64Array
  /** Delays of the most recently sent message and its duplicate. */
  readonly delays: Float64Array
  /** Counts of messages sent, randomly lost, blocked by a partition, and duplicated. */
  sent: number
  lost: number
  partitioned: number
  duplicated: number
}

/** Creates a fully connected network with every node on side 0. */
export const createNetwork = (nodes: number, sides = 2): Network => ({
  nodes,
  sides,
  side: new Uint8Array(nodes),
  blocked: new Uint8Array(sides * sides),
  links: [],
  slowness: new Float64Array(nodes),
  delays: new Float64Array(2),
  sent: 0,
  lost: 0,
  partitioned: 0,
  duplicated: 0,
})

/** Blocks or unblocks traffic from one side to another, in that direction only. */
export function blockDirection(network: Network, from: number, to: number, isBlocked = true): void {
  network.blocked[from * network.sides + to] = isBlocked ? 1 : 0
}

/** Blocks all traffic between different sides. Nodes on the same side stay connected. */
export function partitionNetwork(network: Network): void {
  const { sides } = network
  for (let from = 0; from < sides; from += 1)
    for (let to = 0; to < sides; to += 1) blockDirection(network, from, to, from !== to)
}

/** Restores full connectivity. Nodes keep their side assignments. */
export function healNetwork(network: Network): void {
  network.blocked.fill(0)
  network.links.length = 0
}

/**
 * Cuts the link between two nodes, or restores it if either direction is cut. `oneWay` cuts only the traffic sent by
 * `from`.
 */
export function toggleLink(network: Network, from: number, to: number, oneWay: boolean): void {
  const { links, nodes } = network
  const directions = [from * nodes + to, to * nodes + from]
  const whole = links.filter((link) => !directions.includes(link))
  const cut = whole.length === links.length ? directions.slice(0, oneWay ? 1 : 2) : []
  links.splice(0, links.length, ...whole, ...cut)
}

/** Whether partitions and cut links allow `from` to reach `to`. Ignores random loss. */
export const canReach = (network: Network, from: number, to: number): boolean =>
  network.blocked[(network.side[from] as number) * network.sides + (network.side[to] as number)] === 0 &&
  (network.links.length === 0 || !network.links.includes(from * network.nodes + to))

/** Whether two nodes can hold a TCP connection, which needs both directions for acknowledgements. */
export const canConnect = (network: Network, from: number, to: number): boolean =>
  canReach(network, from, to) && canReach(network, to, from)

/**
 * Sends a message over a connection that retransmits random losses. Returns 1 if it arrives, after
 * `network.delays[0]`, or 0 if the nodes cannot connect.
 */
export function sendReliable(
  network: Network,
  config: NetworkConfig,
  from: number,
  to: number,
  random: Random,
): number {
  network.sent += 1
  network.delays[0] = drawNetworkDelay(network, config, to, random)
  if (canConnect(network, from, to)) return 1
  network.partitioned += 1
  return 0
}

/**
 * Sends an unreliable message. Returns the number of copies that arrive (0 to 2) and stores their delays in
 * `network.delays`. A dropped message uses as many random numbers as a delivered one, so changing the loss rate or
 * healing a partition does not shift later draws. A duplicate draws an extra delay.
 */
export function sendDatagram(
  network: Network,
  config: NetworkConfig,
  from: number,
  to: number,
  random: Random,
): number {
  network.sent += 1
  const lost = random.uniform() < config.loss
  const twice = random.uniform() < config.duplication
  network.delays[0] = drawNetworkDelay(network, config, to, random)
  if (!canReach(network, from, to)) {
    network.partitioned += 1
    return 0
  }
  if (lost) {
    network.lost += 1
    return 0
  }
  if (!twice) return 1
  network.duplicated += 1
  network.delays[1] = drawNetworkDelay(network, config, to, random)
  return 2
}

/**
 * Draws a message's latency plus the receiver's processing delay. Constant latency without jitter needs no random
 * number.
 */
export function drawNetworkDelay(network: Network, config: NetworkConfig, to: number, random: Random): Millis {
  const slowness = network.slowness[to] as number
  let drawn = config.latency
  if (config.latencyDistribution === 'exponential') drawn = random.exponential(config.latency)
  else if (config.latencyDistribution === 'lognormal') drawn = random.lognormal(config.latency, config.latencyVariation)
  if (config.jitter > 0) drawn += config.jitter * random.uniform()
  return slowness > 0 ? drawn + random.exponential(slowness) : drawn
}

/** Whether a node's side of the partition contains at most half of the nodes. */
export const isInMinority = ({ side }: Network, node: number): boolean =>
  side.reduce((sum, other) => sum + Number(other === side[node]), 0) <= side.length / 2
