import type { Millis } from '../../../base/units.ts'

/**
 * Lifecycle of a slot. A `starting` process does not accept connections yet. A `terminating` replica gets no new
 * requests but finishes those that it has.
 */
export type ReplicaPhase = 'absent' | 'starting' | 'running' | 'crashed' | 'terminating'

/** One slot of a pool. */
export interface Replica {
  readonly slot: number
  phase: ReplicaPhase
  /** The pod's Ready condition in Kubernetes. Without a probe, a replica that is still starting can be ready. */
  ready: boolean
  /** Whether the process accepts connections. */
  isListening: boolean
  /** Whether load balancers can select the replica. This stays true for the endpoint delay after readiness is lost. */
  isRouted: boolean
  /** When a replica that is no longer ready stops being routed. */
  routedUntil: Millis
  /** The pool's `routeChanges` after the replica last became routed. */
  routedFrom: number
  /** Revision of the pod template. The first is 1, and every release adds one. */
  version: number
  /** Incremented whenever the slot's process ends, to recognise events of an earlier process. */
  generation: number
}

/** The replicas of one service, shared by the request path and all controllers. Plain data, mutated in place. */
export interface ReplicaPool {
  /** Fixed slots, so that an index stays valid for the whole run. */
  readonly replicas: readonly Replica[]
  /** Slots that are ready, in ascending order. `setReplica` maintains it. */
  readySlots: number[]
  /** Slots that load balancers select, in ascending order, and how often that list has changed. */
  routed: number[]
  routeChanges: number
}

/** Creates a pool of `slots` slots, of which the first `running` are running and ready. */
export function createPool(slots: number, running: number): ReplicaPool {
  const replicas = Array.from(
    { length: slots },
    (_, slot): Replica => ({
      slot,
      phase: slot < running ? 'running' : 'absent',
      ready: slot < running,
      isListening: slot < running,
      isRouted: slot < running,
      routedUntil: 0,
      routedFrom: 0,
      version: 1,
      generation: 0,
    }),
  )
  return { replicas, readySlots: listReadySlots(replicas), routed: listReadySlots(replicas), routeChanges: 0 }
}

const listReadySlots = (replicas: readonly Replica[]): number[] =>
  replicas.filter(({ ready }) => ready).map(({ slot }) => slot)

/** Whether the replica's process can work on requests. */
export const isServing = ({ phase }: Replica): boolean => phase === 'running' || phase === 'terminating'

/** Whether the replica counts towards the service's replica count. */
export const isActive = ({ phase }: Replica): boolean => phase !== 'absent' && phase !== 'terminating'

/** Changes a replica's phase and readiness. This is the only way to change either. */
export function setReplica(pool: ReplicaPool, replica: Replica, phase: ReplicaPhase, ready: boolean): void {
  if (phase !== replica.phase && (phase === 'crashed' || phase === 'absent')) replica.generation += 1
  if (phase !== replica.phase && phase !== 'terminating') replica.isListening = phase === 'running'
  replica.phase = phase
  if (replica.ready === ready) return
  replica.ready = ready
  pool.readySlots = listReadySlots(pool.replicas)
}

export function setRouted(pool: ReplicaPool, replica: Replica, isRouted: boolean): void {
  if (replica.isRouted === isRouted) return
  replica.isRouted = isRouted
  pool.routeChanges += 1
  if (isRouted) replica.routedFrom = pool.routeChanges
  pool.routed = pool.replicas.filter((each) => each.isRouted).map(({ slot }) => slot)
}

/** Counts the replicas that satisfy `test`. */
export function countReplicas({ replicas }: ReplicaPool, test: (replica: Replica) => boolean): number {
  let count = 0
  for (const replica of replicas) if (test(replica)) count += 1
  return count
}
