import { formatNumber } from '../../base/units.ts'
import { act, oneOf } from '../../contract/declare.ts'
import type { Act } from '../../contract/lab.ts'
import type { Params } from '../../contract/param.ts'
import type { PlannedAct } from '../../contract/preset.ts'
import type { NumberField } from '../format/field.ts'
import { faultSection } from '../format/fields.ts'
import type { FaultKind, FaultSpec } from '../format/types.ts'
import { edgeMechanismsOf, mergeRecords, serviceMechanismsOf } from '../mechanisms/index.ts'
import { controllerActs } from '../model/controllers/acts.ts'
import { type FaultTarget, recoverable, type SystemEvent } from '../model/events.ts'
import type { System } from '../model/system.ts'
import { operationTitle, plainTitle } from '../model/titles.ts'
import { CLIENTS, type Edge, type OperationNode, type QueueNode, type ServiceNode } from '../model/topology.ts'
import { rangeOf } from './params.ts'

export type SystemAct = Act<Params, SystemEvent>
type Acts = Readonly<Record<string, SystemAct>>

/** The name of the argument that holds each fault's number. */
export const argumentNames: Partial<Record<FaultKind, string>> = {
  slow: 'factor',
  errors: 'rate',
  crash: 'replicas',
  spike: 'factor',
  burst: 'messages',
}

/** Declares an act's argument with the same range as the fault has in `faults`. */
export function faultArgument(kind: FaultKind, value: number) {
  const field = faultSection.fields[kind] as NumberField
  const { help, label } = field
  return { [argumentNames[kind]!]: { kind: 'number', label, help, ...rangeOf(field, value), default: value } } as const
}

/** The argument of `slow` and `errors` that limits them to some replicas. */
const affectedReplicas = {
  kind: 'number',
  label: 'Affected replicas',
  help: 'How many of the current replicas the fault affects. 0 means all, including later ones.',
  ...rangeOf({ ...(faultSection.fields['replicas'] as NumberField), min: 0, valueNames: { 0: 'All' } }, 0),
  default: 0,
  advanced: true,
} as const

const faultNames = ['All faults', 'Slowdown', 'Errors', 'Crash', 'Bad release']
/** The acts that each of those ends, after the first. */
const faultActs = [['slow', 'stuck'], ['errors'], ['crash'], ['badRelease']]

/** The faults of a service, or of one of its named operations. */
function serviceActs(node: OperationNode, replicaActs: Acts): Acts {
  const isNamed = node.name !== undefined
  const target: FaultTarget = { service: node.service, ...(isNamed && { operation: node.index }) }
  const title = operationTitle(node)
  const extent: Record<string, typeof affectedReplicas> = isNamed ? {} : { replicas: affectedReplicas }
  const noun = isNamed ? 'operation' : 'service'
  return {
    slow: act('faults', 'Slow down', `Multiplies the service time of new requests until the ${noun} recovers.`, {
      icon: 'snail',
      key: '',
      flag: `${title} {factor}× slower`,
      args: { ...faultArgument('slow', 10), ...extent },
      endedBy: `${node.key}.recover`,
      event: ({ factor, replicas }) => ({ type: 'slow', ...target, factor: factor!, ...(replicas && { replicas }) }),
    }),
    errors: act('faults', 'Inject errors', `Makes a percentage of requests fail until the ${noun} recovers.`, {
      icon: 'triangle-alert',
      key: '',
      flag: `${title} {rate} errors`,
      args: { ...faultArgument('errors', 0.5), ...extent },
      endedBy: `${node.key}.recover`,
      event: ({ rate, replicas }) => ({ type: 'errors', ...target, rate: rate!, ...(replicas && { replicas }) }),
    }),
    ...replicaActs,
    recover: act('faults', 'Restore', `Ends the faults of this ${noun}. Queued requests and retries remain.`, {
      icon: 'wrench',
      key: '',
      flag: `${title} fault ends`,
      args: { fault: oneOf(0, 'Fault', 'The fault to end.', isNamed ? faultNames.slice(0, 3) : faultNames) },
      ends: ({ fault }, key) => faultActs[fault! - 1]?.some((name) => key === `${node.key}.${name}`) ?? true,
      event: ({ fault }) => ({ type: 'recover', ...target, fault: recoverable[fault!]! }),
    }),
  }
}

/** A stuck replica is slowed down by the largest factor that `faults` can express. */
export const STUCK = { factor: (faultSection.fields['slow'] as NumberField).max, replicas: 1 } as const

const stuckAct = (node: ServiceNode): SystemAct =>
  act(
    'faults',
    'Stall one replica',
    `One replica still accepts requests, but takes ${formatNumber(STUCK.factor)} times as long until the service recovers.`,
    {
      icon: 'hourglass',
      key: '',
      flag: `one replica of ${plainTitle(node)} stuck`,
      endedBy: `${node.name}.recover`,
      event: () => ({ type: 'slow', service: node.index, ...STUCK }),
    },
  )

