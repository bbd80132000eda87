import type { ParamValues } from '../../contract/param.ts'
import { implyDeadlines } from '../mechanisms/deadline/format.ts'
import { queueSection } from '../mechanisms/queue/format.ts'
import { formatKey, type OperationAddress } from './address.ts'
import { type Field, formOf, type Section } from './field.ts'
import { callSection, serviceSection, trafficSection } from './fields.ts'
import { operationSection, routeSection } from './operation-fields.ts'
import { callAddress, isRouted, operationKey } from './operations.ts'
import { poolSection } from './pool-fields.ts'
import type { Amount, CallSpec, OperationSpec, SystemSpec } from './types.ts'
import type { FieldValue } from './values.ts'

/** One value of a specification, declared or default. */
export interface SpecSetting {
  /** The parameter key: the YAML path without `services.`, such as `web.calls.orders.retry.attempts`. */
  readonly key: string
  /** The service, call or traffic that it belongs to: `orders`, `web.calls.orders` or `traffic`. */
  readonly scope: string
  readonly field: Field
  readonly value: FieldValue
  /** Whether an import made the declared value up. */
  readonly isGuessed: boolean
}

/** The key prefix of a traffic source: `traffic` for the first, then `traffic.1`. */
export const trafficKey = (index: number): string => formatKey({ kind: 'traffic', index })

/** The key prefix of a pool. Its scope is that of its service. */
export const poolKey = (service: string, target: string): string => formatKey({ kind: 'pool', service, target })

type Mapper = (setting: SpecSetting) => FieldValue

function mapSection<T extends object>(values: T, base: Section, prefix: string, scope: string, map: Mapper): T {
  const result = { ...values } as Record<string, unknown>
  const section = formOf(base, (key) => result[key])
  for (const [name, field] of Object.entries(section.fields)) {
    const value = result[name] as FieldValue | undefined
    const isGuessed = (result['guessed'] as readonly string[] | undefined)?.includes(name) ?? false
    if (value !== undefined) result[name] = map({ key: `${prefix}.${name}`, scope, field, value, isGuessed })
  }
  for (const [name, nested] of Object.entries(section.sections ?? {})) {
    const value = result[name] as object | undefined
    if (value) result[name] = mapSection(value, nested, `${prefix}.${name}`, scope, map)
  }
  return result as T
}

const mapCalls = (owner: OperationAddress, calls: readonly CallSpec[], map: Mapper): readonly CallSpec[] =>
  calls.map((call) => {
    const key = formatKey(callAddress(owner, call))
    return mapSection(call, isRouted(call) ? routeSection : callSection, key, key, map)
  })

function mapOperation(service: string, operation: OperationSpec, map: Mapper): OperationSpec {
  const address = { service, operation: operation.name }
  const key = operationKey(address)
  return { ...mapSection(operation, operationSection, key, key, map), calls: mapCalls(address, operation.calls, map) }
}

const mapSettings = (spec: SystemSpec, map: Mapper): SystemSpec => ({
  ...spec,
  traffic: spec.traffic.map((source, index) => mapSection(source, trafficSection, trafficKey(index), 'traffic', map)),
  services: spec.services.map((service) => ({
    ...mapSection(service, serviceSection, service.name, service.name, map),
    ...(service.pools && {
      pools: service.pools.map((pool) =>
        mapSection(pool, poolSection, poolKey(service.name, pool.to), service.name, map),
      ),
    }),
    calls: mapCalls({ service: service.name }, service.calls, map),
    ...(service.operations && { operations: service.operations.map((own) => mapOperation(service.name, own, map)) }),
  })),
  ...(spec.queues && {
    queues: spec.queues.map((queue) => mapSection(queue, queueSection, queue.name, queue.name, map)),
  }),
})

/** Lists every value of a specification, in the order of the field table. */
export function listSettings(spec: SystemSpec): readonly SpecSetting[] {
  const settings: SpecSetting[] = []
  mapSettings(spec, (setting) => {
    settings.push(setting)
    return setting.value
  })
  return settings
}

/** Returns the specification with the current parameter values in place of its own. */
export function applyParams(spec: SystemSpec, params: ParamValues): SystemSpec {
  const applied = mapSettings(spec, ({ field, key, value }) => {
    const current = params[key]
    if (current === undefined) return value
    return field.kind === 'amount' ? { ...(value as Amount), value: Number(current) } : current
  })
  return implyDeadlines(applied, spec, params)
}
