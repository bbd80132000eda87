import { formatDuration } from '../../../base/units.ts'
import { linkName } from '../names.ts'
import { duration, isCall, type Remedies, safeTimeout } from '../remedy.ts'

export const breakerRemedies: Remedies = {
  edge(evidence, edge) {
    const { incident, plan } = evidence
    const { key } = edge
    if (!isCall(edge) || edge.breaker) return []
    const link = linkName(plan, edge)
    // A breaker never counts a call that hangs, so add a timeout if the call has none.
    const timeout = edge.timeout === Infinity ? safeTimeout(evidence, edge) : undefined
    return [
      (timeout !== undefined || incident.total(`${key}.failed`) > 0) && {
        label: `Add a circuit breaker${timeout ? ` and a timeout of ${formatDuration(timeout)}` : ''} ${link}`,
        reason:
          'While most calls fail, the caller stops waiting for them and the service gets time to drain its queue.',
        set: { ...(timeout && { [`${key}.timeout`]: duration(timeout) }), [`${key}.breaker`]: { profile: 'hystrix' } },
      },
    ]
  },
}
