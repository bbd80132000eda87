import { formatNumber } from '../../../base/units.ts'
import type { ImportFailure } from '../../../contract/lesson.ts'
import { diagnoseText } from '../../../formats/syntax/diagnosis.ts'
import { lineAt } from '../../../formats/syntax/json-error.ts'
import { capNotices, isIgnoredKeys, type NoticeLimit, noticeTexts } from '../../../formats/syntax/notice.ts'
import { MAX_INPUT_LENGTH } from '../../../formats/syntax/yaml.ts'
import { type Address, ownerOf, parseKey, toYamlPath } from '../spec/address.ts'
import { removeValue, setValue } from '../spec/edit.ts'
import { callsOf } from '../spec/operations.ts'
import { parseSystem } from '../spec/parse.ts'
import { detectTopology } from './detect.ts'
import { readCallMechanisms, readServiceMechanisms } from './mechanisms.ts'
import { sources } from './sources.ts'
import { type Mechanisms, SettingError } from './values.ts'
import { writeTopology } from './write.ts'

export const MAX_IMPORT_LENGTH = MAX_INPUT_LENGTH

/** A valid system that results from an import. */
interface ImportedSystem {
  readonly text: string
  readonly summary: string
  /** What the user must still supply. */
  readonly missing: readonly string[]
  /** Assumptions, approximations, and calls that were left out. */
  readonly notices: readonly string[]
  /** Parts of the input that have no effect. */
  readonly ignored: readonly string[]
  /** The entries of a configuration file that the user can choose from. */
  readonly names?: readonly string[] | undefined
}

/** A failure of one entry still names the others. */
export type ImportOutcome = ImportedSystem | (ImportFailure & Pick<ImportedSystem, 'names'>)

const tooLong = { failed: `The input is longer than the limit of ${formatNumber(MAX_IMPORT_LENGTH)} characters.` }

/** Real inputs cause fewer notices. The limit only bounds the length of the preview. */
const NOTICE_LIMIT: NoticeLimit = { max: 200, describeOmitted: (count) => `${count} more notices.` }

const count = (amount: number, noun: string): string => `${amount} ${noun}${amount === 1 ? '' : 's'}`

/**
 * Imports a Mermaid flowchart or Kubernetes manifests as a new system, or merges them into the valid system `current`.
 * Never throws.
 */
export async function importTopology(input: string, current?: string): Promise<ImportOutcome> {
  if (input.length > MAX_IMPORT_LENGTH) return tooLong
  const read = await sources[detectTopology(input) ?? 'manifests'].load()
  const topology = await read([{ name: '', text: input }], {})
  if ('failed' in topology) return topology
  const before = current === undefined ? undefined : { text: current, spec: parseSystem(current).spec! }
  const { missing, notices, text } = writeTopology(topology, before)
  const { diagnostics, spec } = parseSystem(text)
  if (!spec) return { failed: diagnostics[0]!.message }
  const calls = spec.services.flatMap(callsOf).length
  return {
    text,
    summary:
      `The system will have ${count(spec.services.length, 'service')}, ${count(calls, 'call')} and ` +
      `${count(spec.traffic.length, 'traffic source')}.`,
    missing,
    notices: [...capNotices(topology.notices, NOTICE_LIMIT), ...capNotices(notices, NOTICE_LIMIT)],
    ignored: capNotices(topology.ignored, NOTICE_LIMIT),
  }
}

async function readMechanisms(input: string, address: Address, wanted?: string): Promise<Mechanisms | ImportFailure> {
  try {
    return await (address.kind === 'call' ? readCallMechanisms : readServiceMechanisms)(input, wanted)
  } catch (error) {
    if (error instanceof SettingError) return { failed: error.message, near: error.keys }
    throw error
  }
}

/**
 * Imports a configuration file into one service (`orders`) or call (`web.calls.orders`) of the valid system `current`.
 * `wanted` selects one of the file's entries. Never throws.
 */
export async function importMechanisms(
  input: string,
  current: string,
  scope: string,
  wanted?: string,
): Promise<ImportOutcome> {
  if (input.length > MAX_IMPORT_LENGTH) return tooLong
  const { address } = parseKey(scope)
  const read = await readMechanisms(input, address, wanted)
  if ('failed' in read) {
    if (read.unrecognized) return { ...read, failed: (await diagnoseText(input)) ?? read.failed }
    const key = read.near?.at(-1)
    const isUnique = key !== undefined && input.split(key, 3).length === 2
    return isUnique ? { failed: `Line ${lineAt(input, input.indexOf(key))}: ${read.failed}` } : read
  }
  const entries = Object.entries(read.settings)
  const text = entries.reduce((edited, [key, value]) => {
    const path = toYamlPath(address, [key])
    return value === undefined ? removeValue(edited, path) : setValue(edited, path, value)
  }, current)
  const { diagnostics, spec } = parseSystem(text)
  const [problem] = diagnostics
  if (problem) return { failed: problem.message, names: read.names }
  const changes = entries.map(
    ([key, value]) =>
      `${key}: ${JSON.stringify(value ?? 'none', null, 1)
        .replaceAll('"', '')
        .replace(/\s+/g, ' ')}`,
  )
  const notices = capNotices(read.notices, NOTICE_LIMIT)
  const titles = [ownerOf(address), ...(address.kind === 'call' ? [address.name] : [])].map(
    (name) => spec?.services.find((service) => service.name === name)?.label ?? name,
  )
  return {
    text,
    summary: `Settings for ${titles.join(' → ')}: ${changes.join('; ') || 'no change'}.`,
    missing: [],
    notices: noticeTexts(notices.filter((notice) => !isIgnoredKeys(notice))),
    ignored: noticeTexts(notices.filter(isIgnoredKeys)),
    names: read.names,
  }
}
