import type { Millis } from '../../base/units.ts'
import { clearEdgeLog, logEdge } from '../../machine/edge-log.ts'
import { getRestartDelay, recordRestart } from './back-off.ts'
import { isInFlight } from './check.ts'
import { abortRun, completeRun, resetVerdict, startDeferredRun, tickCheck, timeOutRun } from './check-run.ts'
import {
  type Container,
  type ContainerConfig,
  earliestStartTime,
  getProbeGate,
  isRunning,
  type ProbeKind,
  type ProbeRule,
  probeKinds,
} from './container.ts'
import { type ContainerEdge, containerMachine } from './container-machine.ts'

/** Result of a probe. `error` means that the prober itself failed, and does not count toward any threshold. */
export type ProbeResult = 'success' | 'failure' | 'error'

function transition(container: Container, edge: ContainerEdge, a = 0, b = 0, c = 0): void {
  container.state = containerMachine.next(container.state, edge)
  logEdge(container.trail, edge, container.id, a, b, c)
}

/**
 * Starts the container, or returns false if it is running or backing off. As in the kubelet, consecutive result counts
 * survive the restart, except for the probe that killed the container.
 */
export function startContainer(container: Container, config: ContainerConfig, now: Millis): boolean {
  clearEdgeLog(container.trail)
  const due = earliestStartTime(container)
  if (now < due) return false
  const waited = now - container.exited
  const wait = due - container.exited
  if (container.generation > 0) {
    recordRestart(container.backOff, config.backOff, container.exited, now)
    container.restarts += 1
  }
  container.generation += 1
  container.startedAt = now
  container.started = false
  for (const kind of probeKinds) {
    const rule = config.probes[kind]
    container.workers[kind].onHold = false
    if (rule) resetVerdict(container.workers[kind].check, rule, now)
  }
  transition(container, 'starts', container.restarts, waited, wait)
  if (config.probes.startup === undefined) startUp(container, config, now)
  return true
}

/** Handles a process exit after a crash or kill, and aborts in-flight probes. */
export function exitContainer(container: Container, config: ContainerConfig, now: Millis): void {
  clearEdgeLog(container.trail)
  if (!isRunning(container)) return
  container.exited = now
  container.ready = false
  container.started = false
  for (const kind of probeKinds) {
    const rule = config.probes[kind]
    const { check } = container.workers[kind]
    if (rule) abortRun(check, rule, check.run, now)
  }
  const wait = getRestartDelay(container.backOff, now)
  transition(container, container.state === 'stopping' ? 'stops' : 'crashes', now - container.startedAt, wait)
}

/**
 * Handles a probe worker's tick and schedules the next. Returns the run number of the probe to send, or 0 if it is
 * skipped (see `getProbeGate`).
 */
export function tickProbe(container: Container, config: ContainerConfig, kind: ProbeKind, now: Millis): number {
  clearEdgeLog(container.trail)
  const rule = config.probes[kind]
  if (!rule) return 0
  const allowed = getProbeGate(container, config, kind, now) === 'open'
  return tickCheck(container.workers[kind].check, rule, now, 0.5, allowed)
}

/**
 * Triggers an immediate readiness probe, as the kubelet does when it syncs a started but unready pod. Returns the run
 * number to send, or 0.
 */
export function probeReadinessNow(container: Container, config: ContainerConfig, now: Millis): number {
  clearEdgeLog(container.trail)
  const rule = config.probes.readiness
  const { check } = container.workers.readiness
  if (!rule || container.ready || isInFlight(check)) return 0
  check.deferred = true
  return startDeferredRun(check, rule, now, getProbeGate(container, config, 'readiness', now) === 'open')
}

/** Handles adding or removing the readiness probe. A new probe inherits the container's current readiness. */
export function reconfigureReadiness(container: Container, config: ContainerConfig): void {
  clearEdgeLog(container.trail)
  if (config.probes.readiness) container.workers.readiness.check.verdict = container.ready ? 'pass' : 'fail'
  else if (container.started && container.state !== 'stopping') updateReadiness(container, config)
}

/** Applies a probe result, ignoring late ones. Returns the run number of a deferred probe to send, or 0. */
export function completeProbe(
  container: Container,
  config: ContainerConfig,
  kind: ProbeKind,
  run: number,
  result: ProbeResult,
  now: Millis,
): number {
  clearEdgeLog(container.trail)
  const rule = config.probes[kind]
  if (!rule) return 0
  const { check } = container.workers[kind]
  const counted =
    result === 'error' ? abortRun(check, rule, run, now) : completeRun(check, rule, run, result === 'success', now)
  return counted ? applyProbeResult(container, config, kind, rule, now) : 0
}

/** Fails a probe that is still in flight at its deadline. Returns the run number of a deferred probe to send, or 0. */
export function timeOutProbe(
  container: Container,
  config: ContainerConfig,
  kind: ProbeKind,
  run: number,
  now: Millis,
): number {
  clearEdgeLog(container.trail)
  const rule = config.probes[kind]
  if (!rule || !timeOutRun(container.workers[kind].check, rule, run, now)) return 0
  return applyProbeResult(container, config, kind, rule, now)
}

/** Updates the container from a probe's verdict, then starts any deferred probe. */
function applyProbeResult(
  container: Container,
  config: ContainerConfig,
  kind: ProbeKind,
  rule: ProbeRule,
  now: Millis,
): number {
  const { check } = container.workers[kind]
  if (kind === 'readiness') updateReadiness(container, config)
  else if (check.verdict === 'fail') kill(container, kind, rule)
  else if (kind === 'startup' && check.verdict === 'pass' && !container.started) startUp(container, config, now)
  if (!check.deferred) return 0
  return startDeferredRun(check, rule, now, getProbeGate(container, config, kind, now) === 'open')
}

/** Marks startup as complete. Without a readiness probe, the container is ready immediately. */
function startUp(container: Container, config: ContainerConfig, now: Millis): void {
  const rule = config.probes.startup
  container.started = true
  transition(
    container,
    'startsUp',
    now - container.startedAt,
    container.workers.startup.check.consecutive,
    rule?.rise ?? 0,
  )
  updateReadiness(container, config)
}

function updateReadiness(container: Container, config: ContainerConfig): void {
  const rule = config.probes.readiness
  const { check } = container.workers.readiness
  const ready = rule === undefined || check.verdict === 'pass'
  const { state } = container
  container.ready = ready
  if (state === 'unready' && ready) transition(container, 'readies', rule ? check.consecutive : 0, rule?.rise ?? 0)
  if (state === 'ready' && !ready) transition(container, 'unreadies', check.consecutive, rule?.fall ?? 0)
}

/** Kills the container, puts the failed probe on hold and resets its consecutive failure count. */
function kill(container: Container, kind: 'liveness' | 'startup', rule: ProbeRule): void {
  const worker = container.workers[kind]
  worker.onHold = true
  if (container.state !== 'stopping') {
    transition(container, kind === 'liveness' ? 'livenessKills' : 'startupKills', worker.check.consecutive, rule.fall)
  }
  worker.check.consecutive = 0
}
