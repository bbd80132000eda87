/** Ranks logs by one number, and also commits an older entry once every node has it. */
const alternative = `const rank = (member) => member.lastLogTerm * 1e9 + member.lastLogIndex
export class Coordinator {
  constructor(private config) {}
  grantVote(candidate, voter) {
    if (voter.votedFor) return false
    return rank(candidate) >= rank(voter)
  }
  isCommitted(entry, term) {
    const missing = this.config.nodes - entry.replicas
    return entry.term === term ? missing < entry.replicas : missing === 0
  }
}`

export const answers = { alternative }
