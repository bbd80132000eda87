import { sourceRate } from '../../../../labs/system/mechanisms/closed-loop/settings.ts'
import { clusterTiming } from '../../../../labs/system/mechanisms/termination/settings.ts'
import {
  type CallList,
  formatKey,
  type OperationAddress,
  ownerOf,
  parseKey,
  renameInKey,
} from '../../../../labs/system/spec/address.ts'
import { addService, addTraffic, removeValue, renameService, setValue } from '../../../../labs/system/spec/edit.ts'
import { setProducer } from '../../../../labs/system/spec/edit-queues.ts'
import type { Field, Section } from '../../../../labs/system/spec/field.ts'
import { findKeyProblem, findNameProblem } from '../../../../labs/system/spec/names.ts'
import { type InheritedKey, operationSection } from '../../../../labs/system/spec/operation-fields.ts'
import { indexOperations, isRouted, operationKey, queueNames } from '../../../../labs/system/spec/operations.ts'
import { parseSystem } from '../../../../labs/system/spec/parse.ts'
import type { ServiceSpec, SystemSpec } from '../../../../labs/system/spec/types.ts'
import { pathOf, toYamlValue } from '../../../../labs/system/spec/write.ts'
import { selectScope } from '../../../state/scope.ts'
import { editMechanism, tryEdit } from '../run-system.ts'

/** A new service has limits, so that it can be overloaded and autoscaled. */
const NEW_SERVICE = { replicas: 1, workers: 16, queue: 100, serviceTime: '20ms', ...clusterTiming }

const totalRate = ({ traffic }: SystemSpec): number => traffic.reduce((sum, source) => sum + sourceRate(source), 0)

/** Starting values for the fields that have no default, by their key and that of their mechanism. */
const startingValues: Readonly<Record<string, (spec: SystemSpec, service: ServiceSpec | undefined) => number>> = {
  'retry.budget': () => 0.1,
  'cache.ttl': () => 30_000,
  'rateLimit.rate': (spec) => Math.ceil(1.5 * totalRate(spec)),
  'autoscaler.max': (_, service) => 2 * (service?.replicas ?? 1) + 2,
  cpuTime: (_, service) => (service?.serviceTime ?? 0) / 2,
  cores: () => 1,
  maxConnections: () => 100,
  idleTimeout: () => 5000,
  maxDeliveries: () => 5,
  capacity: () => 1000,
  partitions: () => 4,
  cpuRequest: (_, service) => service?.cores ?? 1,
}

const startingValueOf = (key: string) => {
  const { address, rest } = parseKey(key)
  const setting = rest.join('.')
  return address.kind !== 'pool' && Object.hasOwn(startingValues, setting) ? startingValues[setting] : undefined
}

const recommendedOf = (field: Field | undefined): number | undefined =>
  field && 'recommended' in field ? field.recommended : undefined

/** Whether a setting can be added and removed by itself, as a retry budget can. */
export function isOptionalSetting(key: string, { fields }: Section): boolean {
  const field = fields[parseKey(key).rest.at(-1) ?? '']
  return field?.inherited === true || ((startingValueOf(key) ?? recommendedOf(field)) !== undefined && !field?.required)
}

function startingValue(spec: SystemSpec, prefix: string, { fields }: Section, name: string) {
  const field = fields[name]!
  const service = spec.services.find((candidate) => candidate.name === ownerOf(parseKey(prefix).address))
  const own = field.inherited && indexOperations(spec).get(prefix)
  if (own) return toYamlValue(field, own[name as InheritedKey] ?? own.serviceTime / 2)
  const fallback = field.default ?? recommendedOf(field) ?? ('min' in field ? field.min : 0)
  return toYamlValue(field, startingValueOf(`${prefix}.${name}`)?.(spec, service) ?? fallback)
}

/** Adds a mechanism. Its first, required and recommended settings are written out, and the others keep their defaults. */
export function addMechanism(spec: SystemSpec, key: string, base: Section): void {
  // The autoscaler of a consumer follows its backlog.
  const isConsumer = spec.queues?.some(({ consumer }) => key === `${consumer}.autoscaler`)
  const section = isConsumer ? base.variant!.section : base
  const settings = Object.entries(section.fields)
    .filter(
      ([, field], index) => field.required || recommendedOf(field) || (index === 0 && field.default !== undefined),
    )
    .map(([name]) => [name, startingValue(spec, key, section, name)] as const)
  const values = { ...(isConsumer && { metric: 'backlog' }), ...Object.fromEntries(settings) }
  editMechanism(`adding ${section.label}`, (text) => setValue(text, pathOf(key), values))
}

export function addSetting(spec: SystemSpec, prefix: string, section: Section, name: string): void {
  const value = startingValue(spec, prefix, section, name)
  editMechanism(`adding ${section.fields[name]?.label}`, (text) =>
    setValue(text, pathOf(`${prefix}.${name}`, queueNames(spec)), value),
  )
}

export const removeByKey = (spec: SystemSpec, key: string, label: string): void =>
  editMechanism(`removing ${label}`, (text) => removeValue(text, pathOf(key, queueNames(spec))))

/** Removes a mechanism. One that is assumed without its key is set to `false`. */
export const removeMechanism = (spec: SystemSpec, key: string, { label, whenFalse }: Section): void =>
  whenFalse
    ? editMechanism(`removing ${label}`, (text) => setValue(text, pathOf(key), false))
    : removeByKey(spec, key, label)

