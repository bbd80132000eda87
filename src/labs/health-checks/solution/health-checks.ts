// Health checks that run in the background, and endpoints that aggregate
// their cached results. A probe therefore never waits for a dependency.
// Times are in milliseconds on a monotonic clock.

export interface CheckConfig {
  /** A failure makes the service unhealthy instead of degraded. */
  critical: boolean
  /** False for a check of the process itself. */
  dependency: boolean
  /** A run fails if it takes this long, such as 5000. */
  timeout: number
  /** Consecutive successes needed to pass. */
  rise: number
  /** Consecutive failures needed to fail. */
  fall: number
}

export class Check {
  readonly config: CheckConfig
  status: 'unknown' | 'pass' | 'fail' = 'unknown'
  private runs = 0
  private running: { id: number; deadline: number } | undefined
  private successes = 0
  private failures = 0

  constructor(config: CheckConfig) {
    this.config = config
  }

  /** Call on every interval. Returns a run ID, or undefined to skip. */
  start(now: number): number | undefined {
    if (this.running) return undefined
    this.runs += 1
    this.running = { id: this.runs, deadline: now + this.config.timeout }
    return this.runs
  }

  /** Reports a run's response. It is ignored if the run has timed out. */
  complete(id: number, passed: boolean, now: number): void {
    if (this.running?.id !== id) return
    const inTime = now < this.running.deadline
    this.record(!inTime ? 'timeout' : passed ? 'pass' : 'fail')
  }

  /** Call from a timer, because a hung dependency never responds. */
  checkTimeout(now: number): void {
    if (this.running && now >= this.running.deadline) this.record('timeout')
  }

  /** Counts a run's result. Call it directly if the caller times the runs. */
  record(result: 'pass' | 'fail' | 'timeout'): void {
    const passed = result === 'pass'
    this.running = undefined
    this.successes = passed ? this.successes + 1 : 0
    this.failures = passed ? 0 : this.failures + 1
    if (this.successes >= this.config.rise) this.status = 'pass'
    if (this.failures >= this.config.fall) this.status = 'fail'
  }
}

/** The process alone, plus critical dependencies, or every check. */
export type Scope = 'process' | 'critical' | 'all'

export interface Service {
  checks: Check[]
  /** Use 'process': restarting does not fix a dependency. */
  livenessScope: Scope
  /** With 'all', a cache outage takes every replica out of rotation. */
  readinessScope: Scope
  started: boolean
  draining: boolean
}

export interface Health {
  status: 'healthy' | 'degraded' | 'unhealthy'
  code: 200 | 503
}

/** GET /health */
export function health(service: Service): Health {
  return aggregate(notPassing(service), 'all')
}

/** GET /health/ready. A failure stops traffic to this replica. */
export function readiness(service: Service): Health {
  const serving = service.started && !service.draining
  return aggregate(notPassing(service), service.readinessScope, serving)
}

/** GET /health/live. A failure restarts it, so 'unknown' passes. */
export function liveness({ checks, livenessScope }: Service): Health {
  const failing = checks.filter((check) => check.status === 'fail')
  return aggregate(failing, livenessScope)
}

/** GET /health/startup. The other probes wait until it succeeds. */
export function startup(service: Service): Health {
  return aggregate([], 'process', service.started)
}

function aggregate(failing: Check[], scope: Scope, serving = true): Health {
  const counted = failing.filter(({ config }) => inScope(config, scope))
  const critical = counted.some(({ config }) => config.critical)
  if (critical || !serving) return { status: 'unhealthy', code: 503 }
  if (counted.length > 0) return { status: 'degraded', code: 200 }
  return { status: 'healthy', code: 200 }
}

function notPassing({ checks }: Service): Check[] {
  return checks.filter((check) => check.status !== 'pass')
}

function inScope(check: CheckConfig, scope: Scope): boolean {
  if (scope === 'all' || !check.dependency) return true
  return scope === 'critical' && check.critical
}
