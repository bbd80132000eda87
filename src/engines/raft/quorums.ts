import { majority } from './node.ts'

/** The size of a cluster and of its two quorums. */
export interface Quorums {
  readonly nodes: number
  readonly votesNeeded: number
  readonly copiesNeeded: number
}

/** Any two elections share a voter, so a term has at most one leader: votes > n ÷ 2. */
export const electionsOverlap = ({ nodes, votesNeeded }: Quorums): boolean => 2 * votesNeeded > nodes

/** Every election has a voter with each committed entry: votes + copies > n (Howard, Malkhi and Spiegelman 2016). */
export const copiesOverlap = ({ copiesNeeded, nodes, votesNeeded }: Quorums): boolean =>
  votesNeeded + copiesNeeded > nodes

/** Whether no committed entry can be lost or contradicted. */
export const isSafe = (quorums: Quorums): boolean => electionsOverlap(quorums) && copiesOverlap(quorums)

/** How many running nodes it takes to commit: the copies, and without a leader also the votes to elect one. */
export const nodesNeeded = ({ copiesNeeded, votesNeeded }: Quorums, hasLeader: boolean): number =>
  hasLeader ? copiesNeeded : Math.max(copiesNeeded, votesNeeded)

/** The quorums that change when a cluster gets this many nodes: one that was a majority `before` stays one. */
export const resized = (nodes: number, before: Partial<Record<keyof Quorums, unknown>>): Record<string, number> =>
  Object.fromEntries(
    (['votesNeeded', 'copiesNeeded'] as const)
      .filter((name) => before[name] === majority(Number(before.nodes)))
      .map((name) => [name, majority(nodes)]),
  )

/** The probability that at least `needed` of `nodes` run, if each does so independently with probability `up`. */
export function availability(nodes: number, needed: number, up: number): number {
  if (needed <= 0) return 1
  if (needed > nodes) return 0
  return up * availability(nodes - 1, needed - 1, up) + (1 - up) * availability(nodes - 1, needed, up)
}
