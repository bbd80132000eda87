import type { Model } from '../../../sim/model.ts'
import type { HealthParams } from '../params/index.ts'
import { handleCheckDue, handleCheckResponse, handleCheckTimeout } from './checks.ts'
import { handleContainerExit, handleContainerStart } from './containers.ts'
import { type HealthEvent, type RandomStreamName, streams } from './events.ts'
import { clearFaults, injectReplicaFault, partitionDependency, restartAllReplicas } from './faults.ts'
import { applyHungShare } from './hung-pods.ts'
import { createWorld } from './initial-state.ts'
import { handleImmediateReadiness, handleProbeDue, handleProbeResponse, handleProbeTimeout } from './kubelet-probes.ts'
import { handleDashboardPoll, startDashboardPolling } from './observation.ts'
import { applyParamChanges } from './reconfiguration.ts'
import { handleRequestArrival, handleRequestCompletion, scheduleRequest, sendBurst, sendOne } from './requests.ts'
import { handleEjectionSweep, startEjectionSweeps } from './rotation.ts'
import type { HealthContext, HealthWorld } from './world.ts'

function start(ctx: HealthContext): HealthWorld {
  const world = createWorld(ctx)
  for (const replica of world.replicas) applyHungShare(world, ctx, replica)
  if (ctx.params.outliers) startEjectionSweeps(world, ctx)
  startDashboardPolling(world, ctx)
  scheduleRequest(world, ctx)
  return world
}

function handle(world: HealthWorld, event: HealthEvent, ctx: HealthContext): void {
  switch (event.type) {
    case 'request':
      handleRequestArrival(world, event, ctx)
      break
    case 'reply':
      handleRequestCompletion(world, event, ctx)
      break
    case 'tick':
      handleCheckDue(world, event, ctx)
      break
    case 'checked':
      handleCheckResponse(world, event, ctx)
      break
    case 'checkTimer':
      handleCheckTimeout(world, event, ctx)
      break
    case 'probe':
      handleProbeDue(world, event, ctx)
      break
    case 'probed':
      handleProbeResponse(world, event, ctx)
      break
    case 'probeTimer':
      handleProbeTimeout(world, event, ctx)
      break
    default:
      handleRareEvent(world, event, ctx)
  }
}

function handleRareEvent(world: HealthWorld, event: HealthEvent, ctx: HealthContext): void {
  switch (event.type) {
    case 'prompt':
      handleImmediateReadiness(world, event, ctx)
      break
    case 'start':
      handleContainerStart(world, event, ctx)
      break
    case 'exit':
      handleContainerExit(world, event, ctx)
      break
    case 'watch':
      handleDashboardPoll(world, event, ctx)
      break
    case 'sweep':
      handleEjectionSweep(world, event, ctx)
      break
    case 'restartAll':
      restartAllReplicas(world, ctx)
      break
    case 'cut':
      partitionDependency(world, event, ctx)
      break
    case 'heal':
      clearFaults(world, ctx)
      break
    case 'sendOne':
      sendOne(world, ctx)
      break
    case 'burst':
      sendBurst(world, ctx, event.requests)
      break
    case 'kill':
    case 'hang':
    case 'leak':
    case 'gray':
      injectReplicaFault(world, event, ctx)
  }
}

export const model: Model<HealthParams, HealthWorld, HealthEvent, RandomStreamName> = {
  streams,
  start,
  handle,
  changed: applyParamChanges,
}
