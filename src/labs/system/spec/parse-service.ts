import { dropControlCharacters } from '../../../base/text.ts'
import { formatDuration, formatNumber } from '../../../base/units.ts'
import { callFormats, checkMechanisms, serviceFormats } from '../mechanisms/formats.ts'
import { fillDerivedDefaults } from './derived-defaults.ts'
import { callSection, serviceSection } from './fields.ts'
import { MAX_EDGES, MAX_LABEL_LENGTH, MAX_NAME_LENGTH } from './limits.ts'
import type { Entry, Mapping, SpecReader } from './reader.ts'
import type { CallSpec, ServiceSpec } from './types.ts'
import { quote, suggest } from './values.ts'

/** A service with the positions that checks across services report. */
export interface ParsedService {
  readonly spec: ServiceSpec
  readonly entry: Entry
  readonly calls: readonly Entry[]
}

/** Returns why a service cannot have this name, if it cannot. */
export function findNameProblem(name: string): string | undefined {
  if (name === 'traffic') return 'The name “traffic” is reserved for traffic sources. Choose another name.'
  if (name.length > MAX_NAME_LENGTH) return `The name ${quote(name)} is longer than ${MAX_NAME_LENGTH} characters.`
  if (/^[\p{L}\p{M}\p{N}_-]+$/u.test(name)) return undefined
  return `The name ${quote(name)} may contain only letters, digits, “-” and “_”. Set “label” in the YAML to show other text.`
}

/** Reads a title or label. Control characters are dropped, because they would reach terminals and exported files. */
export function readLabel(reader: SpecReader, entry: Entry | undefined): string | undefined {
  const text = entry && reader.text(entry)
  if (entry && text && text.length > MAX_LABEL_LENGTH)
    reader.report(entry, `${quote(entry.key)} is longer than ${MAX_LABEL_LENGTH} characters.`)
  return (text && dropControlCharacters(text)) || undefined
}

/** Reports a reference to a service that is not declared. */
export function checkReference(reader: SpecReader, entry: Entry, name: string, names: readonly string[]): void {
  if (!names.includes(name)) reader.report(entry, `Unknown service ${quote(name)}. ${suggest(name, names)}`)
}

export function readService(reader: SpecReader, entry: Entry, names: readonly string[]): ParsedService {
  const name = entry.key
  const problem = findNameProblem(name)
  if (problem) reader.report(entry, problem)
  const mapping = reader.section(entry, serviceSection, `service ${quote(name)}`)
  const label = readLabel(reader, mapping.entries.get('label'))
  const declared = mapping.entries.get('calls')
  const listed = declared ? callEntries(reader, declared) : []
  const calls = listed.length > MAX_EDGES ? [] : listed
  if (calls !== listed)
    reader.report(
      entry,
      `The system is too large: ${quote(name)} has ${formatNumber(listed.length)} calls, and the limit is ${MAX_EDGES}.`,
    )
  fillImpliedValues(mapping)
  const spec = {
    name,
    ...(label && { label }),
    ...mapping.values,
    calls: calls.map((call) => readCall(reader, call, name, names)),
  } as unknown as ServiceSpec
  checkService(reader, spec, mapping)
  checkMechanisms(serviceFormats, reader, mapping, spec)
  return { spec, entry, calls }
}

/** `calls` is a mapping from names to settings, or a list of names. */
function callEntries(reader: SpecReader, calls: Entry): readonly Entry[] {
  if (!reader.isList(calls)) return reader.entries(calls)
  const found = new Map<string, Entry>()
  for (const item of reader.items(calls)) {
    const key = reader.text({ ...item, key: 'calls item' })
    if (key === undefined) continue
    if (found.has(key)) reader.report(item, `Duplicate call to ${quote(key)}. Remove one of the two.`)
    found.set(key, { key, offset: item.offset, node: null })
  }
  return [...found.values()]
}

/** Fills in the defaults that depend on other fields. */
function fillImpliedValues(mapping: Mapping): void {
  const { values } = mapping
  if (values['cpuTime'] !== undefined && values['cpuRequest'] === undefined) values['cores'] ??= 1
  fillDerivedDefaults(mapping)
}

/** Reports values that contradict each other, and keys that would have no effect. */
function checkService(reader: SpecReader, spec: ServiceSpec, { entries }: Mapping): void {
  const { cpuTime, distribution, serviceTime } = spec
  const report = (entry: Entry | undefined, message: string): void => entry && reader.report(entry, message)
  if (cpuTime !== undefined && cpuTime > serviceTime)
    report(
      entries.get('cpuTime'),
      `“cpuTime” is part of “serviceTime” and cannot exceed ${formatDuration(serviceTime)}.`,
    )
  if (distribution === 'constant' || distribution === 'exponential')
    report(entries.get('variation'), '“variation” applies only to the lognormal and pareto distributions.')
}

function readCall(reader: SpecReader, entry: Entry, caller: string, names: readonly string[]): CallSpec {
  checkReference(reader, entry, entry.key, names)
  const place = `the call from ${quote(caller)} to ${quote(entry.key)}`
  const mapping = reader.section(entry, callSection, place)
  fillDerivedDefaults(mapping)
  const call = { to: entry.key, ...mapping.values } as CallSpec
  checkMechanisms(callFormats, reader, mapping, call)
  return call
}
