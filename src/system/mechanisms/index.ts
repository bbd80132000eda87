import type { SystemSpec } from '../format/types.ts'
import { type Edge, edgeSpec, type ServiceNode } from '../model/topology.ts'
import { autoscaler } from './autoscaler/index.ts'
import { breaker } from './breaker/index.ts'
import { cache } from './cache/index.ts'
import { closedLoop } from './closed-loop/index.ts'
import { connectionCount, connectionLimit } from './connection-limit/index.ts'
import { healthProbes } from './health-probes/index.ts'
import type { EdgeMechanism, ServiceMechanism } from './mechanism.ts'
import { memory } from './memory/index.ts'
import { operations } from './operations/index.ts'
import { outlierDetection } from './outlier-detection/index.ts'
import { callConnection, connectionPools } from './pool/index.ts'
import { rateLimit } from './rate-limit/index.ts'
import { replicas } from './replicas/index.ts'
import { retry } from './retry/index.ts'
import { rollingUpdate } from './rolling-update/index.ts'
import { shedding } from './shedding/index.ts'
import { termination } from './termination/index.ts'
import { warmup } from './warmup/index.ts'

// The order of these lists determines the order of a service's or edge's probes, charts, diagrams and exports.

export const serviceMechanisms: readonly ServiceMechanism[] = [
  operations,
  rateLimit,
  shedding,
  connectionCount,
  connectionLimit,
  connectionPools,
  replicas,
  memory,
  autoscaler,
  healthProbes,
  termination,
  rollingUpdate,
  warmup,
]

export const edgeMechanisms: readonly EdgeMechanism[] = [
  // Calls and traffic sources.
  retry,
  closedLoop,
  outlierDetection,
  callConnection,
  // Calls only.
  breaker,
  cache,
]

export const serviceMechanismsOf = ({ services }: SystemSpec, { index }: ServiceNode): readonly ServiceMechanism[] =>
  serviceMechanisms.filter(({ isIn }) => isIn?.(services[index]!) ?? true)

export function edgeMechanismsOf(spec: SystemSpec, edge: Edge): readonly EdgeMechanism[] {
  const declared = edgeSpec(spec, edge)
  return edgeMechanisms.filter(({ isIn }) => isIn?.(declared) ?? true)
}

/** Joins the probes or acts of several mechanisms. */
export const mergeRecords = <T>(records: readonly (Readonly<Record<string, T>> | undefined)[]): Record<string, T> =>
  Object.fromEntries(records.flatMap((record) => Object.entries(record ?? {})))
