import { dropControlCharacters } from '../../base/text.ts'
import { MAX_LABEL_LENGTH, MAX_NAME_LENGTH } from './limits.ts'
import type { Entry, SpecReader } from './reader.ts'
import type { ServiceSpec } from './types.ts'
import { quote, suggest } from './values.ts'

/** Returns why a name cannot be part of a key, if it cannot. */
export function findKeyProblem(name: string): string | undefined {
  if (name.length > MAX_NAME_LENGTH) return `The name ${quote(name)} is longer than ${MAX_NAME_LENGTH} characters.`
  if (/^[\p{L}\p{M}\p{N}_-]+$/u.test(name)) return undefined
  return `The name ${quote(name)} may contain only letters, digits, “-” and “_”. Set “label” in the YAML to show other text.`
}

/** Returns why a service cannot have this name, if it cannot. */
export const findNameProblem = (name: string): string | undefined =>
  name === 'traffic' ? 'The name “traffic” is reserved for traffic sources. Choose another name.' : findKeyProblem(name)

/** Reads a title or label. Control characters are dropped, because they would reach terminals and exported files. */
export function readLabel(reader: SpecReader, entry: Entry | undefined): string | undefined {
  const text = entry && reader.text(entry)
  if (entry && text && text.length > MAX_LABEL_LENGTH)
    reader.report(entry, `${quote(entry.key)} is longer than ${MAX_LABEL_LENGTH} characters.`)
  return (text && dropControlCharacters(text)) || undefined
}

/** Reports a reference to a service that is not declared. `ifQueue` is the advice for the name of a queue. */
export function checkReference(
  reader: SpecReader,
  entry: Entry,
  name: string,
  names: readonly string[],
  ifQueue = 'To send it messages, list it in a service’s “publishes” or give it a “rate”.',
): void {
  if (names.includes(name)) return
  if (reader.queueNames.includes(name)) reader.report(entry, `${quote(name)} is a queue, not a service. ${ifQueue}`)
  else reader.report(entry, `Unknown service ${quote(name)}. ${suggest(name, names)}`)
}

/** Reports an `operation` entry that names none of the service's. An unknown service has been reported already. */
export function checkOperation(reader: SpecReader, entry: Entry | undefined, service: ServiceSpec | undefined): void {
  const name = entry && reader.text(entry)
  if (!entry || !service || name === undefined) return
  const names = (service.operations ?? []).map((operation) => operation.name)
  if (names.includes(name)) return
  const advice = suggest(name, names) || 'Declare it in that service’s “operations”.'
  reader.report(entry, `${quote(service.name)} has no operation ${quote(name)}. ${advice}`)
}

/** Reads a key whose value is one of a few words. */
export function readWord<Word extends string>(
  reader: SpecReader,
  entry: Entry | undefined,
  words: readonly Word[],
): Word | undefined {
  const text = entry && reader.text(entry)
  const word = words.find((known) => known === text)
  const choices = `${words.slice(0, -1).map(quote).join(', ')} or ${quote(words.at(-1)!)}`
  if (entry && text !== undefined && !word)
    reader.report(entry, `Unknown ${entry.key} ${quote(text)}. Write ${choices}.`)
  return word
}