/** Sets a choice that decides which settings a mechanism has. They are reset if one of them no longer applies. */
export function chooseVariant(prefix: string, name: string, option: string, label: string): void {
  editMechanism(label, (text) => {
    const edited = setValue(text, pathOf(`${prefix}.${name}`), option)
    const reset = (): string =>
      name === 'metric'
        ? ['target', 'min', 'spareBusy'].reduce((rest, key) => removeValue(rest, pathOf(`${prefix}.${key}`)), edited)
        : setValue(text, pathOf(prefix), { [name]: option })
    return parseSystem(edited).spec ? edited : reset()
  })
}

/** Moves a cache to a server, or off its server if the name is empty. */
export function chooseCacheServer(cache: string, name: string): void {
  const path = pathOf(`${cache}.server`)
  editMechanism('the cache server', (text) => (name === '' ? removeValue(text, path) : setValue(text, path, name)))
}

function checkName(spec: SystemSpec, name: string): string | undefined {
  if (queueNames(spec).includes(name)) return `There is already a queue named “${name}”. Choose another name.`
  return spec.services.some((service) => service.name === name)
    ? `There is already a service named “${name}”. Choose another name.`
    : findNameProblem(name)
}

/** Selects `scope` if an edit succeeded, and passes its error on. */
function selectAfter(scope: string, error: string | undefined): string | undefined {
  if (error === undefined) selectScope(scope)
  return error
}

/** Reads the key of a service or operation that a form's menu has chosen. */
function readEndpoint(key: string): OperationAddress {
  const { address } = parseKey(key)
  return { service: ownerOf(address) ?? '', operation: address.kind === 'operation' ? address.operation : undefined }
}

const callKeyOf = (caller: string, list: CallList, name: string): string =>
  formatKey({ kind: 'call', ...readEndpoint(caller), list, name })

// The functions below apply a form. Each returns an error message if it changed nothing.

/** Adds a service, and a call to it unless `caller` is empty. */
export function submitService(spec: SystemSpec, name: string, caller: string): string | undefined {
  const edit = (text: string): string => {
    const added = addService(text, name, NEW_SERVICE)
    return caller === '' ? added : setValue(added, pathOf(callKeyOf(caller, 'calls', name)), {})
  }
  return checkName(spec, name) ?? selectAfter(name, tryEdit(`adding ${name}`, edit))
}

export function submitOperation({ services }: SystemSpec, service: string, name: string): string | undefined {
  const { operations = [], serviceTime } = services.find((other) => other.name === service)!
  if (operations.some((operation) => operation.name === name))
    return `“${service}” already has an operation named “${name}”. Choose another name.`
  const key = operationKey({ service, operation: name })
  const settings = { serviceTime: toYamlValue(operationSection.fields['serviceTime']!, serviceTime) }
  return (
    findKeyProblem(name) ??
    selectAfter(
      key,
      tryEdit(`adding ${name}`, (text) => setValue(text, pathOf(key), settings)),
    )
  )
}

/** Adds a call or route entry between two services or operations. A second one to the same service gets a name. */
export function submitCall(spec: SystemSpec, caller: string, callee: string, list: CallList): string | undefined {
  const { operation, service: to } = readEndpoint(callee)
  const siblings = indexOperations(spec)
    .get(caller)!
    .calls.filter((call) => isRouted(call) === (list === 'route'))
  if (siblings.some((call) => call.to === to && call.operation === operation))
    return `“${caller}” already calls “${callee}”.`
  const name = siblings.some((call) => (call.name ?? call.to) === to) ? `${to}-${operation ?? 'default'}` : to
  const key = callKeyOf(caller, list, name)
  const settings = { ...(name !== to && { to }), ...(operation !== undefined && { operation }) }
  return selectAfter(
    key,
    tryEdit('adding a call', (text) => setValue(text, pathOf(key), settings)),
  )
}

/** Adds a queue. Without a producer, it gets a rate of its own. */
export function submitQueue(spec: SystemSpec, name: string, producer: string, consumer: string): string | undefined {
  const { operation, service } = readEndpoint(consumer)
  const settings = {
    consumer: service,
    ...(operation !== undefined && { operation }),
    ...(producer === '' && { rate: 10 }),
  }
  const edit = (text: string): string => {
    const added = setValue(text, pathOf(name, [name]), settings)
    return producer === '' ? added : setProducer(added, readEndpoint(producer), name, true)
  }
  return checkName(spec, name) ?? selectAfter(name, tryEdit(`adding ${name}`, edit))
}

export function submitTraffic(target: string, isClosedLoop: boolean): string | undefined {
  const { operation, service: to } = readEndpoint(target)
  return selectAfter(
    'traffic',
    tryEdit('adding traffic', (text) =>
      addTraffic(text, {
        to,
        ...(operation !== undefined && { operation }),
        ...(isClosedLoop ? { clients: 50, thinkTime: '1s' } : { rate: 50 }),
      }),
    ),
  )
}

export function submitName(spec: SystemSpec, from: string, to: string): string | undefined {
  if (to === from) return undefined
  const rename = (key: string): string => renameInKey(key, from, to)
  return (
    checkName(spec, to) ??
    selectAfter(
      to,
      tryEdit(`renaming ${from}`, (text) => renameService(text, from, to), rename),
    )
  )
}
