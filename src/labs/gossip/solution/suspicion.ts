// SWIM's suspicion mechanism on one node. A member that fails a probe may
// only be slow, so it gets time to refute the suspicion before it is
// declared dead. The caller discards reports with an old incarnation number.
// Times are in milliseconds on a monotonic clock.

export interface Config {
  /** Time to refute a suspicion. It should grow with the cluster size. */
  suspicionTimeout: number
}

export type Status = 'alive' | 'suspect' | 'dead'

export class SwimDetector {
  private readonly config: Config
  /** The time from which a member is dead. Alive members have no entry. */
  private readonly deadlines = new Map<string, number>()

  constructor(config: Config) {
    this.config = config
  }

  /** This node's probe failed, or another node suspects the member. */
  suspect(member: string, now: number): void {
    // Probes of a crashed member keep failing, so only the first one counts.
    if (this.deadlines.has(member)) return
    this.deadlines.set(member, now + this.config.suspicionTimeout)
  }

  /** The member joined, or refuted a report with a higher incarnation. */
  alive(member: string): void {
    this.deadlines.delete(member)
  }

  /** Another node declared the member dead, or the member left. */
  dead(member: string, now: number): void {
    this.deadlines.set(member, now)
  }

  status(member: string, now: number): Status {
    const deadline = this.deadlines.get(member)
    if (deadline === undefined) return 'alive'
    return now >= deadline ? 'dead' : 'suspect'
  }
}
