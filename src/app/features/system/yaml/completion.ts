import { type Address, parseKey } from '../../../../labs/system/spec/address.ts'
import { type Field, keysOf, type Section } from '../../../../labs/system/spec/field.ts'
import {
  callSection,
  faultSection,
  serviceSection,
  systemSection,
  trafficSection,
} from '../../../../labs/system/spec/fields.ts'
import { toYamlValue } from '../../../../labs/system/spec/write.ts'
import { findCursorContext } from './cursor-context.ts'

export interface Completion {
  readonly label: string
  /** The text to insert. */
  readonly apply: string
  readonly detail?: string
  readonly info?: string
}

const sections: Partial<Record<Address['kind'], Section>> = { service: serviceSection, call: callSection }

const descend = (section: Section | undefined, path: readonly string[]): Section | undefined =>
  path.reduce((parent, key) => parent?.sections?.[key], section)

function sectionAt([top, ...steps]: readonly string[]): Section | undefined {
  if (top === undefined) return systemSection
  if (top !== 'services') return descend({ traffic: trafficSection, faults: faultSection }[top], steps)
  if (steps.length === 0) return undefined
  const { address, rest } = parseKey(steps.join('.'))
  return descend(sections[address.kind], rest)
}

/** Finds the declared services without parsing, because the text is usually incomplete. */
function findServiceNames(text: string): readonly string[] {
  return [...text.matchAll(/([^\s{}[\],:#]+):(?=\s)/g)].flatMap(({ 1: name = '', index }) => {
    const isNested = /^\s{5}/.test(text.slice(text.lastIndexOf('\n', index) + 1, index))
    return !isNested && findCursorContext(text.slice(0, index))?.path.join() === 'services' ? name : []
  })
}

function keyCompletion(section: Section, key: string): Completion {
  const field = section.fields[key]
  const initial = field?.default === undefined ? undefined : toYamlValue(field, field.default)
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
  const wantsCallee = key === undefined && path.length === 3 && path[2] === 'calls'
  if (wantsCallee || ['to', 'service', 'cut', 'flush'].includes(key ?? '')) {
    const names = findServiceNames(text).filter((name) => !wantsCallee || name !== path[1])
    return names.map((label) => ({ label, apply: label, detail: 'service' }))
  }
  if (!section) return []
  return key === undefined
    ? keysOf(section).map((name) => keyCompletion(section, name))
    : valueCompletions(section.fields[key])
}
