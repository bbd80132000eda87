import { isInFlight } from '../../../engines/health/check.ts'
import { type Container, earliestStartTime, isRunning } from '../../../engines/health/container.ts'
import { type ContainerEdge, containerMachine } from '../../../engines/health/container-machine.ts'
import { exitContainer, startContainer } from '../../../engines/health/kubelet.ts'
import { recordSource } from '../../../kits/arrow-sources.ts'
import { recordStep, stepValue } from '../../../machine/edge-log.ts'
import type { Part } from '../../../machine/part.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { selectedReplica, startChecks, stopChecks, trackInFlight } from './checks.ts'
import type { ContainerExit, ContainerStart } from './events.ts'
import { applyHungShare, forgetStalledRuns } from './hung-pods.ts'
import {
  changeFault,
  nextResponseId,
  recordDetection,
  recordResultCauses,
  setHostHealth,
  setReplicaFault,
} from './rotation.ts'
import { LIVENESS_PROBE, READINESS_PROBE, STARTUP_PROBE } from './topology.ts'
import { getCheckState, type HealthContext, type HealthWorld, NOT_FAULTY, type Replica, sourceIndex } from './world.ts'

const { flow } = partRegistry.parts
const parts: Readonly<Record<ContainerEdge, Part>> = partRegistry.parts.container

/**
 * Records a container's latest transitions and applies their effects. Returns true if the replica was killed or its
 * routing changed. `source` is the triggering probe, or −1.
 */
export function applyContainerTransitions(
  world: HealthWorld,
  ctx: HealthContext,
  host: number,
  subject: number,
  source: number,
): boolean {
  const { params } = ctx
  const { container, reached } = world.replicas[host] as Replica
  const { edges, count } = container.trail
  const shown = params.follow === 'all' || host === selectedReplica(params, world.replicas.length)
  let acted = false
  for (let i = 0; i < count; i += 1) {
    const edge = edges[i] as ContainerEdge
    if (shown) {
      recordStep(container.trail, i, parts[edge], ctx)
      recordSource(world.sources.container, containerMachine, edge, reached.container)
    }
    reached.container = containerMachine.edges[edge].to
    if (edge === 'starts') onStarted(world, ctx, host)
    else if (edge === 'startsUp') ctx.after(0, { type: 'prompt', host, source: READINESS_PROBE })
    else if (edge === 'crashes' || edge === 'stops') onExited(world, ctx, host)
    else if (edge === 'livenessKills' || edge === 'startupKills') {
      onKilled(world, ctx, host, subject, stepValue(container.trail, i, 1), stepValue(container.trail, i, 2))
      acted = true
    }
  }
  if (params.rotationBy === 'active') return acted
  const reason = source === READINESS_PROBE || source === STARTUP_PROBE ? source : -1
  return setHostHealth(world, ctx, host, container.ready, subject, reason) || acted
}

/** Clears a restarted replica's faults and starts its checks. */
function onStarted(world: HealthWorld, ctx: HealthContext, host: number): void {
  const replica = world.replicas[host] as Replica
  world.totals.restarts += 1
  if (replica.undetected) recordDetection(world, replica, ctx.now)
  replica.bootedAt = ctx.now + ctx.params.startTime
  changeFault(world, replica, NOT_FAULTY, ctx.now)
  replica.faultEvent = 0
  replica.inFlight = 0
  applyHungShare(world, ctx, replica)
  startChecks(world, ctx, host)
}

/** Stops the checks and schedules the restart. */
function onExited(world: HealthWorld, ctx: HealthContext, host: number): void {
  const replica = world.replicas[host] as Replica
  stopChecks(world, ctx, host)
  forgetStalledRuns(replica)
  replica.stall.backlogEnds = []
  replica.inFlight = 0
  const due = earliestStartTime(replica.container)
  ctx.at(due > ctx.now ? due : ctx.now, { type: 'start', host })
}

/** Counts a kill by a probe and schedules the exit after the grace period. */
function onKilled(
  world: HealthWorld,
  ctx: HealthContext,
  host: number,
  subject: number,
  inRow: number,
  needed: number,
): void {
  const replica = world.replicas[host] as Replica
  const source = replica.container.started ? LIVENESS_PROBE : STARTUP_PROBE
  ctx.recordPart(flow.kills, subject, host, inRow, needed)
  recordResultCauses(world, ctx, host, source, inRow)
  replica.restartCause = replica.failures[source]
  replica.wasKilledByLiveness = source === LIVENESS_PROBE
  world.totals.kills += 1
  if (replica.fault === NOT_FAULTY) world.totals.falseRestarts += 1
  if (ctx.now < replica.bootedAt) world.totals.killsDuringStartup += 1
  replica.grace = { from: ctx.now, until: ctx.now + ctx.params.grace }
  ctx.after(ctx.params.grace, { type: 'exit', host, generation: replica.container.generation })
}

/** Ends a terminating process when its grace period expires. */
export function handleContainerExit(world: HealthWorld, { host, generation }: ContainerExit, ctx: HealthContext): void {
  const { container } = world.replicas[host] as Replica
  if (container.generation === generation && container.state === 'stopping') end(world, ctx, host)
}

/** Ends a replica's process and aborts its in-flight probes. */
function end(world: HealthWorld, ctx: HealthContext, host: number): void {
  const replica = world.replicas[host] as Replica
  for (const source of [STARTUP_PROBE, LIVENESS_PROBE, READINESS_PROBE]) {
    if (isInFlight(getCheckState(replica, source))) trackInFlight(world, sourceIndex(host, source), -1)
  }
  exitContainer(replica.container, world.rules.container, ctx.now)
  applyContainerTransitions(world, ctx, host, nextResponseId(world), -1)
}

/** Crashes a running process and starts measuring detection time. */
export function crashReplica(world: HealthWorld, ctx: HealthContext, replica: Replica): void {
  if (!isRunning(replica.container as Container)) return
  setReplicaFault(world, ctx, replica, NOT_FAULTY)
  replica.restartCause = { reason: 'crashed', host: replica.host }
  end(world, ctx, replica.host)
}

/** Restarts a container whose backoff has expired. */
export function handleContainerStart(world: HealthWorld, { host }: ContainerStart, ctx: HealthContext): void {
  const { container } = world.replicas[host] as Replica
  if (startContainer(container, world.rules.container, ctx.now))
    applyContainerTransitions(world, ctx, host, nextResponseId(world), -1)
}
