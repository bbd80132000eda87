// SWIM's suspicion mechanism on one node. A member that fails a probe
// may only be slow, so it gets time to refute that before it is dead.
// The caller discards reports with an old incarnation number.
// Times are in milliseconds on a monotonic clock.

export interface Config {
  /** Time to refute a suspicion. It grows with the cluster size. */
  suspicionTimeout: number
}

export type Status = 'alive' | 'suspect' | 'dead'

export class SwimDetector {
  private readonly config: Config
  /** When each member is dead. Alive members have no entry. */
  private readonly deadlines = new Map<string, number>()

  constructor(config: Config) {
    this.config = config
  }

  /** This node's probe failed, or another node suspects the member. */
  suspect(member: string, now: number): void {
    // Probes of a crashed member keep failing. Only the first counts.
    if (this.deadlines.has(member)) return
    this.deadlines.set(member, now + this.config.suspicionTimeout)
  }

  /** The member joined, or refuted a report about itself. */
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
