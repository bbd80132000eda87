import { SPEC } from '../../../contract/derive.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { asSystem } from '../../../contract/system/lab.ts'
import { listHiddenEdges } from '../hidden-edges.ts'
import { type DiagramVariant, getDefaultParams, getDrawingName, type LabDiagram } from '../source.ts'

/** A system with every kind of diagram, each with the usual combinations of mechanisms. */
const SAMPLE = `traffic: { to: a, rate: 200 }
services:
  a:
    replicas: 12
    workers: 16
    queue: 200
    rateLimit: { rate: 400 }
    loadShedding: { policy: codel }
    autoscaler: { max: 20 }
    readinessProbe: {}
    livenessProbe: {}
    rollingUpdate: {}
    calls:
      b: { timeout: 1s, retry: {}, breaker: {} }
      c: { timeout: 1s, cache: { ttl: 5s, warm: true } }
      d: { timeout: 1s, retry: { budget: 10% }, outlierDetection: {} }
  b: { workers: 8, queue: 200, readinessProbe: {}, calls: { d: { timeout: 1s } } }
  c: { workers: 8, queue: 200, livenessProbe: {}, calls: { d: { timeout: 1s, breaker: {} } } }
  d: { workers: 8, queue: 200 }
  e: { pools: { f: {}, g: {} }, calls: { f: {}, g: {}, d: { cache: { ttl: 5s, coalesce: true } } } }
  f: { maxConnections: 100 }
  g: {}
  h: { workers: 16 }
  i:
    pools: { d: {}, f: {}, g: {} }
    calls:
      d: { timeout: 1s, cache: { ttl: 5s } }
      f: { timeout: 1s, retry: { budget: 10% }, breaker: {} }
      g: { timeout: 1s, retry: { budget: 10% }, breaker: {}, cache: { ttl: 5s }, propagateDeadline: true }
      a: { retry: { budget: 10% }, breaker: {}, cache: { ttl: 5s }, propagateDeadline: true, rateLimitResponse: client-error }
queues:
  q: { consumer: h, rate: 20 }
  r: { consumer: h, rate: 20, maxDeliveries: 3 }
  s: { consumer: h, rate: 20, capacity: 100 }
faults:
  - { at: 5s, service: d, slow: 10 }
  - { at: 5s, service: a, deploy: true }
`

/** Returns the lab of the sample system, with one preset that runs it. */
export function toSampleSystem(lab: AnyLab): AnyLab {
  const derived = asSystem(lab)?.derive(SAMPLE).lab
  if (!derived) throw new Error('The sample system is invalid.')
  const preset = { ...lab.presets[0]!, params: { [SPEC]: SAMPLE }, acts: derived.plannedActs ?? [] }
  return { ...derived, presets: [{ ...preset, shows: { by: 30_000, parts: {} } }] } as AnyLab
}

/** The diagrams that share a drawing. The first stands for all of them. */
export interface SharedDrawing {
  readonly diagrams: readonly [LabDiagram, ...LabDiagram[]]
  readonly variants: readonly DiagramVariant[]
}

/** Groups the scoped diagrams of a system by drawing. Each group gets its members' variants and the complete one. */
export function listSharedDrawings(lab: AnyLab): readonly SharedDrawing[] {
  const scoped = lab.diagrams.filter(({ scope }) => scope !== undefined)
  return [...new Set(scoped.map((diagram) => getDrawingName(lab, diagram)))].map((name) => {
    const diagrams = scoped.filter((diagram) => getDrawingName(lab, diagram) === name)
    const omissions = [...diagrams.map((diagram) => listHiddenEdges(diagram, getDefaultParams(lab), () => false)), []]
    const distinct = [...new Map(omissions.map((omit) => [omit.join(), omit])).values()]
    return { diagrams: diagrams as [LabDiagram], variants: distinct.map((omit) => ({ omit, compact: true })) }
  })
}
