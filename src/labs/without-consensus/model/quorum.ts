import type { Millis } from '../../../base/units.ts'
import { type PreferenceEntry, preferenceList } from '../../../engines/crdt/quorum.ts'
import type { Handlers } from '../../../kits/events.ts'
import { canConnect, drawNetworkDelay, type NetworkConfig } from '../../../kits/network.ts'
import { isRunning, type Replicas } from '../../../kits/replicas/nodes.ts'
import type { SimContext } from '../../../sim/model.ts'

/** The replication factor N. Nodes 0, 1 and 2 are the primary replicas. */
export const PRIMARY_COUNT = 3
/** How often fallback nodes attempt hinted handoff, as in Dynamo. */
const HANDOFF_INTERVAL: Millis = 500

/** Number of histogram buckets for the time from the latest write to a read. Each spans `AGE_BUCKET_WIDTH` ms. */
export const AGE_BUCKET_COUNT = 8
export const AGE_BUCKET_WIDTH = 50

/** A value replicated with a strict or sloppy quorum, and its read and write statistics. */
export interface QuorumRegister {
  /** The latest version that a node stores for each primary, or 0. Indexed by `node · PRIMARY_COUNT + primary`. */
  readonly versions: Int32Array
  /** The latest version that reached its write quorum. */
  written: number
  writtenAt: Millis
  /** Read counts, bucketed by the time since the latest write. */
  readonly byAge: Readonly<Record<'fresh' | 'stale', Int32Array>>
  fresh: number
  stale: number
  /** Reads and writes rejected for lack of a quorum. */
  rejected: number
  /** The number of completed reads. `readTime` is their total latency. */
  reads: number
  readTime: Millis
  writes: number
  writeTime: Millis
}

/** 0 for a strict quorum, or 1 for a sloppy quorum with fallback nodes. */
type QuorumKind = 0 | 1

/** A request to one replica, with the arrival times of the request and its response. */
interface ReplicaRequest extends PreferenceEntry {
  readonly arrivesAt: Millis
  readonly respondsAt: Millis
}

export type QuorumEvent =
  | {
      readonly type: 'replicaWrite'
      readonly kind: QuorumKind
      readonly node: number
      readonly primary: number
      readonly version: number
    }
  | { readonly type: 'written'; readonly kind: QuorumKind; readonly version: number; readonly latency: Millis }
  /** A read reaches its next replica. `newest` is the highest version so far, and `due` is when the read completes. */
  | {
      readonly type: 'replicaRead'
      readonly kind: QuorumKind
      readonly requests: readonly ReplicaRequest[]
      readonly newest: number
      readonly needed: number
      readonly age: Millis
      readonly from: Millis
      readonly due: Millis
    }
  | {
      readonly type: 'read'
      readonly kind: QuorumKind
      readonly from: Millis
      readonly newest: number
      readonly needed: number
      readonly age: Millis
      readonly latency: Millis
    }
  | { readonly type: 'hintedHandoff' }

interface QuorumConfig extends NetworkConfig {
  /** The write quorum W. `readAnswers` is the read quorum R. */
  readonly writeAnswers: number
  readonly readAnswers: number
  /** The mean time for a write to reach a replica. */
  readonly writeTime: Millis
}

interface HasRegisters {
  readonly replicas: Replicas
  /** The strict quorum's register, followed by the sloppy quorum's. */
  readonly registers: readonly QuorumRegister[]
}

type QuorumContext = SimContext<QuorumConfig, QuorumEvent, 'travel'>

/** How a read or a write ended. */
export type QuorumOutcome = 'fresh' | 'stale' | 'written' | 'refused'

/** Creates empty registers for the strict and the sloppy quorum. */
export const createRegisters = (nodes: number): readonly QuorumRegister[] =>
  [0, 1].map(() => ({
    versions: new Int32Array(nodes * PRIMARY_COUNT),
    writtenAt: 0,
    byAge: { fresh: new Int32Array(AGE_BUCKET_COUNT), stale: new Int32Array(AGE_BUCKET_COUNT) },
    written: 0,
    fresh: 0,
    stale: 0,
    rejected: 0,
    reads: 0,
    readTime: 0,
    writes: 0,
    writeTime: 0,
  }))

/** The latest version on a node, including hinted writes, or NaN if it has none. */
export const latestVersionAt = ({ versions }: QuorumRegister, node: number): number =>
  Math.max(...versions.subarray(node * PRIMARY_COUNT, (node + 1) * PRIMARY_COUNT)) || NaN

/** Whether both nodes are running and connected. A running node can reach itself. */
export const canReach = (replicas: Replicas, from: number, to: number): boolean =>
  isRunning(replicas, from) && isRunning(replicas, to) && canConnect(replicas.network, from, to)

/**
 * Quorum reads and writes of one value (Gifford 1979). Every operation runs under both a strict and a sloppy quorum
 * with the same delays. All state lives in `world.registers`.
 */
