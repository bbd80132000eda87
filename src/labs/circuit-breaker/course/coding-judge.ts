import { formatCount, formatDuration, type Millis } from '../../../base/units.ts'
import type { CodeCall, RuleViolation } from '../../../contract/check.ts'
import type { CodeValue } from '../../../contract/design/code-slot.ts'
import type { BreakerParams } from '../params/index.ts'

/** What a correct breaker remembers between two state changes. */
interface Period {
  readonly state: 'closed' | 'open' | 'half-open'
  readonly since: Millis
  /** The counted results, where true is a failure. */
  results: readonly boolean[]
  probes: number
}

/** Follows the specification through a run's calls. `reason` explains its latest step. */
class ExpectedBreaker {
  period: Period = { state: 'closed', since: 0, results: [], probes: 0 }
  reason = ''
  readonly #params: BreakerParams

  constructor(params: BreakerParams) {
    this.#params = params
  }

  /** Whether the recovery timeout is over. The class may report half-open from then on, or wait for the next call. */
  isDue(now: Millis): boolean {
    return this.period.state === 'open' && now >= this.period.since + this.#params.openWait
  }

  allow(now: Millis): boolean {
    const { openWait, probes } = this.#params
    if (this.period.state === 'closed') {
      this.reason = 'The breaker is closed, so it allows every call. Only a result can open it.'
      return true
    }
    if (this.period.state === 'open') {
      const waited = formatDuration(Math.round(now - this.period.since))
      this.reason = `The breaker opened ${waited} ago, and recoveryTimeout is ${formatDuration(openWait)}.`
      if (!this.isDue(now)) return false
      this.#enter('half-open', now)
    } else
      this.reason = `It is half-open with ${formatCount(this.period.probes, 'probes')} in flight, and maxProbes is ${probes}.`
    if (this.period.probes >= probes) return false
    this.period.probes += 1
    return true
  }

  record(allowedIn: Period | undefined, outcome: CodeValue, now: Millis): void {
    const { period } = this
    if (allowedIn !== period) {
      this.reason = 'The last result belongs to a call that was allowed before the state changed, so it does not count.'
      return
    }
    if (period.state === 'half-open') period.probes -= 1
    if (outcome === 'ignored') this.reason = 'An ignored call counts neither as a success nor as a failure.'
    else if (period.state === 'closed') this.#countCall(outcome === 'failure', now)
    else this.#countProbe(outcome === 'failure', now)
  }

  reset(now: Millis): void {
    this.reason = 'Restore breaker called override(), which must close the breaker and clear its counts.'
    this.#enter('closed', now)
  }

  #countCall(isFailure: boolean, now: Millis): void {
    const { failuresToOpen, minimumCalls, windowCalls } = this.#params
    const results = [...this.period.results, isFailure].slice(-windowCalls)
    const failures = results.filter(Boolean).length
    this.period.results = results
    this.reason =
      `The window holds ${formatCount(failures, 'failures')} in ${formatCount(results.length, 'results')}. ` +
      `windowSize is ${windowCalls}, failureThreshold ${failuresToOpen} and minimumCalls ${minimumCalls}.`
    if (results.length >= minimumCalls && failures >= failuresToOpen) this.#enter('open', now)
  }

  #countProbe(isFailure: boolean, now: Millis): void {
    const { probesToClose } = this.#params
    this.period.results = [...this.period.results, isFailure]
    const successes = this.period.results.length
    this.reason = isFailure
      ? 'A probe failed.'
      : `${formatCount(successes, 'probes')} succeeded since it became half-open, and successThreshold is ${probesToClose}.`
    if (isFailure) this.#enter('open', now)
    else if (successes >= probesToClose) this.#enter('closed', now)
  }

  #enter(state: Period['state'], since: Millis): void {
    this.period = { state, since, results: [], probes: 0 }
  }
}

const isRelated = ({ isProperty }: CodeCall): boolean => !isProperty

/**
 * Returns the first decision or state that contradicts the specification. A result belongs to the oldest call in flight
 * with its permit. That is exact if permits tell the periods apart, or if calls end in order.
 */
export function findWrongStep(calls: readonly CodeCall[], params: BreakerParams): RuleViolation | undefined {
  const breaker = new ExpectedBreaker(params)
  const inFlight: { readonly permit: CodeValue; readonly period: Period }[] = []
  for (const call of calls) {
    const { args, method, result, time } = call
    if (method === 'allow') {
      const isAllowed = breaker.allow(time)
      if (isAllowed !== (result !== undefined))
        return { call, expected: isAllowed ? 'a permit' : 'undefined', reason: breaker.reason, isRelated }
      if (isAllowed) inFlight.push({ permit: result, period: breaker.period })
    } else if (method === 'record') {
      const index = inFlight.findIndex(({ permit }) => permit === args[0])
      breaker.record(inFlight.splice(index, 1)[0]?.period, args[1], time)
    } else if (method === 'override') breaker.reset(time)
    else if (method === 'state' && result !== breaker.period.state && !(result === 'half-open' && breaker.isDue(time)))
      return { call, expected: `"${breaker.period.state}"`, reason: breaker.reason, isRelated }
  }
  return undefined
}
