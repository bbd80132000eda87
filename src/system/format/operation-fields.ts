import { decimal, type Field, type Section } from './field.ts'
import { callSection, serviceSection } from './fields.ts'

/** The settings that an operation takes from its service unless it declares them. */
const inheritedKeys = ['serviceTime', 'distribution', 'variation', 'cpuTime', 'errorRate'] as const

export type InheritedKey = (typeof inheritedKeys)[number]

const inheritedFields = inheritedKeys.map((key): readonly [string, Field] => {
  const field: Field = serviceSection.fields[key]!
  return [
    key,
    { ...field, help: `${field.help.replace(/ Defaults to .*/, '')} Defaults to the service’s.`, inherited: true },
  ]
})

const rateLimit: Section = serviceSection.sections!['rateLimit']!

export const operationSection: Section = {
  label: 'Operation',
  help: 'One kind of request, such as an endpoint or RPC method. All operations share the service’s workers, queue and CPU.',
  otherKeys: {
    label: 'Text to display instead of the name.',
    calls: 'The services that this operation calls, each with its settings.',
    patterns: serviceSection.otherKeys!['patterns']!,
    patternTimes: serviceSection.otherKeys!['patternTimes']!,
    publishes: serviceSection.otherKeys!['publishes']!,
    route: 'Services of which each request calls exactly one, after its `calls`.',
  },
  fields: {
    ...Object.fromEntries(inheritedFields),
    parallel: {
      ...serviceSection.fields['parallel']!,
      help: 'The operation makes all of its calls at once instead of in order.',
    },
  },
  sections: { rateLimit },
}

export const routeSection: Section = {
  ...callSection,
  label: 'Route entry',
  help: 'One destination of a weighted route. It takes every setting of a call, and its retries stay on this destination.',
  otherKeys: {
    ...callSection.otherKeys,
    failover:
      'The name of a group of entries, like an NGINX `upstream`. After a connection error or timeout, the request tries ' +
      'the group’s other entries in turn. Those with a weight of 0 are backups, and come last.',
  },
  fields: {
    weight: decimal('Weight', 'Requests choose this entry in proportion to its weight. 0 means never.', {
      default: 1,
      min: 0,
      max: 1_000_000,
      step: 1,
      realKey: 'backendRefs.weight',
    }),
    ...callSection.fields,
  },
}
