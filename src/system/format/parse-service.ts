import { checkMechanisms, serviceFormats } from '../mechanisms/formats.ts'
import { fillDerivedDefaults } from './derived-defaults.ts'
import { serviceSection } from './fields.ts'
import { findNameProblem, readLabel } from './names.ts'
import { readCalls } from './parse-call.ts'
import { readGuesses } from './parse-guesses.ts'
import { checkTiming, type ParsedOperation, readOperations } from './parse-operation.ts'
import { readPools } from './parse-pools.ts'
import { readPublishes } from './parse-publishes.ts'
import type { Entry, Mapping, SpecReader } from './reader.ts'
import type { OperationSpec, ServiceSpec } from './types.ts'
import { quote } from './values.ts'

/** A parsed service with its source locations, for errors found by cross-service validation. */
export interface ParsedService {
  readonly spec: ServiceSpec
  readonly entry: Entry
  /** The default operation, and then the named ones. */
  readonly operations: readonly ParsedOperation[]
}

export function readService(reader: SpecReader, entry: Entry, names: readonly string[]): ParsedService {
  const name = entry.key
  const problem = findNameProblem(name)
  if (problem) reader.report(entry, problem)
  const mapping = reader.section(entry, serviceSection, `service ${quote(name)}`)
  const label = readLabel(reader, mapping.entries.get('label'))
  const kind = readKind(reader, mapping.entries.get('kind'))
  const calls = readCalls(reader, entry, mapping, name, names)
  const publishes = readPublishes(reader, mapping)
  const named = readOperations(reader, name, mapping, names)
  const operations = named.map((operation) => operation.spec)
  const pools = mapping.entries.get('pools')
  fillImpliedValues(mapping, operations)
  readGuesses(reader, entry, serviceSection, mapping)
  const spec = {
    name,
    ...(label && { label }),
    ...(kind && { kind }),
    ...mapping.values,
    ...(pools && { pools: readPools(reader, pools, name, names) }),
    calls: calls.map((call) => call.spec),
    ...(operations.length > 0 && { operations }),
  } as unknown as ServiceSpec
  checkTiming(reader, spec, mapping.entries)
  if (spec.replicas === 0 && spec.autoscaler?.metric !== 'backlog')
    reader.report(
      mapping.entries.get('replicas')!,
      '“replicas” must be at least 1, unless an autoscaler with “metric: backlog” starts them.',
    )
  checkMechanisms(serviceFormats, reader, mapping, spec)
  return { spec, entry, operations: [{ key: name, entry, calls, publishes }, ...named] }
}

const kinds = ['service', 'database', 'cache'] as const

function readKind(reader: SpecReader, entry: Entry | undefined): ServiceSpec['kind'] {
  const text = entry && reader.text(entry)
  const kind = kinds.find((known) => known === text)
  if (entry && text !== undefined && !kind)
    reader.report(entry, `Unknown kind ${quote(text)}. Write “service”, “database” or “cache”.`)
  return kind
}

/** Fills in the defaults that depend on other fields. */
function fillImpliedValues(mapping: Mapping, operations: readonly OperationSpec[]): void {
  const { values } = mapping
  const hasCpuTime = values['cpuTime'] !== undefined || operations.some(({ cpuTime }) => cpuTime !== undefined)
  if (hasCpuTime && values['cpuRequest'] === undefined) values['cores'] ??= 1
  fillDerivedDefaults(mapping)
}
