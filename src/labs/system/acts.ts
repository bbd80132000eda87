import { act, oneOf } from '../../contract/declare.ts'
import type { Act } from '../../contract/lab.ts'
import type { PlannedAct } from '../../contract/lesson.ts'
import type { Params } from '../../contract/param.ts'
import { controllerActs } from './controllers/acts.ts'
import { edgeMechanismsOf, mergeRecords, serviceMechanismsOf } from './mechanisms/index.ts'
import { recoverable, type SystemEvent } from './model/events.ts'
import type { System } from './model/system.ts'
import { CLIENTS, type Edge, type ServiceNode } from './model/topology.ts'
import { rangeOf } from './params.ts'
import type { NumberField } from './spec/field.ts'
import { faultSection } from './spec/fields.ts'
import { callKey } from './spec/settings.ts'
import type { FaultKind, FaultSpec } from './spec/types.ts'
import { plainTitle } from './titles.ts'

export type SystemAct = Act<Params, SystemEvent>
type Acts = Readonly<Record<string, SystemAct>>

/** The name of the argument that holds each fault's number. */
const argumentNames: Partial<Record<FaultKind, string>> = {
  slow: 'factor',
  errors: 'rate',
  crash: 'replicas',
  spike: 'factor',
}

/** Declares an act's argument with the same range as the fault has in `faults`. */
export function faultArgument(kind: FaultKind, value: number) {
  const field = faultSection.fields[kind] as NumberField
  const { help, label } = field
  return { [argumentNames[kind]!]: { kind: 'number', label, help, ...rangeOf(field, value), default: value } } as const
}

const faultNames = ['All faults', 'Slowdown', 'Errors', 'Crash', 'Bad release']

const serviceActs = ({ index: service, name }: ServiceNode, title: string, replicaActs: Acts): Acts => ({
  slow: act('faults', 'Slow down', 'Multiplies the service time of new requests until the service recovers.', {
    icon: 'snail',
    key: '',
    flag: `${title} {factor}× slower`,
    args: faultArgument('slow', 10),
    endedBy: `${name}.recover`,
    event: ({ factor }) => ({ type: 'slow', service, factor: factor! }),
  }),
  errors: act('faults', 'Inject errors', 'Makes a percentage of requests fail until the service recovers.', {
    icon: 'triangle-alert',
    key: '',
    flag: `${title} {rate} errors`,
    args: faultArgument('errors', 0.5),
    endedBy: `${name}.recover`,
    event: ({ rate }) => ({ type: 'errors', service, rate: rate! }),
  }),
  ...replicaActs,
  recover: act('faults', 'Recover', 'Ends the faults of this service. Queued requests and retries remain.', {
    icon: 'wrench',
    key: '',
    flag: `${title} recovers`,
    args: { fault: oneOf(0, 'Fault', 'The fault to end.', faultNames) },
    event: ({ fault }) => ({ type: 'recover', service, fault: recoverable[fault!]! }),
  }),
})

function callActs(system: System, call: Edge): Acts {
  const { spec, topology } = system
  const { from, index: edge, key, to } = call
  const link = `${plainTitle(topology.services[from]!)} → ${plainTitle(topology.services[to]!)}`
  return {
    cut: act('faults', 'Cut link', 'New attempts get no response until they time out or the link is restored.', {
      icon: 'unlink',
      key: '',
      flag: `${link} cut`,
      endedBy: `${key}.restore`,
      event: () => ({ type: 'cut', edge }),
    }),
    restore: act('faults', 'Restore link', 'Delivers new attempts and those that are still waiting.', {
      icon: 'link-2',
      key: '',
      flag: `${link} restored`,
      event: () => ({ type: 'restore', edge }),
    }),
    ...mergeRecords(edgeMechanismsOf(spec, call).map(({ acts }) => acts?.(system, call))),
  }
}

const trafficActs: Acts = {
  spike: act('load', 'Spike traffic', 'Multiplies the rate of every traffic source until the spike ends.', {
    scope: 'traffic',
    icon: 'users',
    key: '',
    flag: '{factor}× traffic',
    args: faultArgument('spike', 3),
    endedBy: 'endSpike',
    event: ({ factor }) => ({ type: 'spike', factor: factor! }),
  }),
  endSpike: act('load', 'End spike', 'Returns every traffic source to its own rate.', {
    scope: 'traffic',
    icon: 'rotate-ccw',
    key: '',
    flag: 'normal traffic',
    event: () => ({ type: 'spike', factor: 1 }),
  }),
}

/** Prefixes the keys of a service's or call's declarations, and sets their scope. */
export const scoped = <T extends object>(prefix: string, scope: string, items: Readonly<Record<string, T>>) =>
  Object.entries(items).map(([key, item]) => [`${prefix}.${key}`, { ...item, scope }] as const)

/** Creates the faults of every service and call, and the traffic spike. */
export function createActs(system: System): Acts {
  const { edges, services } = system.topology
  const calls = edges.filter(({ from }) => from !== CLIENTS)
  const replicaActs = (node: ServiceNode): Acts =>
    mergeRecords([
      controllerActs(node, system.spec.services[node.index]!, faultArgument('crash', 1)),
      ...serviceMechanismsOf(system.spec, node).map(({ acts }) => acts?.(system, node)),
    ])
  return {
    ...Object.fromEntries(
      services.flatMap((node) => scoped(node.name, node.name, serviceActs(node, plainTitle(node), replicaActs(node)))),
    ),
    ...Object.fromEntries(calls.flatMap((edge) => scoped(edge.key, edge.scope, callActs(system, edge)))),
    ...trafficActs,
  }
}

function planFault({ at, callee, for: duration, kind, service = '', value }: FaultSpec): readonly PlannedAct[] {
  const owner = callee === undefined ? service : callKey(service, callee)
  const argument = argumentNames[kind]
  const start = {
    at,
    do: kind === 'spike' ? kind : `${owner}.${kind}`,
    ...(argument && { with: { [argument]: value } }),
  }
  if (duration === undefined) return [start]
  const fault = (recoverable as readonly string[]).indexOf(kind)
  const end =
    fault > 0 ? { do: `${owner}.recover`, with: { fault } } : { do: kind === 'spike' ? 'endSpike' : `${owner}.restore` }
  return [start, { at: at + duration, ...end }]
}

/** Turns `faults` into acts. Where one fault ends as another begins, the end comes first. */
export const planFaults = (faults: readonly FaultSpec[]): readonly PlannedAct[] =>
  faults
    .toSorted((a, b) => a.at - b.at)
    .flatMap(planFault)
    .sort((a, b) => a.at - b.at)
