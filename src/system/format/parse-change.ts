import type { ParamValue } from '../../contract/param.ts'
import { similarNames } from '../../contract/similar-names.ts'
import type { Entry, Mapping, SpecReader } from './reader.ts'
import { reserveReplicas } from './replicas.ts'
import { listSettings, type SpecSetting } from './settings.ts'
import type { FaultSpec, SystemSpec } from './types.ts'
import { type FieldValue, quote } from './values.ts'

type Declared = Omit<SystemSpec, 'faults'>

const REPLICA_COUNTS = ['replicas', 'autoscaler.min', 'autoscaler.max']

/** Says why a running system cannot take a value, as the rest of a sentence that starts with the key. */
function findProblem({ services }: Declared, setting: SpecSetting, value: FieldValue): string | undefined {
  const { field, key, scope } = setting
  if (field.structural || field.restarts || value === 'backlog') return 'cannot change in this way during a run.'
  const declared = setting.value
  if (typeof declared === 'object' && typeof value === 'object' && declared.percent !== value.percent)
    return `must stay ${declared.percent ? 'a percentage' : 'a number of replicas'} during a run.`
  const index = services.findIndex(({ name }) => name === scope)
  if (index < 0 || !REPLICA_COUNTS.some((count) => key === `${scope}.${count}`)) return undefined
  const most = reserveReplicas(services)[index]!
  if (Number(value) > most) return `must be at most ${most}, because a run reserves its replicas when it starts.`
  const isStopped = value === 0 && services[index]!.autoscaler?.metric !== 'backlog'
  return isStopped ? 'must be at least 1. To stop every replica, use “crash”.' : undefined
}

function describeUnknown(key: string, settings: readonly SpecSetting[]): string {
  const [nearest] = similarNames(
    key,
    settings.map((setting) => setting.key),
  )
  const advice = nearest
    ? `Did you mean ${quote(nearest)}?`
    : 'Use a key such as “web.replicas”, and declare the mechanism that it belongs to.'
  return `The system has no setting ${quote(key)}. ${advice}`
}

/** Reads a fault with `set`, which changes settings at the time `at`. */
export function readChange(reader: SpecReader, entries: Mapping['entries'], at: number, system: Declared): FaultSpec {
  for (const other of entries.values()) {
    if (other.key === 'for') reader.report(other, '“set” has no duration. Add a later fault that restores the value.')
    else if (other.key !== 'at' && other.key !== 'set')
      reader.report(other, `The keys in “set” say where it acts. Remove ${quote(other.key)}.`)
  }
  const changes = reader.entries(entries.get('set')!)
  if (changes.length === 0 && !reader.failed)
    reader.report(entries.get('set')!, '“set” needs a setting and its value, such as { web.replicas: 1 }.')
  const settings = listSettings({ ...system, faults: [] })
  const scopes = new Set<string>()
  function read(entry: Entry): readonly (readonly [string, ParamValue])[] {
    const setting = settings.find(({ key }) => key === entry.key)
    if (!setting) reader.report(entry, describeUnknown(entry.key, settings))
    const value = setting && (reader.value(entry, setting.field) as FieldValue | undefined)
    if (!setting || value === undefined) return []
    const problem = findProblem(system, setting, value)
    if (problem) reader.report(entry, `${quote(entry.key)} ${problem}`)
    scopes.add(setting.scope)
    return [[entry.key, typeof value === 'object' ? value.value : value]]
  }
  const set = Object.fromEntries(changes.flatMap(read))
  return { at, kind: 'set', set, targets: [...scopes], value: 0 }
}