function callActs(system: System, call: Edge): Acts {
  const { spec, topology } = system
  const { fromOperation, index: edge, key, operation } = call
  const link = `${operationTitle(topology.operations[fromOperation]!)} → ${operationTitle(topology.operations[operation]!)}`
  const noun = call.lookupFor === undefined ? 'link' : 'cache link'
  return {
    cut: act('faults', `Cut ${noun}`, 'New attempts get no response until they time out or the link is restored.', {
      icon: 'unlink',
      key: '',
      flag: `${link} cut`,
      endedBy: `${key}.restore`,
      event: () => ({ type: 'cut', edge }),
    }),
    restore: act('faults', `Restore ${noun}`, 'Delivers new attempts and those that are still waiting.', {
      icon: 'link-2',
      key: '',
      flag: `${link} restored`,
      event: () => ({ type: 'restore', edge }),
    }),
    ...mergeRecords(edgeMechanismsOf(spec, call).map(({ acts }) => acts?.(system, call))),
  }
}

const queueActs = (node: QueueNode): Acts => ({
  burst: act('load', 'Publish a burst', 'Producers outside the system publish many messages at once.', {
    icon: 'megaphone',
    key: '',
    flag: `{messages} to ${plainTitle(node)}`,
    args: faultArgument('burst', 100),
    event: ({ messages }) => ({ type: 'burst', queue: node.index, messages: messages! }),
  }),
})

const trafficActs: Acts = {
  spike: act(
    'load',
    'Spike traffic',
    'Multiplies the rate or the clients of every traffic source until the spike ends.',
    {
      scope: 'traffic',
      icon: 'users',
      key: '',
      flag: '{factor}× traffic',
      args: faultArgument('spike', 3),
      endedBy: 'endSpike',
      event: ({ factor }) => ({ type: 'spike', factor: factor! }),
    },
  ),
  endSpike: act('load', 'End spike', 'Returns every traffic source to its own rate.', {
    scope: 'traffic',
    icon: 'rotate-ccw',
    key: '',
    flag: 'normal traffic',
    event: () => ({ type: 'spike', factor: 1 }),
  }),
}

/** The spike of one traffic source among several. */
function sourceActs({ topology }: System, { index: edge, key, operation }: Edge): Acts {
  const target = operationTitle(topology.operations[operation]!)
  return {
    spike: act('load', 'Spike this source', 'Multiplies the rate of this traffic source until its spike ends.', {
      icon: 'users',
      key: '',
      flag: `{factor}× traffic to ${target}`,
      args: faultArgument('spike', 3),
      endedBy: `${key}.endSpike`,
      event: ({ factor }) => ({ type: 'spike', edge, factor: factor! }),
    }),
    endSpike: act('load', 'End its spike', 'Returns this traffic source to its own rate.', {
      icon: 'rotate-ccw',
      key: '',
      flag: `normal traffic to ${target}`,
      event: () => ({ type: 'spike', edge, factor: 1 }),
    }),
  }
}

/** Prefixes the keys of a service's or call's declarations, and sets their scope. */
export const scoped = <T extends object>(prefix: string, scope: string, items: Readonly<Record<string, T>>) =>
  Object.entries(items).map(([key, item]) => [`${prefix}.${key}`, { ...item, scope }] as const)

/** Creates the faults of every service and call, and the traffic spike. */
export function createActs(system: System): Acts {
  const { edges, operations, queues, services } = system.topology
  const sources = edges.filter(({ from }) => from === CLIENTS)
  const calls = edges.filter(({ from }) => from !== CLIENTS)
  const replicaActs = (node: ServiceNode): Acts =>
    mergeRecords([
      controllerActs(node, system.spec.services[node.index]!, faultArgument('crash', 1)),
      { stuck: stuckAct(node) },
      ...serviceMechanismsOf(system.spec, node).map(({ acts }) => acts?.(system, node)),
    ])
  return {
    ...Object.fromEntries(
      operations.flatMap((node) =>
        scoped(
          node.key,
          node.key,
          serviceActs(node, node.name === undefined ? replicaActs(services[node.index]!) : {}),
        ),
      ),
    ),
    ...Object.fromEntries(calls.flatMap((edge) => scoped(edge.key, edge.scope, callActs(system, edge)))),
    ...Object.fromEntries(queues.flatMap((node) => scoped(node.name, node.name, queueActs(node)))),
    ...trafficActs,
    ...Object.fromEntries(
      (sources.length > 1 ? sources : []).flatMap((edge) => scoped(edge.key, edge.scope, sourceActs(system, edge))),
    ),
  }
}

function planFault({ at, for: duration, kind, replicas, set = {}, targets, value }: FaultSpec): readonly PlannedAct[] {
  if (kind === 'set') return [{ at, set }]
  const argument = argumentNames[kind]
  const fault = (recoverable as readonly string[]).indexOf(kind)
  return (targets.length > 0 ? targets.map((target) => `${target}.`) : ['']).flatMap((prefix) => {
    const start = {
      at,
      do: prefix + kind,
      ...(argument && { with: { [argument]: value, ...(replicas && { replicas }) } }),
    }
    if (duration === undefined) return [start]
    const end =
      fault > 0
        ? { do: `${prefix}recover`, with: { fault } }
        : { do: prefix + (kind === 'spike' ? 'endSpike' : 'restore') }
    return [start, { at: at + duration, ...end }]
  })
}

/** Turns `faults` into acts. Where one fault ends as another begins, the end comes first. */
export const planFaults = (faults: readonly FaultSpec[]): readonly PlannedAct[] =>
  faults
    .toSorted((a, b) => a.at - b.at)
    .flatMap(planFault)
    .sort((a, b) => a.at - b.at)
