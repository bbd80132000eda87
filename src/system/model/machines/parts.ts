import { formatDuration } from '../../../base/units.ts'
import { hpaFlow } from '../../../engines/autoscaling/hpa-flow.ts'
import { codelMachine } from '../../../engines/backpressure/codel-machine.ts'
import { entryMachine } from '../../../engines/cache/machine.ts'
import { breakerMachine } from '../../../engines/circuit-breaker/machine.ts'
import { containerMachine } from '../../../engines/health/container-machine.ts'
import { rolloutMachine } from '../../../engines/rollout/machine.ts'
import type { DiagramDefinition } from '../../../machine/mermaid.ts'
import { createPartRegistry, type Drawable, type PartRegistry, type PartText } from '../../../machine/part.ts'
import { findGuesses } from '../../format/guesses.ts'
import type { CallSpec, ServiceSpec, SystemSpec } from '../../format/types.ts'
import { ejectionMachine } from '../../mechanisms/outlier-detection/machine.ts'
import { type PoolParts, poolMachine } from '../../mechanisms/pool/machine.ts'
import { listPools } from '../../mechanisms/pool/plan.ts'
import { messageMachine } from '../../mechanisms/queue/machine.ts'
import { PROGRESS_DEADLINE } from '../controllers/deployment.ts'
import { type Edge, edgeSpec, type QueueNode, type ServiceNode, type Topology } from '../topology.ts'
import { callMachine } from './call.ts'
import { requestMachine } from './request.ts'
import { queuedStatusMachine, statusMachine, withGuessedInputs } from './status.ts'

/**
 * Returns a copy of a shared diagram whose log messages name one service or call. Its labels are unchanged, so every
 * copy has the same drawing.
 */
function bindDiagram<D extends Drawable>(diagram: D, subject: string, overrides: Partial<PartText> = {}): D {
  // Braces in a label would be read as placeholders.
  const prefix = subject.replaceAll('{', '(').replaceAll('}', ')')
  return {
    ...diagram,
    partText(key: string): PartText {
      const text = diagram.partText(key)
      return {
        ...text,
        ...overrides,
        message: `${prefix}: ${text.message ?? text.description}`,
        ...(text.flaggedMessage && { flaggedMessage: `${prefix}: ${text.flaggedMessage}` }),
      }
    },
  }
}

/** The release lifecycle, with constants in place of the parameters that its rules mention. */
const deploymentMachine: typeof rolloutMachine = {
  ...rolloutMachine,
  partText(key) {
    const text = rolloutMachine.partText(key)
    const rule = text.rule?.replace('{deadline}', formatDuration(PROGRESS_DEADLINE)).replace('{failureLimit}', '0')
    return { ...text, ...(rule && { rule }) }
  },
}

/** The container lifecycle without uptimes, because the first replicas started at an unknown time before the run. */
const podMachine: typeof containerMachine = {
  ...containerMachine,
  partText(key) {
    const text = containerMachine.partText(key)
    const rule = 'restart backoff: {wait}'
    if (key !== 'crashes') return key === 'stops' ? { ...text, rule } : text
    return {
      ...text,
      rule,
      message: 'Pod {container} crashed and restarts in {wait}',
      flaggedMessage: 'Pod {container} crashed and stays down until the fault ends',
    }
  },
}

// A diagram's key is its owner and its kind, such as `orders-request` or `web-orders-breaker`. Kinds contain no hyphen
// and differ between services and edges, so keys are unique.

const serviceDiagrams = ({ title }: ServiceNode, { autoscaler, loadShedding }: ServiceSpec) => ({
  request: bindDiagram(requestMachine, title),
  codel: loadShedding?.policy === 'codel' ? bindDiagram(codelMachine, title) : undefined,
  pods: bindDiagram(podMachine, title),
  autoscaler: autoscaler && bindDiagram(hpaFlow, title),
  rollout: bindDiagram(deploymentMachine, title),
})

