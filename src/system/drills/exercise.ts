import type { Millis } from '../../base/units.ts'
import type { Trigger } from './triggers.ts'
import type { Weakness } from './weaknesses.ts'

// A drill as a learner gets it. Every value is plain JSON. A scope selects a service, queue or call, or is `traffic`.

export const drillLevels = [1, 2, 3] as const

/** Levels differ in the number of services, and in the distance between the symptom and its cause. */
export type DrillLevel = (typeof drillLevels)[number]

/** The kinds of weakness, each with the lab whose lesson teaches it. */
export const weaknessTopics = {
  timeouts: { title: 'Timeouts', lab: 'cascading-timeouts' },
  retries: { title: 'Retries', lab: 'cascading-timeouts' },
  breakers: { title: 'Circuit breakers', lab: 'circuit-breaker' },
  capacity: { title: 'Capacity', lab: 'autoscaling' },
  rateLimits: { title: 'Rate limits', lab: 'rate-limiting' },
  pools: { title: 'Connection pools', lab: 'backpressure' },
  healthChecks: { title: 'Health checks', lab: 'health-checks' },
  releases: { title: 'Releases', lab: 'deployment-controller' },
  queues: { title: 'Message queues', lab: 'backpressure' },
  caches: { title: 'Caches', lab: 'thundering-herd' },
} as const

export type WeaknessTopic = keyof typeof weaknessTopics

export const topicIds = Object.keys(weaknessTopics) as readonly WeaknessTopic[]

/** Where the trouble started, and what made it an outage. */
export type PlaceQuestion = 'origin' | 'culprit'

/** One step from the trigger to the symptom. A scope can have several steps. */
export interface ChainStep {
  readonly scope: string
  readonly text: string
}

export interface Exercise {
  readonly level: DrillLevel
  /** The YAML with the weakness and the trigger, and the same with the weakness undone. */
  readonly spec: string
  readonly solution: string
  readonly trigger: Trigger
  readonly weakness: Weakness
  readonly topic: WeaknessTopic
  /** The start of the trigger, and the end of the run. */
  readonly startsAt: Millis
  readonly until: Millis
  /** A symptom that users notice. It is true at that time in the run with seed 1. */
  readonly alert: { readonly text: string; readonly at: Millis }
  /** The scopes that are right by construction, the most exact one first. `judgePlace` can accept further culprits. */
  readonly origins: readonly string[]
  readonly culprits: readonly string[]
  readonly chain: readonly ChainStep[]
  /** Each hint narrows the search further than the one before. */
  readonly hints: Readonly<Record<PlaceQuestion | 'fix', readonly string[]>>
  /** The capacity that a fix may add, in the points of `capacityOf`. */
  readonly budget: number
}

export type ExerciseResult =
  | { readonly exercise: Exercise }
  | { readonly exercise?: undefined; readonly reason: string }

export interface DrillAnswer {
  readonly origin?: string | undefined
  readonly culprit?: string | undefined
  /** The whole YAML with the learner's changes. */
  readonly fix?: string | undefined
  readonly wrongGuesses: number
  readonly hintsUsed: number
  /** The learner opened the debrief without having solved the drill. */
  readonly gaveUp?: true | undefined
}

export interface PlaceVerdict {
  readonly isRight: boolean
  readonly text: string
}

export interface FixVerdict {
  readonly passed: boolean
  readonly text: string
  /** The deciding run's seed, and the worst workload's share of lost work before and after the fix. */
  readonly run?: { readonly seed: number; readonly before: number; readonly after: number }
  readonly changes: readonly string[]
  readonly capacity: { readonly used: number; readonly budget: number }
}
