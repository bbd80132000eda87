/** A fixed schedule, one pod at a time, and a sliding window of errors. */
const alternative = `export class DeploymentController {
  constructor(private config) {}

  reconcile({ stable, canary, releasedAt }, now) {
    const { replicas, maxPods, minReady, errorLimit, progressDeadline } = this.config
    let wanted = 0
    if (releasedAt === undefined) this.seen = []
    else {
      this.seen = [...(this.seen ?? []), canary].slice(-WINDOW)
      const requests = total(this.seen, "requests")
      if (requests >= SAMPLE && total(this.seen, "errors") / requests > errorLimit) return { abort: true }
      if (canary.restarts) return { abort: true }
      if (canary.ready === canary.pods || canary.ready !== this.seen.at(-2)?.ready) this.movedAt = now
      if (now - this.movedAt > progressDeadline) return { abort: true }
      wanted = now - releasedAt < BAKE_TIME ? Math.floor(replicas * FIRST_STEP) : replicas
    }
    const room = stable.pods + canary.pods < maxPods
    const spare = stable.ready + canary.ready > minReady
    if (room && stable.pods < replicas - wanted) return { stable: 1 }
    if (room && canary.pods < wanted) return { canary: 1 }
    if (canary.pods > wanted && (spare || canary.ready < canary.pods)) return { canary: -1 }
    if (spare && stable.pods > replicas - wanted) return { stable: -1 }
    return {}
  }
}
const [WINDOW, SAMPLE, BAKE_TIME, FIRST_STEP] = [20, 100, 45000, 0.2]
const total = (list, key) => list.reduce((sum, each) => sum + each[key], 0)
`

/** Copies its settings, so it is constructed again when they change. */
const copied = alternative.replace(
  'constructor(private config) {}',
  'constructor(config) { this.config = { ...config } }',
)

export const answers = { alternative, copied }
