// An autoscaler with two defences against flapping: a dead band between
// the thresholds, and a cooldown after every action.
// Times are in milliseconds on a monotonic clock.

export interface Thresholds {
  /** Add `addStep` instances above this CPU utilization, such as 0.8. */
  upper: number
  /** Remove `removeStep` instances below this one, such as 0.3. */
  lower: number
  addStep: number
  removeStep: number
}

export interface Config extends Thresholds {
  minInstances: number
  maxInstances: number
  /** Wait after scaling up. It should exceed an instance's startup time. */
  cooldownUp: number
  /** Wait after scaling down. 0 disables either cooldown. */
  cooldownDown: number
}

export interface Metrics {
  /** Average utilization, where 1 is 100%. NaN if it is unavailable. */
  cpu: number
  memory: number
  /** Requests per second across all instances. */
  rps: number
}

/** Returns the number of instances to add (positive) or remove. */
export type Policy = (metrics: Metrics, instances: number) => number

export class Autoscaler {
  private readonly config: Config
  private readonly policy: Policy
  private lastAction = 0
  private cooldown = 0

  constructor(config: Config, policy: Policy = thresholdPolicy(config)) {
    this.config = config
    this.policy = policy
  }

  /**
   * Call periodically; returns the desired instance count. `current` must
   * include instances that are still starting, or they are added twice.
   */
  evaluate(metrics: Metrics, current: number, now: number): number {
    if (this.clamp(current) !== current) return this.clamp(current)
    const change = this.policy(metrics, current)
    if (this.inCooldown(now)) return current
    const desired = this.clamp(current + change)
    if (desired === current) return current
    const { cooldownUp, cooldownDown } = this.config
    this.lastAction = now
    this.cooldown = desired > current ? cooldownUp : cooldownDown
    return desired
  }

  private inCooldown(now: number): boolean {
    return this.cooldown > 0 && now - this.lastAction <= this.cooldown
  }

  private clamp(instances: number): number {
    const { minInstances, maxInstances } = this.config
    return Math.max(minInstances, Math.min(maxInstances, instances))
  }
}

/** Scales on CPU alone. */
export function thresholdPolicy(rule: Thresholds): Policy {
  return ({ cpu }) => {
    if (cpu > rule.upper) return rule.addStep
    if (cpu < rule.lower) return -rule.removeStep
    return 0 // Inside the dead band.
  }
}

/** Scales on three metrics, with larger steps when they agree. */
export function matrixPolicy(rule: {
  high: Metrics // Here and in `low`, rps is per instance.
  low: Metrics
  idleCpu: number
}): Policy {
  const { high, low, idleCpu } = rule
  return ({ cpu, memory, rps }, instances) => {
    const load = rps / Math.max(1, instances)
    if (cpu > high.cpu) {
      return memory >= high.memory && load >= high.rps ? 3 : 2
    }
    if (cpu < idleCpu) return -2
    if (cpu <= low.cpu && memory <= low.memory && load < low.rps) return -1
    return 0 // No row of the matrix applies.
  }
}
