import { metric } from '../../../contract/declare.ts'
import type { CodingTask } from '../../../course/model/coding-task.ts'
import reference from '../design/reference.ts?raw'
import type { ClusterWorld } from '../model/world.ts'
import type { params } from '../params.ts'
import { rules } from './coding-rules.ts'

const skeleton = `// The lab does the rest of Raft. A node that hears from no leader
// starts a new term, votes for itself and asks for votes. With a
// majority it leads: it appends an empty entry of its own term,
// and overwrites the others' logs wherever they differ from its own.
// It accepts no write while 512 entries are uncommitted.
export interface Config {
  /** The size of the cluster, including unreachable nodes. */
  nodes: number
}

interface Member {
  id: string
  /** The term in which the last entry of its log was created. */
  lastLogTerm: number
  /** The length of its log, including uncommitted entries. */
  lastLogIndex: number
}

interface Voter extends Member {
  /** The id that got its vote in this term. The lab records it. */
  votedFor: string | undefined
}

interface Entry {
  index: number
  /** The term in which it was created. */
  term: number
  /** The nodes known to store it, including the leader. */
  replicas: number
}

// Each node has its own instance.
export class Coordinator {
  private readonly config: Config

  constructor(config: Config) {
    this.config = config
  }

  /**
   * Returns true if this node, the voter, votes for the candidate.
   * Both are in this term. Older requests have been discarded.
   */
  grantVote(candidate: Member, voter: Voter, term: number): boolean {
    return true
  }

  /**
   * Called on the leader of this term as an entry gains replicas.
   * True commits it and all earlier entries, and tells their clients.
   */
  isCommitted(entry: Entry, term: number): boolean {
    return true
  }
}
`

export const codingTask: CodingTask<typeof params, ClusterWorld> = {
  kind: 'code',
  key: 'code',
  difficulty: 'medium',
  title: 'Coordinator',
  problem:
    'Write the two decisions of a **coordinator**: whether to grant a vote, and when a write is committed. In every run, no ' +
    'committed write may be lost, and a connected majority must keep serving. ' +
    'The skeleton grants every vote and commits at once. Its first lines say what the lab does for you.',
  starter: { design: skeleton },
  scenario: { preset: 'document' },
  requirements: rules,
  hints: [
    'Any two majorities share a node. Commit on more than half of the nodes, and let each node vote once per term.',
    'Reject a candidate whose log is behind the voter’s. Compare the last terms first, and the lengths only if those are equal.',
    'Count replicas only for an entry of the leader’s own term. Committing it also commits the older entries.',
  ],
  hintsFor: { partition: [1], rivals: [1], sizes: [1], stale: [2], returning: [2], inherited: [3] },
  reference: { design: reference },
  explanation:
    'A committed entry is on a majority, and a leader needs the votes of a majority, so at least one of its voters has that ' +
    'entry. That voter rejects a candidate whose log is behind. Logs are compared by their last term first, so this protects ' +
    'an entry only once the majority also stores one from the leader’s own term.',
  screen: {
    metrics: [
      metric('Writes committed', 'decided', 'of {asked}', { tone: 'fine' }),
      metric('Lost writes', 'lost', 'after commit'),
    ],
    chart: 'decisions',
  },
}
