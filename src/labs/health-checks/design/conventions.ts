import type { Conventions, InformalArrow, StateGraph } from '../../../design/conventions.ts'
import { anyOf } from '../../../design/plain-words.ts'

/** A probe that times out has failed too, so a failure runs as two rules. */
function transition({ drawn = [], from, isLoop, to, words }: InformalArrow): readonly string[] | undefined {
  const { comparison = '>=', count, duration, isConsecutive, isManual, isThreshold, text } = words
  if (isLoop || isManual || to === 'Removed' || from === 'Removed') return []
  // An endpoint returns 200 while only non-critical checks fail, so the probe passes.
  if (to === 'Degraded' && /non ?critical/.test(text)) return ['pass [degraded]']
  if (to === 'Healthy' && /critical/.test(text) && drawn.includes('Degraded')) return ['pass [not degraded]']
  if (words.isRate || (words.isBelow && !words.outcome)) return undefined
  if (/slow|latency|response time/.test(text) && (duration || !words.outcome))
    return duration ? [`pass [took ${comparison} ${duration}]`] : undefined
  const isTimeout = /\btime(?:s|d)? ?outs?\b|no response/.test(text) && from !== 'Unhealthy'
  const isSeveral = isThreshold || isConsecutive || count !== undefined || text === '' || /retries|continue/.test(text)
  const implied = to === 'Healthy' ? 'success' : to === 'Unhealthy' || to === 'Degraded' ? 'failure' : undefined
  const outcome = words.outcome ?? (isTimeout ? 'failure' : isSeveral || /^recover/.test(text) ? implied : undefined)
  if (!outcome) return duration ? [`after ${duration}`] : undefined
  const bound = count ?? (outcome === 'success' ? 'lbRise' : 'lbFall')
  const guard = isSeveral && bound !== '1' ? ` [in a row ${comparison} ${bound}]` : ''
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
      names: /^(?:removed|draining|drained|disabled|terminated|stopped|deregistered|maintenance)$/,
      rule: 'asked / out',
    },
    Healthy: { names: /\bhealthy|^(?:up|ready|alive|online|available|passing|active|in (?:service|rotation))$/ },
  },
  transition,
  implied: ({ from, to }) =>
    (to === 'Healthy' && from !== undefined) || (from === 'Unhealthy' && to === 'Degraded') ? 'pass' : undefined,
  inTask: { transition: taskTransition },
  lifecycle,
  graphs: [lifecycle],
  classifies: true,
}
