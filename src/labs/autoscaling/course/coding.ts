import type { CodingTask } from '../../../course/model/coding-task.ts'
import type { params } from '../params/index.ts'
import solution from '../solution/autoscaler.ts?raw'
import { rules } from './coding-rules.ts'

const skeleton = `export interface Config {
  /** Above this CPU utilization, add addStep instances. */
  upper: number
  addStep: number
  /** Below this CPU utilization, remove removeStep instances. */
  lower: number
  removeStep: number
  /** A step that would cross a limit stops at that limit. */
  minInstances: number
  maxInstances: number
  /** Milliseconds after adding in which nothing may change. */
  cooldownUp: number
  /** Milliseconds after removing in which nothing may change. */
  cooldownDown: number
}

export interface Metrics {
  /** 1 is 100%, and it can be more. NaN if it is missing: hold. */
  cpu: number
  /** Not needed here: memory utilization, requests per second. */
  memory: number
  rps: number
}

export class Autoscaler {
  constructor(private readonly config: Config) {}

  /**
   * Returns the desired number of instances. Only a result that
   * differs from current starts a cooldown. None runs at first.
   * current: the instance count, including those still starting.
   * now: the time in milliseconds.
   */
  evaluate(metrics: Metrics, current: number, now: number): number {
    return current
  }
}
`

export const codingTask: CodingTask<typeof params> = {
  kind: 'code',
  key: 'code',
  difficulty: 'easy',
  title: 'Autoscaler',
  problem:
    'Write an **autoscaler** with two CPU thresholds and a cooldown. The simulation calls your class at every ' +
    'evaluation, and scales to the count that it returns. The skeleton never scales. At the exact instant when a ' +
    'cooldown ends, either count passes.',
  starter: { design: skeleton },
  scenario: {
    preset: 'morning',
    set: { loadShape: 'sine', period: 900_000, lower: 0.5 },
  },
  requirements: rules,
  hints: [
    'Compare the CPU with both thresholds to choose a step. Every comparison with NaN is false.',
    'Clamp current + step to the limits first. If that equals current, nothing has happened.',
    'You need no timer. When the count changes, store now + cooldownUp or now + cooldownDown, ' +
      'and return current until then.',
  ],
  hintsFor: {
    add: [1],
    remove: [1],
    thresholds: [1],
    boundary: [1],
    limits: [2],
    missing: [1],
    cooldown: [3],
    expiry: [3],
    change: [2, 3],
    zero: 'A test such as !cpu also catches 0. Only NaN is a missing reading.',
  },
  reference: { design: solution },
  explanation:
    'The policy proposes a step, and the class applies the cooldown and the limits to it. Only a real change starts ' +
    'a cooldown, so an autoscaler that was held at its maximum can scale down at once. This task uses the default ' +
    'threshold policy, and does not need the matrix.',
  screen: { metrics: ['cpuSeen', 'actions', 'servedShare'], chart: 'instances' },
  speed: 20,
}
