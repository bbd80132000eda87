import type { Millis } from '../../base/units.ts'
import { clearEdgeLog, logEdge } from '../../machine/edge-log.ts'
import { type Check, type CheckConfig, type CheckVerdict, isInFlight, runDeadline } from './check.ts'
import { type CheckEdge, checkMachine } from './check-machine.ts'

function transition(check: Check, edge: CheckEdge, a = 0, b = 0, c = 0): void {
  check.state = checkMachine.next(check.state, edge)
  logEdge(check.trail, edge, check.id, a, b, c)
}

/** Returns the time to the next tick. `uniform` is a random sample in [0, 1); 0.5 applies no jitter. */
export const jitteredInterval = (config: CheckConfig, uniform: number): Millis =>
  config.interval * (1 + config.jitter * (2 * uniform - 1))

/**
 * Schedules the next tick and starts a run, unless one is in flight or `allowed` is false. Returns the new run's
 * number, or 0. The caller sends the request.
 */
export function tickCheck(check: Check, config: CheckConfig, now: Millis, uniform = 0.5, allowed = true): number {
  clearEdgeLog(check.trail)
  const busy = isInFlight(check)
  const runs = allowed && !busy
  check.due = config.spacing === 'beginToBegin' || !(busy || runs) ? now + jitteredInterval(config, uniform) : Infinity
  if (busy) {
    check.skipped += 1
    check.deferred = config.overlap === 'owe'
  }
  return runs ? beginRun(check, config, now) : 0
}

/**
 * Starts a run that was deferred because another was in flight. Returns its number, or 0. Call it directly after
 * ending a run, because it appends to the same transition edge log.
 */
export function startDeferredRun(check: Check, config: CheckConfig, now: Millis, allowed = true): number {
  if (!check.deferred || isInFlight(check)) return 0
  check.deferred = false
  return allowed ? beginRun(check, config, now) : 0
}

function beginRun(check: Check, config: CheckConfig, now: Millis): number {
  check.run += 1
  check.runs += 1
  check.startedAt = now
  transition(check, check.state === 'waiting' ? 'begins' : 'repeats', check.run, config.timeout)
  return check.run
}

/**
 * Handles the response to `run`. A response at or after the deadline counts as a timeout. Returns false if the run had
 * already ended. `uniform` is the jitter sample for `endToBegin` spacing.
 */
export function completeRun(
  check: Check,
  config: CheckConfig,
  run: number,
  passed: boolean,
  now: Millis,
  uniform = 0.5,
): boolean {
  clearEdgeLog(check.trail)
  if (run !== check.run || !isInFlight(check)) {
    check.late += 1
    if (check.state === 'timeout') transition(check, 'ignores', run, check.run)
    return false
  }
  const took = now - check.startedAt
  // Compare with the deadline, because floating-point subtraction can round the elapsed time down.
  const exceeds = now >= runDeadline(check, config)
  transition(check, 'answers', run, took, config.timeout)
  if (!exceeds) transition(check, 'measured', run, took, config.timeout)
  recordOutcome(check, config, passed && !exceeds, took, now)
  if (exceeds) timeOut(check, 'exceeds', took, config.timeout, check.consecutive)
  else if (passed) succeed(check, config, took)
  else fail(check, config, took)
  schedule(check, config, now, uniform)
  return true
}

/** Fails `run` with a timeout. Returns false if the run has ended or its deadline has not been reached. */
export function timeOutRun(check: Check, config: CheckConfig, run: number, now: Millis, uniform = 0.5): boolean {
  clearEdgeLog(check.trail)
  if (run !== check.run || !isInFlight(check) || now < runDeadline(check, config)) return false
  recordOutcome(check, config, false, now - check.startedAt, now)
  timeOut(check, 'timesOut', config.timeout, check.consecutive, config.fall)
  schedule(check, config, now, uniform)
  return true
}

/**
 * Discards the cached result, in-flight run and consecutive count after the target is replaced. The timer continues.
 */
export function resetCheck(check: Check, config: CheckConfig, now: Millis): void {
  resetVerdict(check, config, now)
  check.last = 'none'
  check.finished = NaN
  check.duration = 0
  check.consecutive = 0
}

/** Resets the verdict and discards the in-flight run. Like the kubelet, it preserves the consecutive count. */
export function resetVerdict(check: Check, config: CheckConfig, now: Millis): void {
  clearEdgeLog(check.trail)
  if (isInFlight(check)) {
    check.aborted += 1
    if (check.due === Infinity) check.due = now + config.interval
  }
  check.generation += 1
  check.deferred = false
  publish(check, config.initial, now)
  if (check.state !== 'waiting') transition(check, 'forgets', check.run)
}

/** The result that a health check keeps from its finished runs. */
export type CachedResult = Pick<Check, 'consecutive' | 'duration' | 'last' | 'verdict'>

export function saveResult({ consecutive, duration, last, verdict }: Check): CachedResult {
  return { consecutive, duration, last, verdict }
}

/** Restores a health check's saved result, so that its runs since then do not count towards its verdict. */
export function restoreResult(check: Check, { verdict, ...rest }: CachedResult, now: Millis): void {
  Object.assign(check, rest)
  publish(check, verdict, now)
}

/** Ends the in-flight run without recording a success or failure. */
export function abortRun(check: Check, config: CheckConfig, run: number, now: Millis, uniform = 0.5): boolean {
  clearEdgeLog(check.trail)
  if (run !== check.run || !isInFlight(check)) return false
  check.aborted += 1
  transition(check, 'breaksOff', check.run)
  schedule(check, config, now, uniform)
  return true
}

/** Caches an outcome and updates the verdict if the rise or fall threshold is reached. */
function recordOutcome(check: Check, config: CheckConfig, passed: boolean, took: Millis, now: Millis): void {
  const first = check.last === 'none'
  const same = !first && (check.last === 'pass') === passed
  check.consecutive = same ? check.consecutive + 1 : 1
  check.last = passed ? 'pass' : 'fail'
  check.finished = now
  check.duration = took
  const needed = passed ? config.rise : config.fall
  if (check.consecutive >= needed || (first && config.firstCounts)) publish(check, passed ? 'pass' : 'fail', now)
}

function publish(check: Check, verdict: CheckVerdict, now: Millis): void {
  if (check.verdict === verdict) return
  check.verdict = verdict
  check.since = now
  check.changes += 1
}

function succeed(check: Check, config: CheckConfig, took: Millis): void {
  check.passed += 1
  transition(check, 'passes', took, check.consecutive, config.rise)
}

function fail(check: Check, config: CheckConfig, took: Millis): void {
  check.failed += 1
  transition(check, 'fails', took, check.consecutive, config.fall)
}

function timeOut(check: Check, edge: 'exceeds' | 'timesOut', a: number, b: number, c: number): void {
  check.last = 'timeout'
  check.timedOut += 1
  transition(check, edge, a, b, c)
}

function schedule(check: Check, config: CheckConfig, now: Millis, uniform: number): void {
  if (config.spacing === 'endToBegin') check.due = now + jitteredInterval(config, uniform)
}
