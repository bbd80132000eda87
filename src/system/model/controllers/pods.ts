import type { Millis } from '../../../base/units.ts'
import { createContainer, earliestStartTime, isRunning } from '../../../engines/health/container.ts'
import { completeProbe, exitContainer, startContainer, tickProbe } from '../../../engines/health/kubelet.ts'
import { isActive, type Replica, type ReplicaPhase, setReplica, setRouted } from './pool.ts'
import { type Control, healthProbes, listPods, type Pod } from './workload.ts'

/** The first pods start long before the run, so that the HPA does not discard their CPU samples as warm-up. */
const LONG_AGO: Millis = -3_600_000

export const replicaOf = ({ pool }: Control, { slot }: Pod): Replica => pool.replicas[slot]!

/** Publishes a pod's phase and its container's readiness to the load balancers. */
export function publish(control: Control, pod: Pod, phase: ReplicaPhase): void {
  const replica = replicaOf(control, pod)
  const ready = (phase === 'running' || phase === 'starting') && pod.container.ready
  const hasChanged = ready !== replica.ready
  setReplica(control.pool, replica, phase, ready)
  if (!hasChanged) return
  pod.readyChanged = control.now
  const { endpointDelay = 0 } = control.config
  if (ready || endpointDelay === 0) setRouted(control.pool, replica, ready)
  else {
    replica.routedUntil = control.now + endpointDelay
    control.schedule(replica.routedUntil, { kind: 'endpointRemoval', slot: pod.slot })
  }
}

/** Tells the load balancers that a replica has gone, unless it has been ready again since. */
export function removeEndpoint({ now, pool }: Control, slot: number): void {
  const replica = pool.replicas[slot]!
  if (!replica.ready && replica.routedUntil <= now) setRouted(pool, replica, false)
}

function addPod({ config, pool, workload }: Control, slot: number, set: 1 | 2, now: Millis): Pod {
  workload.podsCreated += 1
  const id = workload.podsCreated
  const container = createContainer(id, config.container, now)
  const release = { ...workload.templates[set] }
  const pod: Pod = {
    id,
    slot,
    container,
    set,
    release,
    createdAt: now,
    readyChanged: now,
    listeningSince: NaN,
    listeningBy: 0,
    heldDown: false,
    wasKilledStarting: false,
    lastReading: undefined,
    samples: [],
  }
  workload.pods[slot] = pod
  pool.replicas[slot]!.version = release.version
  return pod
}

/** Starts a pod's probe timers at random offsets, as the kubelet does, so that pods are not probed in lockstep. */
function startProbing(control: Control, { id, slot }: Pod): void {
  for (const probe of healthProbes) {
    const rule = control.config.container.probes[probe]
    if (!rule || (probe === 'startup' && control.config.assumesStartupProbe)) continue
    control.schedule(control.now + rule.interval * control.uniform(), { kind: 'probeDue', slot, pod: id, probe })
  }
}

function passProbe({ config }: Control, { container }: Pod, probe: 'startup' | 'readiness', now: Millis): void {
  const run = tickProbe(container, config.container, probe, now)
  completeProbe(container, config.container, probe, run, 'success', now)
}

/** Creates the pod of a replica that is already ready when the run begins. */
export function adoptReplica(control: Control, slot: number): void {
  const { container: config } = control.config
  const pod = addPod(control, slot, 1, LONG_AGO)
  // A declared startup probe can have any initial delay, so it is skipped.
  const { startup: _, ...probes } = config.probes
  startContainer(pod.container, control.config.assumesStartupProbe ? config : { ...config, probes }, LONG_AGO)
  if (control.config.assumesStartupProbe) passProbe(control, pod, 'startup', LONG_AGO)
  const { readiness } = config.probes
  if (readiness) for (let i = 0; i < readiness.rise; i += 1) passProbe(control, pod, 'readiness', control.now - 1)
  pod.lastReading = { at: control.now, cpu: 0, workers: 0 }
  control.openPools(slot)
  startProbing(control, pod)
}

/** Creates a pod in a free slot and starts its container. */
export function createPod(control: Control, slot: number, set: 1 | 2): void {
  const pod = addPod(control, slot, set, control.now)
  startProbing(control, pod)
  startProcess(control, pod)
}

/** Starts a pod's container unless it is running, backing off or held down by a fault. */
export function startProcess(control: Control, pod: Pod): void {
  const { config, now, workload } = control
  const { container, id, slot } = pod
  if (pod.heldDown || !startContainer(container, config.container, now)) return
  if (container.restarts > 0) workload.restarts += 1
  control.record('pods', container.trail)
  publish(control, pod, 'starting')
  control.openPools(slot)
  control.schedule(now + config.startupTime, { kind: 'listening', slot, pod: id, generation: container.generation })
}

/** Lets a container's process accept connections. An assumed startup probe passes at that moment. */
export function finishStartup(control: Control, pod: Pod): void {
  if (control.config.assumesStartupProbe) {
    passProbe(control, pod, 'startup', control.now)
    control.record('pods', pod.container.trail)
  }
  pod.wasKilledStarting = false
  pod.listeningSince = control.now
  pod.listeningBy = control.event
  publish(control, pod, 'running')
}

/** Ends a pod's process, fails its requests and schedules the restart after the kubelet's backoff. */
export function exitProcess(control: Control, pod: Pod): void {
  exitContainer(pod.container, control.config.container, control.now)
  const { numbers } = pod.container.trail
  // Adjust the values for the log: cap the uptime (index 1) at the elapsed run time, and set the flag (index 3) that
  // selects the message for a pod that a crash fault keeps down.
  numbers[1] = Math.min(numbers[1]!, control.now)
  numbers[3] = Number(pod.heldDown)
  control.record('pods', pod.container.trail)
  pod.lastReading = undefined
  pod.samples.length = 0
  publish(control, pod, 'crashed')
  control.dropRequests(pod.slot)
  scheduleRestart(control, pod)
}

function scheduleRestart(control: Control, { container, id, slot }: Pod): void {
  const due = Math.max(control.now, earliestStartTime(container))
  control.schedule(due, { kind: 'restart', slot, pod: id })
}

/** Crashes up to `count` pods, ready ones first, and keeps them down until `releaseCrashedPods`. */
export function crashPods(control: Control, count: number): void {
  const victims = listPods(control.workload)
    .filter((pod) => !pod.heldDown && isActive(replicaOf(control, pod)))
    .sort((a, b) => Number(b.container.ready) - Number(a.container.ready))
    .slice(0, count)
  for (const pod of victims) {
    pod.heldDown = true
    if (isRunning(pod.container)) exitProcess(control, pod)
  }
}

/** Lets the pods that `crashPods` holds down restart. */
export function releaseCrashedPods(control: Control): void {
  for (const pod of listPods(control.workload).filter(({ heldDown }) => heldDown)) {
    pod.heldDown = false
    scheduleRestart(control, pod)
  }
}
