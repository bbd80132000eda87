import { encodeBelief, isDeadOrLeft, type MemberState, memberStates, shouldAcceptUpdate } from './member.ts'

/** A member's state and version (incarnation number). */
export interface MembershipEntry {
  readonly state: MemberState
  readonly version: number
}

/** Membership entries keyed by member name. */
export type MembershipTable = Readonly<Record<string, MembershipEntry>>

export interface MergeConfig {
  /**
   * With `document`, the higher version wins and the local entry wins ties. With `incarnation`, SWIM's precedence
   * rules apply (see `shouldAcceptUpdate`).
   */
  readonly rule: 'document' | 'incarnation'
  /**
   * Whether a remote dead entry is accepted, or downgraded to suspect as in memberlist. Applies only to the
   * incarnation rule.
   */
  readonly remoteDead: 'dead' | 'suspect'
  /** The member that owns the local table. It refutes claims about itself by raising its incarnation. */
  readonly self?: string
}

/** Identifies the rule that decided a merged entry. */
export type MergeReason = keyof typeof mergeReasons

/** User-facing label and explanation for each merge rule. */
export const mergeReasons = {
  onlyLocal: {
    label: 'only local',
    description: 'The member is missing from the remote table, so the local entry is kept.',
  },
  onlyRemote: {
    label: 'new',
    description: 'The member is missing from the local table, so the remote entry is added.',
  },
  same: { label: 'equal', description: 'Both entries are identical.' },
  higherLocal: { label: 'higher version (local)', description: 'The local entry is newer, so it is kept.' },
  higherRemote: {
    label: 'higher version (remote)',
    description: 'The remote entry is newer, so it replaces the local one.',
  },
  graverLocal: {
    label: 'state precedence (local)',
    description: 'The versions are equal, so the more severe local state wins.',
  },
  graverRemote: {
    label: 'state precedence (remote)',
    description: 'The versions are equal, so the more severe remote state wins.',
  },
  gone: {
    label: 'already dead or left',
    description: 'Only “alive” with a higher version overrides “dead” or “left”, so the local entry is kept.',
  },
  confirmed: {
    label: 'already suspect',
    description: 'The remote entry confirms the existing suspicion, so the local entry is kept.',
  },
  conflict: {
    label: 'conflict',
    description:
      'The versions are equal but the states differ. Version numbers cannot break the tie, so the local entry is kept.',
  },
  suspected: {
    label: 'downgraded to suspect',
    description: 'The remote “dead” is treated as a suspicion, which the member can still refute.',
  },
  refuted: {
    label: 'refuted',
    description:
      'The entry is about the local node itself, which refutes it by announcing “alive” with a higher ' +
      'incarnation number.',
  },
} as const

/** The inputs, result and deciding rule for one member. */
export interface MergedRow {
  readonly member: string
  readonly local?: MembershipEntry
  readonly remote?: MembershipEntry
  readonly merged: MembershipEntry
  readonly reason: MergeReason
}

const encodeEntry = ({ state, version }: MembershipEntry): number => encodeBelief(memberStates.indexOf(state), version)

const mergeResult = (merged: MembershipEntry, reason: MergeReason) => ({ merged, reason })

/**
 * Merges two entries for one member. Both rules are idempotent. The version rule is order-independent unless equal
 * versions have different states. The incarnation rule can depend on order temporarily, because a dead entry ignores a
 * later suspicion; views converge once that suspicion expires or is refuted.
 */
export function mergeEntry(local: MembershipEntry, remote: MembershipEntry, config: MergeConfig) {
  if (local.version === remote.version && local.state === remote.state) return mergeResult(local, 'same')
  if (config.rule === 'document') return byVersion(local, remote)
  const incoming = interpretRemote(remote, config)
  if (!shouldAcceptUpdate(encodeEntry(local), encodeEntry(incoming)))
    return mergeResult(local, rejectionReason(local, incoming))
  if (incoming !== remote) return mergeResult(incoming, 'suspected')
  return mergeResult(incoming, incoming.version > local.version ? 'higherRemote' : 'graverRemote')
}

function byVersion(local: MembershipEntry, remote: MembershipEntry) {
  if (local.version === remote.version) return mergeResult(local, 'conflict')
  return local.version > remote.version ? mergeResult(local, 'higherLocal') : mergeResult(remote, 'higherRemote')
}

function rejectionReason(local: MembershipEntry, incoming: MembershipEntry): MergeReason {
  if (incoming.version < local.version) return 'higherLocal'
  if (incoming.state === 'alive') return 'graverLocal'
  return isDeadOrLeft(encodeEntry(local)) ? 'gone' : 'confirmed'
}

const interpretRemote = (remote: MembershipEntry, config: MergeConfig): MembershipEntry =>
  remote.state === 'dead' && config.remoteDead === 'suspect' ? { state: 'suspect', version: remote.version } : remote

/** Returns the entry with which a member refutes a claim about itself, or undefined if no refutation is needed. */
function refutation(local: MembershipEntry, remote: MembershipEntry): MembershipEntry | undefined {
  const isClaim = remote.state === 'alive' ? remote.version > local.version : remote.version >= local.version
  return isClaim ? { state: 'alive', version: remote.version + 1 } : undefined
}

/** Merges a remote table into a local one. Returns one row per member, sorted by name. */
export function mergeTables(
  local: MembershipTable,
  remote: MembershipTable,
  config: MergeConfig,
): readonly MergedRow[] {
  const members = [...new Set([...Object.keys(local), ...Object.keys(remote)])].sort()
  return members.map((member) => mergeRow(member, local[member], remote[member], config))
}

function mergeRow(
  member: string,
  local: MembershipEntry | undefined,
  remote: MembershipEntry | undefined,
  config: MergeConfig,
): MergedRow {
  if (local === undefined) {
    const incoming = remote as MembershipEntry
    const taken = config.rule === 'incarnation' ? interpretRemote(incoming, config) : incoming
    return { member, remote: incoming, merged: taken, reason: taken === incoming ? 'onlyRemote' : 'suspected' }
  }
  if (remote === undefined) return { member, local, merged: local, reason: 'onlyLocal' }
  const refuted = config.rule === 'incarnation' && member === config.self ? refutation(local, remote) : undefined
  if (refuted && local.state === 'alive') return { member, local, remote, merged: refuted, reason: 'refuted' }
  return { member, local, remote, ...mergeEntry(local, remote, config) }
}

/** Collects the merged entries into a table. */
export const toMembershipTable = (rows: readonly MergedRow[]): MembershipTable =>
  Object.fromEntries(rows.map(({ member, merged }) => [member, merged]))
