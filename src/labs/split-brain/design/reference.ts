export interface Config {
  nodes: number
}

interface Member {
  id: string
  lastLogTerm: number
  lastLogIndex: number
  votedFor?: string
}

interface Entry {
  term: number
  replicas: number
}

/** Raft's rules for voting (§ 5.2, § 5.4.1) and committing (§ 5.3, § 5.4.2). */
export class Coordinator {
  private readonly config: Config

  constructor(config: Config) {
    this.config = config
  }

  grantVote(candidate: Member, voter: Member): boolean {
    // Two majorities share a node, so one vote per node allows only one leader
    // per term.
    if (voter.votedFor !== undefined) return voter.votedFor === candidate.id
    // A longer log from an older term may consist of writes that were never
    // committed.
    if (candidate.lastLogTerm !== voter.lastLogTerm)
      return candidate.lastLogTerm > voter.lastLogTerm
    return candidate.lastLogIndex >= voter.lastLogIndex
  }

  isCommitted(entry: Entry, term: number): boolean {
    // An older entry can be overwritten even on a majority. It is committed
    // along with a later one of this term.
    if (entry.term !== term) return false
    return entry.replicas > this.config.nodes / 2
  }
}
