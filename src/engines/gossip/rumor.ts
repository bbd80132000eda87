import { type Rng, randomIndexExcept } from '../rng.ts'

/** The node has not received the rumor. */
export const SUSCEPTIBLE = 0
/** The node has the rumor and is spreading it. */
export const INFECTIVE = 1
/** The node has the rumor but has stopped spreading it. */
export const REMOVED = 2

const NEVER = -1
const USELESS = 1
const USEFUL = 2

/** Rumor mongering variants (Demers et al., Epidemic Algorithms, 1987, section 1.4). */
export interface RumorConfig {
  /** With push, infective nodes send the rumor. With pull, all nodes request it. Push-pull does both. */
  readonly way: 'push' | 'pull' | 'pushPull'
  /** Peers contacted per cycle, sampled with replacement. At least 1. */
  readonly fanout: number
  /** Which transmissions count toward stopping: only duplicates (`feedback`) or all (`blind`). */
  readonly response: 'feedback' | 'blind'
  /** Stop rule: with probability 1/k (`coin`), after k counted transmissions (`counter`), or never (`kept`). */
  readonly interest: 'coin' | 'counter' | 'kept'
  readonly k: number
  /**
   * When duplicates are determined. With `cycleStart`, two sends to the same susceptible node in one cycle are both
   * useful (Table 1). With `instant`, only the first is, as the residue equation assumes.
   */
  readonly judged: 'cycleStart' | 'instant'
  /** With `consecutive`, a useful transmission resets the stop counter. */
  readonly counts: 'consecutive' | 'cumulative'
  /**
   * Whether the stop counter is updated per transmission, or once per cycle with a reset if any was useful (Table 3).
   */
  readonly moves: 'eachTime' | 'oncePerCycle'
}

/** Propagation state of one rumor. The arrays are indexed by node. */
export interface Rumor {
  readonly nodes: number
  /** SUSCEPTIBLE, INFECTIVE or REMOVED. */
  readonly state: Uint8Array
  /** Cycle or time of first receipt; −1 until then. */
  readonly receivedAt: Float64Array
  /** Transmissions counted toward the stop rule. */
  readonly count: Uint16Array
  /** USEFUL and USELESS flags accumulated during the cycle, in `oncePerCycle` mode. */
  readonly cycleOutcomes: Uint8Array
  /** Snapshot of `state` at the start of the current cycle. */
  readonly before: Uint8Array
  cycles: number
  /** Number of infective or removed nodes. */
  informed: number
  infective: number
  /** Number of pushes and pull responses. Pull requests are not counted. */
  transmissions: number
}

export const createRumor = (nodes: number): Rumor => ({
  nodes,
  state: new Uint8Array(nodes),
  receivedAt: new Float64Array(nodes).fill(NEVER),
  count: new Uint16Array(nodes),
  cycleOutcomes: new Uint8Array(nodes),
  before: new Uint8Array(nodes),
  cycles: 0,
  informed: 0,
  infective: 0,
  transmissions: 0,
})

export const isInfective = (rumor: Rumor, node: number): boolean => rumor.state[node] === INFECTIVE

/** In push mode only infective nodes contact peers. In the other modes every node does. */
export const shouldContactPeers = (rumor: Rumor, config: RumorConfig, node: number): boolean =>
  config.way !== 'push' || isInfective(rumor, node)

/**
 * Delivers the rumor at cycle or time `at`, and returns true on first receipt. Call `recordTransmission` for the
 * sender.
 */
export function receiveRumor(rumor: Rumor, node: number, at: number): boolean {
  if (rumor.state[node] !== SUSCEPTIBLE) return false
  rumor.state[node] = INFECTIVE
  rumor.receivedAt[node] = at
  rumor.informed += 1
  rumor.infective += 1
  return true
}

/** Counts a transmission and applies the stop rule, immediately or (in `oncePerCycle` mode) in `finishNodeCycle`. */
export function recordTransmission(rumor: Rumor, config: RumorConfig, node: number, useful: boolean, rng: Rng): void {
  rumor.transmissions += 1
  if (config.moves === 'oncePerCycle') {
    rumor.cycleOutcomes[node] = (rumor.cycleOutcomes[node] as number) | (useful ? USEFUL : USELESS)
    return
  }
  updateStopCounter(rumor, config, node, useful, rng)
}

/** Applies the stop rule once for all of the node's transmissions in this cycle. */
export function finishNodeCycle(rumor: Rumor, config: RumorConfig, node: number, rng: Rng): void {
  const outcomes = rumor.cycleOutcomes[node] as number
  if (outcomes === 0) return
  rumor.cycleOutcomes[node] = 0
  updateStopCounter(rumor, config, node, (outcomes & USEFUL) !== 0, rng)
}

/** Makes a crashed or new node susceptible. */
export function resetRumorState(rumor: Rumor, node: number): void {
  if (rumor.state[node] !== SUSCEPTIBLE) rumor.informed -= 1
  if (isInfective(rumor, node)) rumor.infective -= 1
  rumor.state[node] = SUSCEPTIBLE
  rumor.receivedAt[node] = NEVER
  rumor.count[node] = 0
  rumor.cycleOutcomes[node] = 0
}

/** Runs one synchronous cycle. Newly informed nodes start spreading in the next cycle. */
export function runRumorCycle(rumor: Rumor, config: RumorConfig, rng: Rng): void {
  const { before, nodes } = rumor
  rumor.cycles += 1
  before.set(rumor.state)
  for (let node = 0; node < nodes; node += 1) {
    if (config.way === 'push' && before[node] !== INFECTIVE) continue
    for (let call = 0; call < config.fanout; call += 1) {
      const partner = randomIndexExcept(nodes, node, rng)
      if (config.way !== 'pull') transmit(rumor, config, node, partner, rng)
      if (config.way !== 'push') transmit(rumor, config, partner, node, rng)
    }
  }
  if (config.moves === 'eachTime') return
  for (let node = 0; node < nodes; node += 1) finishNodeCycle(rumor, config, node, rng)
}

/** Sends the rumor if `from` was infective at the start of the cycle and, in `instant` mode, still is. */
function transmit(rumor: Rumor, config: RumorConfig, from: number, to: number, rng: Rng): void {
  if (rumor.before[from] !== INFECTIVE) return
  const atStart = config.judged === 'cycleStart'
  if (!atStart && !isInfective(rumor, from)) return
  const isNew = receiveRumor(rumor, to, rumor.cycles)
  recordTransmission(rumor, config, from, atStart ? rumor.before[to] === SUSCEPTIBLE : isNew, rng)
}

function updateStopCounter(rumor: Rumor, config: RumorConfig, node: number, useful: boolean, rng: Rng): void {
  if (config.interest === 'kept' || !isInfective(rumor, node)) return
  if (useful && config.response === 'feedback') {
    if (config.counts === 'consecutive') rumor.count[node] = 0
    return
  }
  const count = (rumor.count[node] as number) + 1
  rumor.count[node] = count
  const ends = config.interest === 'coin' ? rng.bernoulli(1 / config.k) : count >= config.k
  if (ends) stopSpreading(rumor, node)
}

/** Makes an infective node keep the rumor to itself. */
export function stopSpreading(rumor: Rumor, node: number): void {
  rumor.state[node] = REMOVED
  rumor.infective -= 1
}
