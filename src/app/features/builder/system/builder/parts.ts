import { formOf, type Section } from '../../../../../system/format/field.ts'
import { callSection, serviceSection, trafficSection } from '../../../../../system/format/fields.ts'
import { operationSection, routeSection } from '../../../../../system/format/operation-fields.ts'
import {
  aliasOf,
  callsOf,
  indexOperations,
  isRouted,
  operationsOf,
  outgoingOf,
  targetKey,
  titleOf,
} from '../../../../../system/format/operations.ts'
import { poolSection } from '../../../../../system/format/pool-fields.ts'
import { poolKey, trafficKey } from '../../../../../system/format/settings.ts'
import type { SystemSpec } from '../../../../../system/format/types.ts'
import { loadSetting, sourceRate } from '../../../../../system/mechanisms/closed-loop/settings.ts'
import { queueSection } from '../../../../../system/mechanisms/queue/format.ts'

/** A service, operation, call, traffic source or mechanism: one mapping of the system's text. */
export interface Part {
  /** The prefix of its parameters' keys. */
  readonly key: string
  readonly title: string
  readonly section: Section
  /** Its settings and mechanisms by key. */
  readonly values: object
}

/** Returns a service's label, as the graph shows it, or its name if it has none. */
export const serviceTitle = ({ services }: SystemSpec, name: string): string =>
  services.find((service) => service.name === name)?.label ?? name

export const listServices = (spec: SystemSpec): readonly Part[] =>
  spec.services.map((values) => ({
    key: values.name,
    title: serviceTitle(spec, values.name),
    section: serviceSection,
    values,
  }))

/** The named operations. */
export const listOperations = ({ services }: SystemSpec): readonly Part[] =>
  services.flatMap((service) =>
    operationsOf(service)
      .slice(1)
      .map((operation, index) => ({
        key: operation.key,
        title: titleOf(operation),
        section: operationSection,
        values: service.operations![index]!,
      })),
  )

/** What a call can come from or go to: each service, which stands for its default operation, and its named ones. */
const listEndpoints = ({ services }: SystemSpec): readonly Pick<Part, 'key' | 'title'>[] =>
  services.flatMap(operationsOf).map((operation) => ({ key: operation.key, title: titleOf(operation) }))

export function listCalls(spec: SystemSpec): readonly Part[] {
  const operations = indexOperations(spec)
  return spec.services.flatMap(callsOf).map(({ call, key, operation }) => ({
    key,
    title: `${titleOf(operation)} → ${titleOf(operations.get(targetKey(call))!)}${aliasOf(call)}`,
    section: isRouted(call) ? routeSection : callSection,
    values: call,
  }))
}

export function listSources(spec: SystemSpec): readonly Part[] {
  const operations = indexOperations(spec)
  return spec.traffic.map((values, index) => ({
    key: trafficKey(index),
    title: `Traffic to ${titleOf(operations.get(targetKey(values))!)}`,
    section: formOf(trafficSection, (key) => (key in values ? true : undefined)),
    values,
  }))
}

export const listQueues = ({ queues = [] }: SystemSpec): readonly Part[] =>
  queues.map((values) => ({ key: values.name, title: values.label ?? values.name, section: queueSection, values }))

/** Everything that an arrow can connect: the clients, services, operations and queues. */
export const listNodes = (spec: SystemSpec): readonly Pick<Part, 'key' | 'title'>[] => [
  { key: 'traffic', title: 'Clients' },
  ...listEndpoints(spec),
  ...listQueues(spec),
]

export const nodeTitle = (spec: SystemSpec, node: string): string =>
  listNodes(spec).find(({ key }) => key === node)?.title ?? node

export const readValue = ({ values }: Part, name: string): unknown => (values as Record<string, unknown>)[name]

/** A mechanism that a part has or can get. Without `values` it is absent. */
type Mechanism = Omit<Part, 'values'> & { readonly values: object | undefined }

/** A service can have a pool for each service that it calls. */
function listPools(spec: SystemSpec, { key }: Part): readonly Mechanism[] {
  const service = spec.services.find(({ name }) => name === key)
  if (!service) return []
  const { pools = [] } = service
  const targets = new Set([...pools, ...outgoingOf(service).map(({ call }) => call)].map(({ to }) => to))
  return [...targets].map((target) => ({
    key: poolKey(key, target),
    title: `Connection pool for ${serviceTitle(spec, target)}`,
    section: poolSection,
    values: pools.find(({ to }) => to === target),
  }))
}

export const listPossibleMechanisms = (spec: SystemSpec, part: Part): readonly Mechanism[] => [
  ...Object.entries(part.section.sections ?? {}).map(([name, base]) => {
    const values = (readValue(part, name) || undefined) as Readonly<Record<string, unknown>> | undefined
    const section = formOf(base, (key) => values?.[key])
    return { key: `${part.key}.${name}`, title: section.label, section, values }
  }),
  ...listPools(spec, part),
]

/** The mechanisms that a part has. */
export const listMechanisms = (spec: SystemSpec, part: Part): readonly Part[] =>
  listPossibleMechanisms(spec, part).flatMap(({ values, ...rest }) => (values ? { ...rest, values } : []))

/** The services that can hold the cache with this key: all but the two ends of its call. */
export function listCacheServers(spec: SystemSpec, cache: string): readonly Part[] {
  const { call, operation } = spec.services.flatMap(callsOf).find(({ key }) => `${key}.cache` === cache)!
  return listServices(spec).filter(({ key }) => key !== call.to && key !== operation.service.name)
}

/** The requests per second of all traffic sources. */
export const totalRate = ({ traffic }: SystemSpec): number =>
  traffic.reduce((sum, source) => sum + sourceRate(source), 0)

/** The parameters that set the load: those of the traffic sources, and of the queues that have a rate of their own. */
export const listLoadKeys = ({ queues = [], traffic }: SystemSpec): readonly string[] => [
  ...traffic.map((source, index) => `${trafficKey(index)}.${loadSetting(source)}`),
  ...queues.filter(({ rate }) => rate > 0).map(({ name }) => `${name}.rate`),
]
