import { ownerOf, parseKey, renameInKey } from '../../../../labs/system/spec/address.ts'
import { addService, addTraffic, removeValue, renameService, setValue } from '../../../../labs/system/spec/edit.ts'
import type { Section } from '../../../../labs/system/spec/field.ts'
import { parseSystem } from '../../../../labs/system/spec/parse.ts'
import { findNameProblem } from '../../../../labs/system/spec/parse-service.ts'
import { callKey } from '../../../../labs/system/spec/settings.ts'
import type { ServiceSpec, SystemSpec } from '../../../../labs/system/spec/types.ts'
import { pathOf, toYamlValue } from '../../../../labs/system/spec/write.ts'
import { selectScope } from '../../../state/scope.ts'
import { editMechanism, tryEdit } from '../run-system.ts'

/** A new service has limits, so that it can be overloaded and autoscaled. */
const NEW_SERVICE = { replicas: 1, workers: 16, queue: 100, serviceTime: '20ms' }

const totalRate = ({ traffic }: SystemSpec): number => traffic.reduce((sum, { rate }) => sum + rate, 0)

/** Starting values for the fields that have no default, by their key and that of their mechanism. */
const startingValues: Readonly<Record<string, (spec: SystemSpec, service: ServiceSpec | undefined) => number>> = {
  'retry.budget': () => 0.1,
  'cache.ttl': () => 30_000,
  'rateLimit.rate': (spec) => Math.ceil(1.5 * totalRate(spec)),
  'autoscaler.max': (_, service) => 2 * (service?.replicas ?? 1) + 2,
  cpuTime: (_, service) => (service?.serviceTime ?? 0) / 2,
  cores: () => 1,
  cpuRequest: (_, service) => service?.cores ?? 1,
}

const startingValueOf = (key: string) => {
  const setting = parseKey(key).rest.join('.')
  return Object.hasOwn(startingValues, setting) ? startingValues[setting] : undefined
}

/** Whether a setting can be added and removed by itself, as a retry budget can. */
export const isOptionalSetting = (key: string, { fields }: Section): boolean =>
  startingValueOf(key) !== undefined && !fields[key.split('.').at(-1) ?? '']?.required

function startingValue(spec: SystemSpec, prefix: string, { fields }: Section, name: string) {
  const field = fields[name]!
  const service = spec.services.find((candidate) => candidate.name === ownerOf(parseKey(prefix).address))
  const fallback = field.default ?? ('min' in field ? field.min : 0)
  return toYamlValue(field, startingValueOf(`${prefix}.${name}`)?.(spec, service) ?? fallback)
}

/** Adds a mechanism. Its first setting and the required ones are written out, and the others keep their defaults. */
export function addMechanism(spec: SystemSpec, key: string, section: Section): void {
  const settings = Object.entries(section.fields)
    .filter(([, field], index) => field.required || (index === 0 && field.default !== undefined))
    .map(([name]) => [name, startingValue(spec, key, section, name)] as const)
  editMechanism(`adding ${section.label}`, (text) => setValue(text, pathOf(key), Object.fromEntries(settings)))
}

export function addSetting(spec: SystemSpec, prefix: string, section: Section, name: string): void {
  const value = startingValue(spec, prefix, section, name)
  editMechanism(`adding ${section.fields[name]?.label}`, (text) => setValue(text, pathOf(`${prefix}.${name}`), value))
}

export const removeByKey = (key: string, label: string): void =>
  editMechanism(`removing ${label}`, (text) => removeValue(text, pathOf(key)))

/** Sets a choice that decides which settings a mechanism has. They are reset if one of them no longer applies. */
export function chooseVariant(prefix: string, name: string, option: string, label: string): void {
  editMechanism(label, (text) => {
    const edited = setValue(text, pathOf(`${prefix}.${name}`), option)
    return parseSystem(edited).spec ? edited : setValue(text, pathOf(prefix), { [name]: option })
  })
}

function checkName({ services }: SystemSpec, name: string): string | undefined {
  return services.some((service) => service.name === name)
    ? `There is already a service named “${name}”. Choose another name.`
    : findNameProblem(name)
}

/** Selects `scope` if an edit succeeded, and passes its error on. */
function selectAfter(scope: string, error: string | undefined): string | undefined {
  if (error === undefined) selectScope(scope)
  return error
}

const withCall = (text: string, caller: string, callee: string): string =>
  setValue(text, pathOf(callKey(caller, callee)), {})

// The functions below apply a form. Each returns an error message if it changed nothing.

/** Adds a service, and a call to it unless `caller` is empty. */
export function submitService(spec: SystemSpec, name: string, caller: string): string | undefined {
  const edit = (text: string): string => {
    const added = addService(text, name, NEW_SERVICE)
    return caller === '' ? added : withCall(added, caller, name)
  }
  return checkName(spec, name) ?? selectAfter(name, tryEdit(`adding ${name}`, edit))
}

export function submitCall({ services }: SystemSpec, caller: string, callee: string): string | undefined {
  if (services.some(({ name, calls }) => name === caller && calls.some(({ to }) => to === callee)))
    return `“${caller}” already calls “${callee}”.`
  return selectAfter(
    callKey(caller, callee),
    tryEdit('adding a call', (text) => withCall(text, caller, callee)),
  )
}

export const submitTraffic = (to: string): string | undefined =>
  selectAfter(
    'traffic',
    tryEdit('adding traffic', (text) => addTraffic(text, { to, rate: 50 })),
  )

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
