import type { Millis } from '../../../base/units.ts'
import type { Remedy } from '../../../contract/system/remedies.ts'

// The field names of these types appear in the CLI's JSON and in the API.

/** How a system fares in the incident. Counts are means over seeds, and each message counts as a request. */
export interface Outcome {
  readonly requests: number
  /** Includes rejected requests and dead-lettered messages. */
  readonly failed: number
  /** Requests that were overdue or still queued at the end, or that blocked clients never sent. */
  readonly unfinished: number
  /** Requests that succeeded only after they were overdue. */
  readonly late: number
  readonly meanLatency: Millis
  /** The longest time from the last fault event to recovery. NaN unless the system recovered on every seed. */
  readonly recoveryTime: Millis
  /** The number of replicas of all services, averaged over the run. */
  readonly replicas: number
  /** The work that was done in time, and the work that was lost. Verdicts and the order of fixes rest on these. */
  readonly usefulWork: number
  readonly lostWork: number
  /** The lost requests that kept their clients waiting instead of failing. */
  readonly hung: number
  /** Replicas that a stalled rollout has not replaced at the end. */
  readonly stalledReplicas: number
  /** Container restarts, over all services. */
  readonly restarts: number
  /** Whether a traffic source or queue still loses work at the end, on any seed, even if the throughput has recovered. */
  readonly harmedAtEnd: boolean
}

export interface Fix {
  /** An instruction: "Limit the queue of database to 20". */
  readonly label: string
  readonly reason: string
  /** The complete system with the change, the user's settings and the incident's faults. */
  readonly spec: string
  /** The change alone, by parameter key. `writeValues` applies it to another text of the same system. */
  readonly set: Remedy['set']
  /** With `resolves`, the system recovers and loses far less work, without more hangs or any loss when healthy. */
  readonly verdict: 'resolves' | 'improves'
  readonly outcome: Outcome
  readonly addedReplicas: number
  /** The capacity that it needs: "3× the workers of api". */
  readonly needs: readonly string[]
  /** The traffic sources and queues that the fix protects while others still lose work: "requests to checkout". */
  readonly protects: readonly string[]
  /** What it makes worse in the incident, without a fault and under other faults, as sentences. */
  readonly worse: readonly string[]
  /** The number of single faults under which it has been compared with the unchanged system. */
  readonly checkedFaults: number
}

/** The state of a search. The fixes and their order are final from the stage `checking`, which adds only to `worse`. */
export interface FixReport {
  readonly stage: 'observing' | 'trying' | 'confirming' | 'checking' | 'done'
  /** Counts of runs. `total` is an upper bound, which falls as the search proceeds. */
  readonly completed: number
  readonly total: number
  /** The unchanged system, with the user's settings and faults. Each fix is an edit of this text. */
  readonly spec: string
  readonly until: Millis
  /** The seed on which the fixes are chosen, and those on which they are judged. */
  readonly seed: number
  readonly seeds: readonly number[]
  /** The unchanged system: on `seed` at first, and on `seeds` once fixes are judged. */
  readonly incident: Outcome | undefined
  /** Whether the incident loses enough work to look for a fix. Undefined until it has run. */
  readonly hasProblem: boolean | undefined
  /** What the system's work consists of. */
  readonly work: 'requests' | 'messages' | 'both'
  /** The traffic sources and queues that completed too little work during the runs to be assessed. */
  readonly unobserved: readonly string[]
  /** The run length needed to observe infrequent work and stalled rollouts, if that exceeds `until`. */
  readonly neededUntil?: Millis | undefined
  /** Work that no change can serve during a fault: "requests to web while db is down". */
  readonly unservable: readonly string[]
  /** The number of changes and pairs that have been simulated. */
  readonly tried: number
  /** Best first. */
  readonly fixes: readonly Fix[]
  /** Caveats about the result, such as its dependence on guessed values. */
  readonly notices: readonly string[]
}
