import { formatDuration, type Millis } from '../../../base/units.ts'
import { formatList } from '../../../base/word-list.ts'
import type { Remedy } from '../../../contract/system/remedies.ts'
import { clientTimeout } from '../../format/client-timeout.ts'
import type { ServiceSpec } from '../../format/types.ts'
import { linkName } from '../../mechanisms/names.ts'
import { duration, limitTime, tidy } from '../../mechanisms/remedy.ts'
import { expectedLatencies } from '../../model/expected.ts'
import type { EdgePlan, Plan, ServicePlan } from '../../model/plan.ts'
import { plainTitle } from '../../model/titles.ts'

/** A preStop sleep outlasts the endpoint delay by this much. */
const MARGIN: Millis = 1000
/** A latency that is only guessed cannot justify a tight timeout, so this one has a wide margin and a minimum. */
const TIMEOUT_FACTOR = 10
const MIN_TIMEOUT: Millis = 1000

export const getsTrafficEarly = ({ readinessProbe, startupProbe, startupTime }: ServiceSpec): boolean =>
  startupProbe === false && !readinessProbe && startupTime > 0

export const stopsEarly = ({ endpointDelay = 0, preStop = 0 }: ServiceSpec): boolean => endpointDelay > preStop

export function stopsAllReplicas({ replicas, rollingUpdate }: ServiceSpec): boolean {
  const { percent = false, value = 0 } = rollingUpdate?.maxUnavailable ?? {}
  return value > 0 && value >= (percent ? 1 : replicas)
}

type Addition = false | readonly [noun: string, settings: Remedy['set']]

function combine(service: ServicePlan, reason: string, additions: readonly Addition[]): Remedy {
  const needed = additions.filter((addition) => addition !== false)
  const settings = needed.flatMap(([, set]) => Object.entries(set))
  return {
    label: `Give ${plainTitle(service)} ${formatList(needed.map(([noun]) => noun))}`,
    reason,
    set: Object.fromEntries(settings.map(([key, value]) => [`${service.name}.${key}`, value])),
  }
}

const addReadiness = (spec: ServiceSpec): Addition =>
  getsTrafficEarly(spec) && ['a readiness probe', { readinessProbe: { period: '5s' } }]

/** A second replica. Without a readiness probe, the crashed one would get half of the traffic while it restarts. */
export function addRedundancy(service: ServicePlan, isStore: boolean): Remedy {
  const { autoscaler } = service.spec
  const bounds = autoscaler && { 'autoscaler.min': 2, 'autoscaler.max': Math.max(3, autoscaler.max) }
  return combine(service, 'This assumes that they fail independently, and that either can serve every request.', [
    [isStore ? 'a second, replicated instance' : 'a second replica', { replicas: 2, ...bounds }],
    addReadiness(service.spec),
  ])
}

/** Everything that a service lacks for a release without downtime. Each part alone would still lose requests. */
export function makeReleaseSafe(service: ServicePlan): Remedy {
  const { spec } = service
  const sleep = (spec.endpointDelay ?? 0) + MARGIN
  return combine(service, 'The old replica then serves until the new one has taken over.', [
    stopsAllReplicas(spec) && ['a surge replica', { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }],
    addReadiness(spec),
    stopsEarly(spec) && [`a preStop sleep of ${formatDuration(sleep)}`, { preStop: duration(sleep) }],
  ])
}

export function addGenerousTimeout(plan: Plan, edge: EdgePlan): Remedy {
  const wanted = Math.max(MIN_TIMEOUT, TIMEOUT_FACTOR * expectedLatencies(plan)[edge.index]!.usual)
  const longest = clientTimeout(plan.spec, plan.operations[edge.fromOperation]!.key) / 2
  const { noun, set } = limitTime(plan, edge, tidy(Math.min(wanted, longest)))
  return {
    label: `Set ${noun} ${linkName(plan, edge)}`,
    reason: 'A call that hangs then fails, and frees its caller.',
    set,
  }
}

export const addRetries = (service: ServicePlan, calls: readonly EdgePlan[]): Remedy => ({
  label: `Make up to 3 attempts in calls to ${plainTitle(service)}`,
  reason: 'This is safe only if the calls are idempotent.',
  set: Object.fromEntries(calls.map(({ key }) => [`${key}.retry`, { attempts: 3, backoff: '50ms', jitter: 'full' }])),
})