export class QuorumKit<World extends HasRegisters, M extends QuorumContext> {
  readonly #onComplete: (world: World, outcome: QuorumOutcome, sloppy: boolean, ctx: M, readFrom?: Millis) => void
  readonly handlers: Handlers<World, QuorumEvent, M>

  constructor(onComplete: (world: World, outcome: QuorumOutcome, sloppy: boolean, ctx: M, readFrom?: Millis) => void) {
    this.#onComplete = onComplete
    this.handlers = {
      replicaRead({ registers }, event, ctx) {
        const { age, requests, due, from, kind, needed } = event
        const [{ primary, node }, ...rest] = requests as readonly [ReplicaRequest, ...ReplicaRequest[]]
        const newest = Math.max(event.newest, registers[kind]!.versions[node * PRIMARY_COUNT + primary]!)
        const [next] = rest
        if (next) ctx.at(next.arrivesAt, { ...event, requests: rest, newest })
        else ctx.at(due, { type: 'read', kind, newest, needed, age, from, latency: due - from })
      },
      read(world, { age, from, kind, needed, newest, latency }, ctx) {
        const register = world.registers[kind]!
        const outcome = newest >= needed ? 'fresh' : 'stale'
        register.reads += 1
        register.readTime += latency
        register[outcome] += 1
        if (needed > 0 && age < AGE_BUCKET_COUNT * AGE_BUCKET_WIDTH)
          register.byAge[outcome][Math.floor(age / AGE_BUCKET_WIDTH)]! += 1
        onComplete(world, outcome, kind === 1, ctx, from)
      },
      replicaWrite({ registers, replicas }, { primary, kind, node, version }) {
        const { versions } = registers[kind]!
        const at = node * PRIMARY_COUNT + primary
        if (isRunning(replicas, node)) versions[at] = Math.max(versions[at]!, version)
      },
      written(world, { kind, latency, version }, ctx) {
        const register = world.registers[kind]!
        if (version > register.written) register.writtenAt = ctx.now
        register.written = Math.max(register.written, version)
        register.writes += 1
        register.writeTime += latency
        onComplete(world, 'written', kind === 1, ctx)
      },
      hintedHandoff: handOffHints,
    }
  }

  /** Starts a write of `version` coordinated by `node`, or a read if `version` is undefined. Higher versions win. */
  request(world: World, node: number, version: number | undefined, ctx: M): void {
    const { now, params, random } = ctx
    const { network, nodes } = world.replicas
    const writes = version !== undefined
    const timings = Array.from({ length: PRIMARY_COUNT }, () => {
      const arrivesAt =
        now +
        (writes ? random.travel.exponential(params.writeTime) : drawNetworkDelay(network, params, node, random.travel))
      return { arrivesAt, respondsAt: arrivesAt + drawNetworkDelay(network, params, node, random.travel) }
    })
    const needed = writes ? params.writeAnswers : params.readAnswers
    for (const kind of [0, 1] as const) {
      const register = world.registers[kind]!
      const reachable = preferenceList(
        PRIMARY_COUNT,
        nodes.used,
        (other) => canReach(world.replicas, node, other),
        kind === 1,
      )
      if (reachable.length < needed) {
        register.rejected += 1
        this.#onComplete(world, 'refused', kind === 1, ctx, writes ? undefined : now)
        continue
      }
      const requests = reachable
        .map(({ node: holder, primary }) => ({ node: holder, primary, ...timings[primary]! }))
        .sort((a, b) => a.respondsAt - b.respondsAt)
      const due = requests[needed - 1]!.respondsAt
      if (writes) {
        for (const { primary, node: at, arrivesAt } of requests)
          ctx.at(arrivesAt, { type: 'replicaWrite', kind, node: at, primary, version })
        ctx.at(due, { type: 'written', kind, version, latency: due - now })
      } else {
        const first = requests.slice(0, needed).sort((a, b) => a.arrivesAt - b.arrivesAt)
        ctx.at(first[0]!.arrivesAt, {
          type: 'replicaRead',
          kind,
          requests: first,
          newest: 0,
          needed: register.written,
          age: now - register.writtenAt,
          from: now,
          due,
        })
      }
    }
  }
}

/** Sends hinted writes from fallback nodes to any primaries that are reachable again. */
function handOffHints({ registers, replicas }: HasRegisters, event: QuorumEvent, ctx: QuorumContext): void {
  ctx.after(HANDOFF_INTERVAL, event)
  const { versions } = registers[1]!
  for (let node = PRIMARY_COUNT; node < replicas.nodes.used; node += 1) {
    for (let primary = 0; primary < PRIMARY_COUNT; primary += 1) {
      const version = versions[node * PRIMARY_COUNT + primary]!
      if (version === 0 || !canReach(replicas, node, primary)) continue
      versions[node * PRIMARY_COUNT + primary] = 0
      const arrivesAt = drawNetworkDelay(replicas.network, ctx.params, primary, ctx.random.travel)
      ctx.after(arrivesAt, { type: 'replicaWrite', kind: 1, node: primary, primary, version })
    }
  }
}
