import { memberStates } from '../../../engines/gossip/member.ts'
import type { MembershipEntry, MembershipTable, MergeConfig } from '../../../engines/gossip/merge.ts'

export const MAX_VERSION = 99
export const MAX_ROWS = 9

export interface TablePair {
  readonly local: MembershipTable
  readonly remote: MembershipTable
}

/** What the user has chosen in the merge view. Without `tables`, it follows the run. */
export interface MergeEdits {
  readonly config: MergeConfig
  readonly tables?: TablePair | undefined
}

export const NO_EDITS: MergeEdits = { config: { rule: 'incarnation', remoteDead: 'dead' } }

const encodeTable = (table: MembershipTable): string =>
  Object.entries(table)
    .map(([member, { state, version }]) => `${member}.${state}.${version}`)
    .join('_')

/** Returns the edits as a link carries them: "incarnation-dead--A.alive.5_B.dead.2-A.suspect.5". */
export function encodeMergeEdits({ config: { remoteDead, rule, self }, tables }: MergeEdits): string | undefined {
  const text = [rule, remoteDead, self, ...(tables ? [tables.local, tables.remote].map(encodeTable) : [])].join('-')
  return text === `${NO_EDITS.config.rule}-${NO_EDITS.config.remoteDead}-` ? undefined : text
}

const MEMBER = /^(?:[A-Z]|n\d{1,5})$/

function decodeTable(text: string): MembershipTable | undefined {
  const table: Record<string, MembershipEntry> = {}
  for (const entry of text === '' ? [] : text.split('_')) {
    const [, member = '', name, version] = /^(\w+)\.(\w+)\.(\d{1,9})$/.exec(entry) ?? []
    const state = memberStates.find((known) => known === name)
    if (!state || !MEMBER.test(member)) return undefined
    table[member] = { state, version: Number(version) }
  }
  return Object.keys(table).length <= MAX_ROWS ? table : undefined
}

/** Reads the text of `encodeMergeEdits`. Returns undefined if it is damaged. */
export function decodeMergeEdits(text: string): MergeEdits | undefined {
  const [rule, remoteDead, self, ...rest] = text.split('-')
  if ((rule !== 'document' && rule !== 'incarnation') || (remoteDead !== 'dead' && remoteDead !== 'suspect'))
    return undefined
  if (self === undefined || (self !== '' && !MEMBER.test(self))) return undefined
  const config: MergeConfig = { rule, remoteDead, ...(self !== '' && { self }) }
  if (rest.length === 0) return { config }
  const [local, remote] = rest.map(decodeTable)
  return rest.length === 2 && local && remote ? { config, tables: { local, remote } } : undefined
}
