import { isMap, isScalar } from 'yaml'
import type { Section } from './field.ts'
import type { Entry, Mapping, SpecReader } from './reader.ts'
import { quote, readValue, suggest } from './values.ts'

/** The values that release 0.3 guessed. It marked each with a comment, and traffic with one after its mapping. */
const commented: Readonly<Record<string, string | number>> = {
  replicas: 1,
  workers: 64,
  queue: 100,
  serviceTime: '10ms',
  cpuTime: '1ms',
  cores: 1,
  startupTime: '10s',
  rate: 20,
}

/** Whether a setting has the value and the `# placeholder` comment that release 0.3 gave it. */
export function isCommentedGuess(owner: unknown, key: string, node: unknown): boolean {
  if (!isScalar(node) || node.value !== commented[key]) return false
  const comment = key === 'rate' && isMap(owner) ? owner.comment : node.comment
  return /^ placeholder(?:, assumed entry point)?$/.test(comment ?? '')
}

/** Sets a mapping's `guessed` to the keys whose value still equals the recorded guess. Omits it if there are none. */
export function readGuesses(reader: SpecReader, owner: Entry, { fields }: Section, mapping: Mapping): void {
  const { entries, values } = mapping
  const declared = entries.get('guessed')
  const names = Object.keys(fields)
  const recorded = (declared ? reader.entries(declared) : []).flatMap((entry) => {
    const { key, node } = entry
    if (!names.includes(key)) {
      reader.report(entry, `Unknown setting ${quote(key)} in “guessed”. ${suggest(key, names)}`)
      return []
    }
    const reading = readValue(fields[key]!, isScalar(node) ? node.value : undefined)
    if ('problem' in reading) reader.report(entry, `The guessed ${quote(key)} ${reading.problem}`)
    return 'value' in reading && reading.value === values[key] ? key : []
  })
  const written = [...entries.values()]
    .filter(({ key, node }) => recorded.includes(key) || isCommentedGuess(owner.node, key, node))
    .map(({ key }) => key)
  // A guess can also be a default, such as a call without a timeout.
  const guessed = [...new Set([...written, ...recorded])]
  if (guessed.length > 0) values['guessed'] = guessed
}