const isReplicated = (service: ServiceSpec | undefined): boolean =>
  service !== undefined && (service.replicas > 1 || service.autoscaler !== undefined)

const edgeDiagrams = (
  { title }: Edge,
  { breaker, cache, outlierDetection }: Partial<CallSpec>,
  caller: ServiceSpec | undefined,
) => ({
  call: bindDiagram(callMachine, title),
  breaker: breaker && bindDiagram(breakerMachine, isReplicated(caller) ? `${title}, in one replica` : title),
  outliers: outlierDetection && bindDiagram(ejectionMachine, isReplicated(caller) ? `${title}, in one caller` : title),
  cache: cache && bindDiagram(entryMachine, title, { quiet: true }),
})

type PartsOf<D> = D extends { readonly partNames: readonly (infer K extends string)[] }
  ? Readonly<Record<K, number>>
  : undefined
type PartsByKind<Diagrams> = { readonly [Kind in keyof Diagrams]: PartsOf<Diagrams[Kind]> }

/** Part indices by diagram kind. A kind is undefined if its mechanism is not declared. */
export type ServiceParts = PartsByKind<ReturnType<typeof serviceDiagrams>>
export type EdgeParts = PartsByKind<ReturnType<typeof edgeDiagrams>>

export interface SystemParts {
  readonly registry: PartRegistry<Readonly<Record<string, DiagramDefinition>>>
  readonly status: PartsOf<typeof statusMachine>
  readonly services: readonly ServiceParts[]
  readonly edges: readonly EdgeParts[]
  readonly pools: readonly PoolParts[]
  readonly queues: readonly PartsOf<typeof messageMachine>[]
}

export const serviceDiagramKey = ({ name }: ServiceNode, kind: keyof ServiceParts): string => `${name}-${kind}`
export const queueDiagramKey = ({ name }: QueueNode): string => `${name}-message`
export const edgeDiagramKey = ({ id }: Edge, kind: keyof EdgeParts): string => `${id}-${kind}`

/** Registers one copy of each diagram for every service and edge that has its mechanism. */
export function createSystemParts(spec: SystemSpec, { edges, queues, services }: Topology): SystemParts {
  const owners: readonly (readonly [string, Readonly<Record<string, DiagramDefinition | undefined>>])[] = [
    ...services.map((node) => [node.name, serviceDiagrams(node, spec.services[node.index]!)] as const),
    ...edges.map((edge) => [edge.id, edgeDiagrams(edge, edgeSpec(spec, edge), spec.services[edge.from])] as const),
  ]
  const status = queues.length > 0 ? queuedStatusMachine : statusMachine
  const diagrams: Record<string, DiagramDefinition> = {
    status: findGuesses(spec).length > 0 ? withGuessedInputs(status) : status,
  }
  for (const [owner, kinds] of owners)
    for (const [kind, diagram] of Object.entries(kinds)) if (diagram) diagrams[`${owner}-${kind}`] = diagram
  const pools = listPools(spec)
  for (const { id, title } of pools) diagrams[`${id}-pool`] = bindDiagram(poolMachine, `Pool ${title}`)
  for (const node of queues) diagrams[queueDiagramKey(node)] = bindDiagram(messageMachine, node.title)
  const registry = createPartRegistry(diagrams)
  const partsOf = (key: string): unknown => registry.parts[key]
  const parts: readonly unknown[] = owners.map(([owner, kinds]) =>
    Object.fromEntries(Object.keys(kinds).map((kind) => [kind, partsOf(`${owner}-${kind}`)])),
  )
  return {
    registry,
    status: partsOf('status') as SystemParts['status'],
    queues: queues.map((node) => partsOf(queueDiagramKey(node))) as SystemParts['queues'],
    services: parts.slice(0, services.length) as ServiceParts[],
    edges: parts.slice(services.length) as EdgeParts[],
    pools: pools.map(({ id }) => partsOf(`${id}-pool`)) as PoolParts[],
  }
}
