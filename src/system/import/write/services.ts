import type { YAMLMap } from 'yaml'
import { deletePair, find, forgetGuess, keyOf, listCallNodes, pairsOf, textOf, type Value } from '../../format/edit.ts'
import { clusterTiming } from '../../mechanisms/termination/settings.ts'
import type { GuessKey, ImportedService } from '../graph.ts'
import { type Draft, describeValue, reach, targetOf } from './draft.ts'

/**
 * The initial guesses, of which `fitGuesses` later adapts `workers` and `cpuTime` to the load. `cpuTime` starts at 0 so
 * that it cannot exceed any service time.
 */
const guesses: Readonly<Record<GuessKey, Value>> = {
  replicas: 1,
  workers: 64,
  queue: 100,
  serviceTime: '10ms',
  cpuTime: 0,
  cores: 1,
  startupTime: '10s',
}

/** Removes what belongs to an earlier measurement of an operation, and would contradict these settings. */
function dropOutdated(owner: YAMLMap, settings: ImportedService['settings']): void {
  if (settings['distribution'] === 'constant') deletePair(owner, 'variation')
  if ('distribution' in settings || 'patterns' in settings) deletePair(owner, 'patternTimes')
  if (!('patterns' in settings)) return
  for (const list of ['calls', 'route'])
    for (const { value } of pairsOf(find(owner, [list]))) deletePair(value, 'counts')
}

/** Adds a service, or gives an existing one the imported settings. A guess or a default never replaces a value. */
export function writeService(
  draft: Draft,
  { defaulted = [], guessedWorkers, label, name, operations = [], placeholders, settings }: ImportedService,
): void {
  const isNew = !draft.names('services').includes(name)
  const map = draft.block('services', name)
  const isImported = isNew || map.has('guessed')
  if (label !== undefined && !map.has('label')) draft.put(map, { label })
  for (const key of placeholders) {
    // A service that the user wrote gets only what an imported CPU limit or autoscaler depends on.
    const isNeeded = isImported || key === 'cores' || key === 'cpuTime'
    if (isNeeded && !map.has(key) && !(key in settings)) draft.guess(map, key, guesses[key])
  }
  if (guessedWorkers && draft.isGuessed(map, 'workers')) {
    if (guessedWorkers.count !== undefined) draft.guess(map, 'workers', guessedWorkers.count)
    draft.put(map, { workersNote: guessedWorkers.note })
  }
  if ('workers' in settings) deletePair(map, 'workersNote')
  const kept = defaulted.filter((key) => key in settings && map.has(key) && !draft.isGuessed(map, key))
  const stated = Object.fromEntries(Object.entries(settings).filter(([key]) => !kept.includes(key)))
  const differing = kept.flatMap((key) => {
    const own = describeValue(find(map, [key]))
    return own === describeValue(settings[key]) ? [] : `${key} (${own})`
  })
  if (differing.length > 0)
    draft.notices.push(`Kept in ${draft.titles([name])}, because the file gives no value: ${differing.join(', ')}.`)
  dropOutdated(map, settings)
  const replaced = [...draft.put(map, isNew ? { ...clusterTiming, ...stated } : stated)]
  for (const operation of operations) {
    const own = draft.block('services', name, 'operations', operation.name)
    if (operation.label !== undefined && !own.has('label')) draft.put(own, { label: operation.label })
    dropOutdated(own, operation.settings)
    replaced.push(...draft.put(own, operation.settings).map((change) => `${operation.name}.${change}`))
  }
  if (replaced.length > 0) draft.notices.push(`Replaced in ${draft.titles([name])}: ${replaced.join(', ')}.`)
}

/** Lists the services that get messages and no requests. */
function listPureConsumers(draft: Draft): readonly string[] {
  const requested = [...draft.sources().map(targetOf), ...[...listCallNodes(draft.document)].map(({ to }) => to)]
  const consumers = draft.names('queues').map((queue) => textOf(draft.at('queues', queue, 'consumer')) ?? '')
  return consumers.filter((name) => !requested.includes(name))
}

/** Drops the guesses and assumptions that no request uses, and puts each service's settings before its calls. */
export function tidyServices(draft: Draft): void {
  const reached = reach(draft.links(), draft.starts())
  const consumers = listPureConsumers(draft)
  for (const name of draft.names('services')) {
    const map = draft.at('services', name) as YAMLMap
    if (!find(map, ['guessed'])) continue
    const operations = pairsOf(find(map, ['operations']))
    const isMeasured = operations.length > 0 && operations.every(({ value }) => find(value, ['serviceTime']))
    if (isMeasured && !reached.has(name) && draft.isGuessed(map, 'serviceTime')) {
      forgetGuess(map, 'serviceTime')
      deletePair(map, 'serviceTime')
    }
    if (consumers.includes(name)) {
      if (textOf(find(map, ['endpointDelay'])) === clusterTiming.endpointDelay) deletePair(map, 'endpointDelay')
      if (draft.isGuessed(map, 'queue')) {
        forgetGuess(map, 'queue')
        deletePair(map, 'queue')
      }
    }
    if (draft.isGuessed(map, 'cpuTime')) draft.guess(map, 'cpuTime', guesses.cpuTime)
    const last = ['guessed', 'calls', 'route', 'publishes', 'operations']
    map.items.sort((a, b) => last.indexOf(keyOf(a)) - last.indexOf(keyOf(b)))
  }
}
