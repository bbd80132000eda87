interface Config {
  replicas: number
  maxPods: number
  minReady: number
  errorLimit: number
  progressDeadline: number
}

type Pods = Record<
  'pods' | 'ready' | 'requests' | 'errors' | 'restarts',
  number
>
type Cluster = { stable: Pods; canary: Pods; releasedAt?: number }

/** How long a step is observed once its pods are ready, in milliseconds. */
const STEP_TIME = 12_000
/** For this long, the canary has at most a quarter of the pods. */
const TRIAL_TIME = 30_000
/** Fewer requests say too little about the error rate. */
const MIN_REQUESTS = 150
/** Older seconds would hide errors that begin late in a release. */
const WINDOW = 15

const createRelease = (at: number) => ({
  at,
  target: 1,
  stepAt: at,
  progressAt: at,
  ready: 0,
  recent: [] as Pods[],
})

const total = (seconds: Pods[], key: keyof Pods) =>
  seconds.reduce((sum, second) => sum + second[key], 0)

export class DeploymentController {
  private readonly config: Config
  private release = createRelease(NaN)

  constructor(config: Config) {
    this.config = config
  }

  reconcile({ stable, canary, releasedAt }: Cluster, now: number) {
    const { replicas } = this.config
    if (releasedAt === undefined) {
      const { start, stop } = this.move(canary, stable, replicas)
      return { stable: start, canary: -stop }
    }
    if (releasedAt !== this.release.at) this.release = createRelease(releasedAt)
    if (this.hasFailed(canary, now)) return { abort: true }
    const { release } = this
    if (canary.ready < release.target) release.stepAt = now
    if (now - release.stepAt >= STEP_TIME) release.target *= 2
    const isEarly = now - releasedAt < TRIAL_TIME
    const most = isEarly ? Math.max(1, Math.floor(replicas / 4)) : replicas
    const { start, stop } = this.move(
      stable,
      canary,
      Math.min(most, release.target),
    )
    return { stable: -stop, canary: start }
  }

  private hasFailed(canary: Pods, now: number): boolean {
    const { release, config } = this
    release.recent = [...release.recent, canary].slice(-WINDOW)
    if (canary.ready > release.ready || canary.ready === canary.pods)
      release.progressAt = now
    release.ready = canary.ready
    if (now - release.progressAt > config.progressDeadline) return true
    if (canary.restarts > 0) return true
    const requests = Math.max(total(release.recent, 'requests'), MIN_REQUESTS)
    return total(release.recent, 'errors') > config.errorLimit * requests
  }

  /** Approaches `target` pods of one version. The other has the rest. */
  private move(from: Pods, to: Pods, target: number) {
    const { replicas, maxPods, minReady } = this.config
    const spare = Math.max(0, from.ready + to.ready - minReady)
    // A negative surplus replaces lost pods.
    const surplus = from.pods - (replicas - target)
    const stop = Math.min(surplus, from.pods - from.ready + spare)
    const room = maxPods - (from.pods - stop + to.pods)
    return { start: Math.max(-to.pods, Math.min(target - to.pods, room)), stop }
  }
}
