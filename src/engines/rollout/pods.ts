import type { Millis } from '../../base/units.ts'
import {
  advanceInstances,
  countByPhase,
  createFleet,
  type Fleet,
  type FleetConfig,
  isServing,
  scaleTo,
} from '../autoscaling/fleet.ts'
import { type BackOff, backOffDefaults, createBackOff, getRestartDelay, recordRestart } from '../health/back-off.ts'
import type { Rng } from '../rng.ts'
import type { ReplicaSet } from './state.ts'

/** Pod behaviour of one version. `warmUp` is `minReadySeconds`: how long a pod must be ready to count as available. */
export interface PodsConfig extends FleetConfig {
  readonly neverReady: boolean
  /** Serving time after which a container crashes. 0 disables crashes. */
  readonly crashAfter: Millis
}

/** The pods of a replica set. Plain data, mutated in place. */
export interface Pods {
  readonly fleet: Fleet
  /** Restart back-off state of each pod that has crashed. */
  backOffs: (BackOff & { readonly pod: number })[]
  restarts: number
  /** Pods that take requests, whether or not they count as available yet. */
  ready: number
}

export const createPods = (count: number, now: Millis): Pods => ({
  fleet: createFleet(count, now),
  backOffs: [],
  restarts: 0,
  ready: count,
})

/** Advances pod startup to `now`, and restarts crashed containers after the kubelet's back-off. */
export function advancePods(pods: Pods, config: PodsConfig, now: Millis, rng: Rng): void {
  const { instances } = pods.fleet
  for (const pod of instances) {
    if (config.neverReady && pod.phase === 'starting') pod.due = Math.max(pod.due, now + 1)
    if (config.crashAfter === 0 || !isServing(pod) || now - pod.servingSince < config.crashAfter) continue
    const backOff = pods.backOffs.find((known) => known.pod === pod.id) ?? { ...createBackOff(now), pod: pod.id }
    const start = now + getRestartDelay(backOff, now)
    recordRestart(backOff, backOffDefaults, now, start)
    const others = pods.backOffs.filter((other) => other !== backOff && instances.some(({ id }) => id === other.pod))
    pods.backOffs = [...others, backOff]
    pods.restarts += 1
    Object.assign(pod, { phase: 'starting', since: now, due: start + config.startUp })
  }
  advanceInstances(pods.fleet, config, now, rng)
}

/** Scales the pods to the replica set's desired count and updates its status. */
export function syncPods(pods: Pods, config: PodsConfig, set: ReplicaSet, now: Millis, rng: Rng): void {
  if (pods.fleet.desired !== set.desired) scaleTo(pods.fleet, config, set.desired, now, rng)
  const { ready, warming } = countByPhase(pods.fleet)
  pods.ready = ready + warming
  set.available = ready
  set.present = pods.fleet.instances.length
}
