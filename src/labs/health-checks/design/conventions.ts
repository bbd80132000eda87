import type { Conventions, InformalArrow, StateGraph } from '../../../design/conventions.ts'
import { anyOf, dropDenied } from '../../../design/plain-words.ts'

/** The number of probes over which a rate is taken if its label names no window. */
const RATE_SAMPLE = '10'

/** Words for a probe that passes although something has failed. */
const PARTIAL = /non[ -]?critical/i

/** A rate counts once its window is full. Otherwise the first result in a state would be a rate of 0% or 100%. */
function rateRules({ words }: InformalArrow): readonly string[] | undefined {
  const { comparison, measured, minimum, percent, period, sample = RATE_SAMPLE } = words
  if (!comparison || !percent || !measured) return undefined
  const rate = `${measured === 'success' ? '1 - ' : ''}failed share within ${period ?? sample}`
  const isFull = period && !minimum ? `in state >= ${period}` : `passes + fails + timeouts >= ${minimum ?? sample}`
  return [`[${rate} ${comparison} ${percent} and ${isFull}]`]
}

/** A probe that times out has failed too, so a failure runs as two rules. */
function transition(arrow: InformalArrow): readonly string[] | undefined {
  const { drawn = [], from, isLoop, to, words } = arrow
  const { comparison = '>=', count, duration, isConsecutive, isManual, isThreshold, period, text } = words
  if (isLoop || isManual || to === 'Removed' || from === 'Removed') return []
  // An endpoint returns 200 while only non-critical checks fail, so the probe passes.
  if (to === 'Degraded' && PARTIAL.test(text)) return ['pass [degraded]']
  if (to === 'Healthy' && /critical/.test(text) && drawn.includes('Degraded')) return ['pass [not degraded]']
  if (words.isRate) return rateRules(arrow)
  if (words.isBelow && !words.outcome) return undefined
  // “down > grace period” compares a time, and not a number of probes.
  if (
    words.comparison &&
    words.isTimer &&
    !words.outcome &&
    !words.quantities.length &&
    !/time ?outs|retr|count/.test(text)
  )
    return undefined
  if (/slow|latency|response time/.test(text) && (duration || !words.outcome))
    return duration ? [`pass [took ${comparison} ${duration}]`] : undefined
  const isTimeout = /\btime(?:s|d)? ?outs?\b|no response/.test(text) && from !== 'Unhealthy'
  const isSeveral =
    isThreshold || isConsecutive || count !== undefined || text === '' || /retries|continue|worsen/.test(text)
  const implied = to === 'Healthy' ? 'success' : to === 'Unhealthy' || to === 'Degraded' ? 'failure' : undefined
  const stated =
    words.outcome ??
    (/\b(?:recovery?|ready)$/.test(dropDenied(text)) && !duration && from !== 'Healthy' ? 'success' : undefined)
  const outcome = stated ?? (isTimeout ? 'failure' : isSeveral || /^recover/.test(text) ? implied : undefined)
  if (!outcome) return duration ? [`after ${duration}`] : undefined
  const bound = count ?? (outcome === 'success' ? 'lbRise' : 'lbFall')
  const results =
    outcome === 'success' ? `passes within ${period}` : `fails within ${period} + timeouts within ${period}`
  const tests = [
    isSeveral && bound !== '1' && `${period && count && !isConsecutive ? results : 'in a row'} ${comparison} ${bound}`,
    duration &&
      !period &&
      from === 'Unhealthy' &&
      /after|passed|elapsed|cool|wait/.test(text) &&
      `in state >= ${duration}`,
  ].filter(Boolean)
  if (to === 'Healthy' && outcome === 'success' && arrow.neighbors?.some(({ text }) => PARTIAL.test(text)))
    tests.push('not degraded')
  const guard = tests.length > 0 ? ` [${tests.join(' and ')}]` : ''
  const events = outcome === 'success' ? ['pass'] : isTimeout && !words.outcome ? ['timeout'] : ['fail', 'timeout']
  return events.map((event) => event + guard)
}

/** The task tests whether timeouts count, so there every word for a failure means what `fail` does. */
function taskTransition(arrow: InformalArrow): readonly string[] | undefined {
  const { measured, text } = arrow.words
  const isFailOnly = measured === 'failure' && !/time(?:s|d)? ?out|no response|unsuccessful|missed|\bbad\b/.test(text)
  return transition(arrow)?.filter((rule) => !isFailOnly || !rule.startsWith('timeout'))
}

const lifecycle: StateGraph = [
  ['Healthy', 'Unhealthy'],
  ['Unhealthy', 'Healthy'],
]

/** How people draw health checks. */
export const conventions: Conventions = {
  states: {
    Unhealthy: {
      names: anyOf(
        /unhealthy|not ?ready|unready/,
        /^(?:down|failed|timeout|dead|ejected|offline|unavailable|critical|out(?: of \w+)?|recovering)$/,
      ),
      rule: 'asked / out',
    },
    Starting: { names: /^(?:starting|initial\w*|pending|booting)$/, rule: 'asked / out' },
    Degraded: { names: /degraded|suspect|warning|failing|unstable/ },
    Removed: {
      names:
        /^(?:removed|draining|drained|disabled|terminated|stopped|deregistered|maintenance|exited|retired|paused)$/,
      rule: 'asked / out',
    },
    Healthy: { names: /\bhealthy|^(?:up|ready|alive|online|available|passing|active|in (?:service|rotation))$/ },
  },
  transition,
  implied: ({ from, to }) =>
    (to === 'Healthy' && from !== undefined) || (from === 'Unhealthy' && to === 'Degraded') ? 'pass' : undefined,
  impliedCaveat: 'If it takes several passes or a fast one, write that.',
  admittedBy: 'pass',
  inTask: { transition: taskTransition },
  lifecycle,
  graphs: [lifecycle],
  classifies: true,
}
