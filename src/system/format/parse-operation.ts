import { formatDuration, formatNumber } from '../../base/units.ts'
import { fillDerivedDefaults } from './derived-defaults.ts'
import { MAX_OPERATIONS } from './limits.ts'
import { findKeyProblem, readLabel } from './names.ts'
import { operationSection } from './operation-fields.ts'
import { operationKey } from './operations.ts'
import { type ParsedCall, readCalls } from './parse-call.ts'
import { readPublishes } from './parse-publishes.ts'
import type { Entry, Mapping, SpecReader } from './reader.ts'
import type { OperationSpec, ServiceSpec } from './types.ts'
import { quote } from './values.ts'

/** A parsed operation with its source locations, for errors found by cross-service validation. */
export interface ParsedOperation {
  readonly key: string
  readonly entry: Entry
  readonly calls: readonly ParsedCall[]
  /** The items of `publishes`. Each entry's `key` is the name of a queue. */
  readonly publishes: readonly Entry[]
}

type Timing = Pick<ServiceSpec, 'serviceTime' | 'cpuTime' | 'distribution'>

/** Reports a `cpuTime` above `serviceTime`, and a `variation` that the distribution does not use. */
export function checkTiming(reader: SpecReader, timing: Timing, entries: Mapping['entries']): void {
  const { cpuTime = 0, distribution, serviceTime } = timing
  const cpu = entries.get('cpuTime')
  const variation = entries.get('variation')
  if (cpu && cpuTime > serviceTime)
    reader.report(cpu, `“cpuTime” is part of “serviceTime” and cannot exceed ${formatDuration(serviceTime)}.`)
  if (variation && (distribution === 'constant' || distribution === 'exponential'))
    reader.report(variation, '“variation” applies only to the lognormal and pareto distributions.')
}

/** Reads the `operations` of a service whose own settings are in `mapping`. */
export function readOperations(
  reader: SpecReader,
  service: string,
  mapping: Mapping,
  names: readonly string[],
): readonly (ParsedOperation & { readonly spec: OperationSpec })[] {
  const declared = mapping.entries.get('operations')
  const listed = declared ? reader.entries(declared) : []
  const excess = listed[MAX_OPERATIONS]
  if (excess) {
    const size = `${quote(service)} has ${formatNumber(listed.length)} operations`
    reader.report(excess, `The system is too large: ${size}, and the limit is ${MAX_OPERATIONS}.`)
    return []
  }
  return listed.map((entry) => {
    const name = entry.key
    const problem = findKeyProblem(name)
    if (problem) reader.report(entry, problem)
    const own = reader.section(entry, operationSection, `operation ${quote(name)} of ${quote(service)}`)
    fillDerivedDefaults(own)
    checkTiming(reader, { ...mapping.values, ...own.values } as Timing, own.entries)
    const label = readLabel(reader, own.entries.get('label'))
    const key = operationKey({ service, operation: name })
    const calls = readCalls(reader, entry, own, `${service}.${name}`, names)
    const publishes = readPublishes(reader, own)
    const spec = { name, ...(label && { label }), ...own.values, calls: calls.map((call) => call.spec) }
    return { key, entry, calls, publishes, spec: spec as unknown as OperationSpec }
  })
}
