import { searchBreadthFirst } from '../../../../base/graph.ts'
import type { Section } from '../../../../labs/system/spec/field.ts'
import { callSection, serviceSection, trafficSection } from '../../../../labs/system/spec/fields.ts'
import { callKey, trafficKey } from '../../../../labs/system/spec/settings.ts'
import type { SystemSpec } from '../../../../labs/system/spec/types.ts'

/** A service, call, traffic source or mechanism: one mapping of the system's text. */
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

export const listCalls = (spec: SystemSpec): readonly Part[] =>
  spec.services.flatMap(({ name, calls }) =>
    calls.map((values) => ({
      key: callKey(name, values.to),
      title: `${serviceTitle(spec, name)} → ${serviceTitle(spec, values.to)}`,
      section: callSection,
      values,
    })),
  )

export const listSources = (spec: SystemSpec): readonly Part[] =>
  spec.traffic.map((values, index) => ({
    key: trafficKey(index),
    title: `Traffic to ${serviceTitle(spec, values.to)}`,
    section: trafficSection,
    values,
  }))

export const readValue = ({ values }: Part, name: string): unknown => (values as Record<string, unknown>)[name]

/** The mechanisms that a part has. */
export const listMechanisms = (part: Part): readonly Part[] =>
  Object.entries(part.section.sections ?? {}).flatMap(([name, section]) => {
    const values = readValue(part, name) as object | undefined
    return values ? { key: `${part.key}.${name}`, title: section.label, section, values } : []
  })

/** Returns these services and all that they call, directly or through others. */
function findReachable({ services }: SystemSpec, from: readonly string[]): ReadonlySet<string> {
  return searchBreadthFirst(from, (name) =>
    (services.find((service) => service.name === name)?.calls ?? []).map(({ to }) => to),
  )
}

/** Suggests a call that is new and forms no cycle, from the preferred service if it has one. */
export function suggestCall(spec: SystemSpec, preferred: string): { from: string; to: string } | undefined {
  const possible = spec.services.flatMap(({ name: from, calls }) =>
    spec.services
      .filter(({ name }) => !calls.some(({ to }) => to === name) && !findReachable(spec, [name]).has(from))
      .map(({ name: to }) => ({ from, to })),
  )
  return (
    possible.findLast(({ from }) => from === preferred) ?? possible.find(({ to }) => to === preferred) ?? possible[0]
  )
}
