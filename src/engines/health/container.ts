import type { Millis } from '../../base/units.ts'
import { createEdgeLog, type EdgeLog } from '../../machine/edge-log.ts'
import { type BackOff, type BackOffConfig, createBackOff, getRestartDelay } from './back-off.ts'
import { type Check, type CheckConfig, type CheckVerdict, createCheck } from './check.ts'
import { type ContainerEdge, type ContainerState, containerMachine } from './container-machine.ts'

export type ProbeKind = 'startup' | 'liveness' | 'readiness'

export const probeKinds: readonly ProbeKind[] = ['startup', 'liveness', 'readiness']

/** A Kubernetes probe; times in milliseconds. */
export interface ProbeConfig {
  /** `initialDelaySeconds`: minimum container uptime before the first probe. */
  readonly initialDelay: Millis
  /** `periodSeconds`: time between probes. */
  readonly period: Millis
  /** `timeoutSeconds`: a probe fails if it takes this long or longer. */
  readonly timeout: Millis
  /** Must be 1 for liveness and startup probes. */
  readonly successThreshold: number
  readonly failureThreshold: number
}

/** Kubernetes' default probe settings. */
export const probeDefaults: ProbeConfig = {
  initialDelay: 0,
  period: 10_000,
  timeout: 1000,
  successThreshold: 1,
  failureThreshold: 3,
}

/** The kubelet's assumed result before each probe first runs. */
const initialResult: Readonly<Record<ProbeKind, CheckVerdict>> = {
  startup: 'unknown',
  liveness: 'pass',
  readiness: 'fail',
}

/** A Kubernetes probe expressed as a generic check configuration. */
export interface ProbeRule extends CheckConfig {
  readonly initialDelay: Millis
}

/**
 * Converts probe settings to a fixed-rate check. A probe that outlasts its period is followed immediately by the next,
 * because a Go ticker buffers one tick.
 */
export const probeRule = (kind: ProbeKind, probe: ProbeConfig): ProbeRule => ({
  interval: probe.period,
  jitter: 0,
  timeout: probe.timeout,
  rise: probe.successThreshold,
  fall: probe.failureThreshold,
  initial: initialResult[kind],
  firstCounts: false,
  spacing: 'beginToBegin',
  overlap: 'owe',
  staleAfter: 0,
  initialDelay: probe.initialDelay,
})

/** A container's configured probes and restart backoff. */
export interface ContainerConfig {
  readonly probes: Readonly<Partial<Record<ProbeKind, ProbeRule>>>
  readonly backOff: BackOffConfig
}

/** The kubelet worker that runs one probe of a container. */
export interface ProbeWorker {
  readonly check: Check
  /** True after this probe killed the container. Probing resumes on restart. */
  onHold: boolean
}

/** Mutable state of a container and its probe workers. */
export interface Container {
  /** Identifier, recorded as the first value of every transition. */
  readonly id: number
  state: ContainerState
  /** Container transitions taken by the last operation. Each probe has its own edge log. */
  readonly trail: EdgeLog<ContainerEdge>
  /** Incremented on every start, to detect responses from an earlier process. 0 before the first start. */
  generation: number
  readonly workers: Readonly<Record<ProbeKind, ProbeWorker>>
  readonly backOff: BackOff
  /** Whether the container is in rotation. Stays true during termination until readiness fails or the process exits. */
  ready: boolean
  /** The start-up probe succeeded, or there is none. */
  started: boolean
  /** When the process began. */
  startedAt: Millis
  /** When the last process ended. */
  exited: Millis
  restarts: number
}

/**
 * Creates a container that has not started. `phases` delays each probe's first tick, like the random offset after a
 * kubelet restart.
 */
export function createContainer(
  id: number,
  config: ContainerConfig,
  now: Millis,
  phases: Partial<Record<ProbeKind, Millis>> = {},
): Container {
  const worker = (kind: ProbeKind, number: number): ProbeWorker => ({
    check: createCheck(3 * id + number, config.probes[kind] ?? probeRule(kind, probeDefaults), now, phases[kind]),
    onHold: false,
  })
  return {
    id,
    state: containerMachine.initial,
    trail: createEdgeLog(),
    generation: 0,
    workers: { startup: worker('startup', 0), liveness: worker('liveness', 1), readiness: worker('readiness', 2) },
    backOff: createBackOff(now),
    ready: false,
    started: false,
    startedAt: now,
    exited: now,
    restarts: 0,
  }
}

export const isRunning = ({ state }: Container): boolean => state !== 'waiting'

/** Returns when the restart backoff expires, or Infinity while the container is running. */
export function earliestStartTime(container: Container): Millis {
  if (isRunning(container)) return Infinity
  if (container.generation === 0) return container.exited
  return container.exited + getRestartDelay(container.backOff, container.exited)
}

/** `open` if a probe may be sent; otherwise the reason to skip it. */
export type ProbeGate = 'open' | 'noProbe' | 'onHold' | 'notRunning' | 'initialDelay' | 'startingUp' | 'startedUp'

/** Decides whether a probe may be sent now, testing the conditions in the same order as the kubelet. */
export function getProbeGate(container: Container, config: ContainerConfig, kind: ProbeKind, now: Millis): ProbeGate {
  const rule = config.probes[kind]
  if (rule === undefined) return 'noProbe'
  if (container.workers[kind].onHold) return 'onHold'
  if (!isRunning(container)) return 'notRunning'
  if (now - container.startedAt < rule.initialDelay) return 'initialDelay'
  if (kind === 'startup') return container.started ? 'startedUp' : 'open'
  return container.started ? 'open' : 'startingUp'
}
