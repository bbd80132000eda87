// Converts system files from earlier releases. Every reader and editor of a system file applies this first.
import { type Document, isMap, isScalar, isSeq, Scalar, type YAMLMap } from 'yaml'

/** The values that the imports of release 0.3 guessed. */
const GUESSES: Readonly<Record<string, string | number>> = {
  replicas: 1,
  workers: 64,
  queue: 100,
  serviceTime: '10ms',
  cpuTime: '1ms',
  cores: 1,
  startupTime: '10s',
  rate: 20,
}

const PLACEHOLDER = /^ placeholder(?:, assumed entry point)?$/
const TO_DO_LIST = /\n? Still to supply when this was imported:(?:\n - .*)*/

/** Creates a YAML key node. It needs `source`, because the system's reader takes a key's name from there. */
const toKey = (name: string): Scalar => Object.assign(new Scalar(name), { source: name })

function convertPlaceholders(document: Document, owner: YAMLMap): void {
  for (const [name, guess] of Object.entries(GUESSES)) {
    const node = owner.get(name, true)
    // The `# placeholder` comment for traffic follows its whole mapping instead of the `rate` value.
    const commented = name === 'rate' ? owner : node
    if (!isScalar(node) || node.value !== guess || !PLACEHOLDER.test(commented?.comment ?? '')) continue
    if (!owner.has('guessed')) owner.set(toKey('guessed'), document.createNode({}, { flow: true }))
    const guessed = owner.get('guessed')
    if (!isMap(guessed)) continue
    commented!.comment = null
    guessed.set(toKey(name), new Scalar(guess))
  }
}

/**
 * Converts release 0.3's `# placeholder` comments to entries of `guessed`, unless the user has since changed the value.
 */
export function migrateSystem(document: Document): void {
  const [traffic, services] = ['traffic', 'services'].map((key) => document.get(key, true) as unknown)
  const sources = isSeq(traffic) ? traffic.items : [traffic]
  const owners = [...sources, ...(isMap(services) ? services.items.map(({ value }) => value) : [])]
  for (const owner of owners) if (isMap(owner)) convertPlaceholders(document, owner)
}

/**
 * Removes the to-do comment in which release 0.3 listed the values that an import had to guess. Merging further files
 * into the system can supply those values, so the list would be out of date.
 */
export function removeToDoList(document: Document): void {
  document.commentBefore &&= document.commentBefore.replace(TO_DO_LIST, '')
}
