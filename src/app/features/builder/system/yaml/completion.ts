import { type Address, parseKey } from '../../../../../system/format/address.ts'
import { type Field, keysOf, type Section } from '../../../../../system/format/field.ts'
import {
  callSection,
  faultSection,
  serviceSection,
  systemSection,
  trafficSection,
} from '../../../../../system/format/fields.ts'
import { operationSection, routeSection } from '../../../../../system/format/operation-fields.ts'
import { poolSection } from '../../../../../system/format/pool-fields.ts'
import { toYamlValue } from '../../../../../system/format/write.ts'
import { queueSection } from '../../../../../system/mechanisms/queue/format.ts'
import { findCursorContext, listKeys } from './cursor-context.ts'

export interface Completion {
  readonly label: string
  /** The text to insert. */
  readonly apply: string
  readonly detail?: string
  readonly info?: string
}

function sectionOf(address: Address): Section | undefined {
  if (address.kind === 'call') return address.list === 'route' ? routeSection : callSection
  const sections: Partial<Record<Address['kind'], Section>> = {
    service: serviceSection,
    operation: operationSection,
    pool: poolSection,
  }
  return sections[address.kind]
}

const descend = (section: Section | undefined, path: readonly string[]): Section | undefined =>
  path.reduce((parent, key) => parent?.sections?.[key], section)

function sectionAt([top, ...steps]: readonly string[]): Section | undefined {
  if (top === undefined) return systemSection
  if (top === 'queues') return steps.length === 1 ? queueSection : undefined
  if (top !== 'services') return descend({ traffic: trafficSection, faults: faultSection }[top], steps)
  if (steps.length === 0) return undefined
  const { address, rest } = parseKey(steps.join('.'))
  return descend(sectionOf(address), rest)
}

/** Finds the keys of the mapping at a path without parsing, because the text is usually incomplete. */
const findKeys = (text: string, path: readonly string[]): readonly string[] =>
  listKeys(text).flatMap((found) => (found.path.join() === path.join() ? found.key : []))

/** Finds the service whose operation is being typed: the entry's `to` or `service`, or else the name of the call. */
function findTarget(text: string, offset: number, path: readonly string[]): string | undefined {
  const before = text.slice(0, offset)
  const start = Math.max(before.lastIndexOf('{'), before.lastIndexOf('- '), before.lastIndexOf(`${path.at(-1)}:`))
  const entry = before.slice(start) + /^[^}\n]*/.exec(text.slice(offset))![0]
  return /\b(?:to|service|consumer): +([^\s,}]+)/.exec(entry)?.[1] ?? path.at(-1)
}

function keyCompletion(section: Section, key: string): Completion {
  const field = section.fields[key]
  const initial = field?.default === undefined || field.inherited ? undefined : toYamlValue(field, field.default)
  return {
    label: key,
    apply: `${key}: `,
    info: (field ?? section.sections?.[key])?.help ?? section.otherKeys?.[key] ?? '',
    ...(initial !== undefined && { detail: `default ${initial as string}` }),
  }
}

function valueCompletions(field: Field | undefined): readonly Completion[] {
  if (field?.kind === 'switch') return ['true', 'false'].map((label) => ({ label, apply: label }))
  if (field?.kind !== 'choice') return []
  return Object.entries(field.options).map(([label, [, info]]) => ({ label, apply: label, info }))
}

/** Lists the keys, options or service names that can start at an offset of a system's text. */
export function listCompletions(text: string, offset: number): readonly Completion[] {
  const context = findCursorContext(text.slice(0, offset))
  if (!context) return []
  const { path, key } = context
  const section = sectionAt(path)
  const wantsCallee =
    key === undefined && !section && path.length > 2 && ['calls', 'route', 'pools'].includes(path.at(-1) ?? '')
  if (wantsCallee || ['to', 'service', 'cut', 'flush', 'server', 'consumer'].includes(key ?? '')) {
    const names = findKeys(text, ['services']).filter((name) => !wantsCallee || name !== path[1])
    return names.map((label) => ({ label, apply: label, detail: 'service' }))
  }
  if ((key ?? path.at(-1)) === 'publishes' || (key === 'queue' && path[0] === 'faults'))
    return findKeys(text, ['queues']).map((label) => ({ label, apply: label, detail: 'queue' }))
  if (key === 'operation') {
    const names = findKeys(text, ['services', findTarget(text, offset, path) ?? '', 'operations'])
    return names.map((label) => ({ label, apply: label, detail: 'operation' }))
  }
  if (!section) return []
  const whenFalse = section.sections?.[key ?? '']?.whenFalse
  if (whenFalse) return [{ label: 'false', apply: 'false', info: whenFalse }]
  const variant = section.variant?.section ?? section
  if (key !== undefined) return valueCompletions(section.fields[key] ?? variant.fields[key])
  const own = keysOf(section)
  return [
    ...own.map((name) => keyCompletion(section, name)),
    ...keysOf(variant).flatMap((name) => (own.includes(name) ? [] : keyCompletion(variant, name))),
  ]
}
