import type { CodingTask } from '../../../course/model/coding-task.ts'
import { codeMetrics } from '../charts.ts'
import type { params } from '../params/index.ts'
import solution from '../solution/suspicion.ts?raw'
import { rules, stall } from './coding-rules.ts'

const skeleton = `export interface Config {
  /**
   * A member that stays suspect for this many ms is dead.
   * It can grow when members join, before any is suspected.
   */
  suspicionTimeout: number
}

type Status = 'alive' | 'suspect' | 'dead'

/** member is a name such as 'n1'. now is the time in ms. */
export class SwimDetector {
  constructor(private readonly config: Config) {}

  /**
   * Your probe failed, or another node suspects the member.
   * An alive member becomes suspect, and its timeout starts.
   * Nothing changes if it is already suspect, or has timed out.
   * For a member that dead() reported, either choice passes.
   */
  suspect(member: string, now: number): void {}

  /** The member refuted a report or rejoined: it is alive. */
  alive(member: string, now: number): void {}

  /** Another node declared it dead, or it left: it is dead. */
  dead(member: string, now: number): void {}

  /**
   * Called after each report, and periodically. A member without
   * reports is alive. 'suspect' and 'dead' are gossiped.
   */
  status(member: string, now: number): Status {
    return 'alive'
  }
}
`

export const codingTask: CodingTask<typeof params> = {
  kind: 'code',
  key: 'code',
  difficulty: 'medium',
  title: 'SWIM failure detector',
  problem:
    'Write node 0’s **failure detector**. Your class gets reports about the other members, and decides which are alive, ' +
    'suspect or dead. The skeleton suspects none. The diagram follows n1, which stalls and later crashes. At the ' +
    'exact instant when a timeout ends, either status passes.',
  starter: { design: skeleton },
  scenario: {
    preset: 'death',
    keepActs: false,
    set: { suspicionMultiplier: 5, suspicionStretch: 1, localHealth: false },
    acts: [
      ...stall(3000),
      { at: 14_000, do: 'crash', with: { node: 1 } },
      { at: 30_000, do: 'restart', with: { node: 1 } },
    ],
  },
  requirements: rules,
  hints: [
    'Keep a Map by member. A member without an entry is alive, so alive() only has to delete one.',
    'You need no timer. Store when the suspicion began, and let status() compare that with now.',
    'In suspect(), keep an entry that already exists. Otherwise every failed probe postpones the verdict.',
  ],
  hintsFor: { suspect: [1], timeout: [2], repeat: [3], expired: [3], refute: [1], again: [1, 2], rejoin: [1] },
  reference: { design: solution },
  explanation:
    'One number per member is enough: the time from which it is dead. The first suspicion sets it one timeout ahead, ' +
    'another node’s verdict sets it to now, and a refutation deletes it. Later suspicions leave it alone, so a crashed ' +
    'member is declared dead however often its probes fail.',
  screen: { metrics: codeMetrics, chart: 'members' },
  speed: 2,
}
