import { incarnationOf, type MemberState, memberStates, stateOf, UNKNOWN } from '../../../../engines/gossip/member.ts'
import type { MembershipTable } from '../../../../engines/gossip/merge.ts'
import { type Swim, viewOf } from '../../../../engines/gossip/swim.ts'
import { isRunning } from '../../../../kits/replicas/nodes.ts'
import type { GossipWorld } from '../../model/world.ts'

/** Excerpts from the membership lists of two running nodes. */
export interface MembershipTablePair {
  readonly local: string
  readonly remote: string
  readonly localTable: MembershipTable
  readonly remoteTable: MembershipTable
  /** Whether a partition separates the two nodes. */
  readonly isSplit: boolean
}

/** Maximum number of members per table. */
const MAX = 8

/** Reads the tables of the observer and the next running node, preferring members that have not converged. */
export function readMembershipTables(world: GossipWorld): MembershipTablePair | undefined {
  const { replicas, swim, stats } = world
  const size = replicas.nodes.used
  let other = (stats.observer + 1) % size
  for (let attempt = 0; attempt < size && !isRunning(replicas, other); attempt += 1) other = (other + 1) % size
  if (!swim || other === stats.observer) return undefined
  const of = new Set<number>(stats.focus < 0 ? [] : [stats.focus])
  for (const member of stats.unsettled.slice(0, MAX - 2)) of.add(member)
  for (let node = 0; node < size && of.size < MAX; node += 1) of.add(node)
  const members = [...of].sort((a, b) => a - b)
  return {
    local: `n${stats.observer}`,
    remote: `n${other}`,
    localTable: tableOf(swim, stats.observer, members),
    remoteTable: tableOf(swim, other, members),
    isSplit: replicas.network.side[stats.observer] !== replicas.network.side[other],
  }
}

const tableOf = (swim: Swim, observer: number, members: readonly number[]): MembershipTable =>
  toTable(members.map((member) => [member, viewOf(swim, observer, member)]))

/** Decodes the engine's entries, and leaves out unknown members. */
export function toTable(entries: readonly (readonly [member: number, view: number])[]): MembershipTable {
  const table: Record<string, { readonly state: MemberState; readonly version: number }> = {}
  for (const [member, view] of entries) {
    if (view === UNKNOWN) continue
    table[`n${member}`] = { state: memberStates[stateOf(view)] as MemberState, version: incarnationOf(view) }
  }
  return table
}
