import { formatEventTime } from '../../../../base/units.ts'
import { incarnationOf, memberStates, stateOf } from '../../../../engines/gossip/member.ts'
import { findOrigin } from '../../diagrams/merge-notes.ts'
import type { GossipWorld, MergedEntry } from '../../model/world.ts'
import type { TablePair } from '../merge-edits.ts'
import { type MembershipTablePair, readMembershipTables, toTable } from './tables.ts'

export interface MergeData {
  /** Absent unless two running nodes use SWIM. */
  readonly live?: MembershipTablePair | undefined
  /** The latest merge that changed a table. */
  readonly latest?: { readonly text: string; readonly tables: TablePair } | undefined
}

function describeRule(entry: MergedEntry): string {
  const { local, member, remote } = entry
  switch (findOrigin(entry)) {
    case 'new':
      return `It had no entry for n${member}, and added one.`
    case 'refuted':
      return 'It refuted a report about itself by raising its version.'
    case 'verify':
      return `To verify the reported death, it only suspects n${member}.`
    default:
      return incarnationOf(remote) > incarnationOf(local)
        ? `For n${member}, the higher version wins.`
        : `For n${member}, the versions are equal, so ${memberStates[stateOf(remote)]} overrides ${memberStates[stateOf(local)]}.`
  }
}

export function readMerge(world: GossipWorld): MergeData {
  const live = readMembershipTables(world)
  if (!world.latestMerge) return { live }
  const { at, entries, node, peer } = world.latestMerge
  const tableOf = (side: keyof TablePair) => toTable(entries.map((entry) => [entry.member, entry[side]]))
  const text = `At ${formatEventTime(at)}, n${node} (local) merged entries from n${peer} (remote). ${describeRule(entries[0]!)}`
  return { live, latest: { text, tables: { local: tableOf('local'), remote: tableOf('remote') } } }
}
