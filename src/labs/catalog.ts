import type { AnyLab } from '../contract/lab.ts'
import type { SystemLab } from '../contract/system/lab.ts'

/** All labs in the catalog's order, each loaded when it is first asked for. */
const loaders = {
  'circuit-breaker': async () => (await import('./circuit-breaker/lab.ts')).circuitBreaker,
  'rate-limiting': async () => (await import('./rate-limiting/lab.ts')).rateLimiting,
  'distributed-lock': async () => (await import('./distributed-lock/lab.ts')).distributedLock,
  backpressure: async () => (await import('./backpressure/lab.ts')).backpressure,
  autoscaling: async () => (await import('./autoscaling/lab.ts')).autoscaling,
  gossip: async () => (await import('./gossip/lab.ts')).gossip,
  'health-checks': async () => (await import('./health-checks/lab.ts')).healthChecks,
  'thundering-herd': async () => (await import('./thundering-herd/lab.ts')).thunderingHerd,
  'cascading-timeouts': async () => (await import('./cascading-timeouts/lab.ts')).cascadingTimeouts,
  'split-brain': async () => (await import('./split-brain/lab.ts')).splitBrain,
  'api-gateway': async () => (await import('./api-gateway/lab.ts')).apiGateway,
  'deployment-controller': async () => (await import('./deployment-controller/lab.ts')).deploymentController,
  'traffic-shaper': async () => (await import('./traffic-shaper/lab.ts')).trafficShaper,
  oscillation: async () => (await import('./oscillation/lab.ts')).oscillation,
  'push-or-pull': async () => (await import('./push-or-pull/lab.ts')).pushOrPull,
  'without-consensus': async () => (await import('./without-consensus/lab.ts')).withoutConsensus,
  'feedback-loops': async () => (await import('./feedback-loops/lab.ts')).feedbackLoops,
  hysteresis: async () => (await import('./hysteresis/lab.ts')).hysteresis,
  'hierarchical-control': async () => (await import('./hierarchical-control/lab.ts')).hierarchicalControl,
} as const satisfies Readonly<Record<string, () => Promise<AnyLab>>>

/** The system builder is a lab, but not one of the course's numbered labs. */
export const loadSystemLab = async (): Promise<SystemLab> => (await import('../system/lab.ts')).system

/** The names of the course's labs, in order. */
export const labIds: readonly string[] = Object.keys(loaders)

/**
 * The labs that declare breaking points. Their loaders are in `breaking-point-catalog.ts`, because the first page load
 * needs only these names.
 */
const withBreakingPoints = [
  'circuit-breaker',
  'rate-limiting',
  'distributed-lock',
  'backpressure',
  'autoscaling',
  'gossip',
  'health-checks',
  'cascading-timeouts',
  'split-brain',
  'api-gateway',
  'deployment-controller',
] as const

export type LabWithBreakingPoints = (typeof withBreakingPoints)[number]

/** The names of the labs that declare breaking points, in order. */
export const labsWithBreakingPoints: readonly string[] = withBreakingPoints

/** The folder of a lab's source within `src/`, for files that are found by name. */
export const labFolder = (id: string): string => (id === 'system' ? id : `labs/${id}`)

/** Loads the interpreter of users' diagrams and classes. It must have finished before a design is read or run. */
export const loadInterpreter = async (): Promise<void> => (await import('./interpreter.ts')).enableLabDesigns()

/** Loads what a lab needs to run without a design; undefined when there is none of that name. */
export function loadLabCore(id: string): Promise<AnyLab | undefined> {
  if (id === 'system') return loadSystemLab()
  return Object.hasOwn(loaders, id) ? loaders[id as keyof typeof loaders]() : Promise.resolve(undefined)
}

/** Loads a lab so that it can run any scenario; undefined when there is none of that name. */
export async function loadLab(id: string): Promise<AnyLab | undefined> {
  const lab = await loadLabCore(id)
  if (lab?.designSlot) await loadInterpreter()
  return lab
}

/** Loads the course's labs, in the catalog's order. */
export const loadLabs = (): Promise<readonly AnyLab[]> => Promise.all(labIds.map(async (id) => (await loadLab(id))!))

/** Loads the course's labs and the system builder. */
export const loadAllLabs = async (): Promise<readonly AnyLab[]> => [...(await loadLabs()), await loadSystemLab()]

/** Loads only the named lab, or all labs if it is unknown, so that the error can suggest one. */
export async function loadLabsFor(id: string | undefined): Promise<readonly AnyLab[]> {
  const lab = await loadLab(id ?? '')
  return lab ? [lab] : loadAllLabs()
}
