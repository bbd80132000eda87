import { formatCount, formatDuration, type Millis } from '../../../base/units.ts'
import { getRestartDelay } from '../../../engines/health/back-off.ts'
import { isAvailable } from '../model/rotation.ts'
import { hasBooted, type Replica } from '../model/world.ts'
import type { HealthRunState } from './status.ts'

/** The probe that has killed a pod before it had started. */
interface EarlyKill {
  readonly probe: 'startup' | 'liveness'
  readonly failures: number
  /** The longest time for which the probe lets a pod start. */
  readonly longest: Millis
  /** Whether no start can finish within that time. */
  readonly isEndless: boolean
}

export function findEarlyKill(
  { now, params: values }: HealthRunState,
  replicas: readonly Replica[],
): EarlyKill | undefined {
  const killed = replicas.find(
    (replica) =>
      replica.restartCause?.reason === 'starting' &&
      (replica.container.state === 'stopping' || !hasBooted(replica, now)),
  )
  // The probe that guards startup may have been changed since the kill.
  if (!killed || killed.wasKilledByLiveness === values.startupProbe) return undefined
  if (!values.startupProbe && values.liveReads === 'none') return undefined
  const [key, probe] = values.startupProbe ? (['startup', 'startup'] as const) : (['live', 'liveness'] as const)
  const timeout = values[`${key}Timeout`]
  const failures = values[`${key}Fall`]
  const longest = values[`${key}Delay`] + failures * Math.max(values[`${key}Period`], timeout) + timeout
  return { probe, failures, longest, isEndless: longest < values.startTime }
}

/** Names the probe that killed some of these pods before they had started, and says if it always will. */
export function describeEarlyKill(run: HealthRunState, replicas: readonly Replica[]): string | undefined {
  const kill = findEarlyKill(run, replicas)
  if (!kill) return undefined
  const { failures, isEndless, longest, probe } = kill
  return isEndless
    ? `Startup takes ${formatDuration(run.params.startTime)}, but the ${probe} probe kills a pod ` +
        `within ${formatDuration(longest)} (${formatCount(failures, 'failures')}), so the restarts never end.`
    : `The ${probe} probe reached its failure threshold first, so Kubernetes killed pods that were still starting.`
}

/** Returns the period and the failure threshold of the probe that decides which pods get traffic. */
export const getRoutingTimers = ({
  params: values,
}: HealthRunState): { readonly period: Millis; readonly fall: number } =>
  values.rotationBy === 'active'
    ? { period: values.lbInterval, fall: values.lbFall }
    : { period: values.readyPeriod, fall: values.readyFall }

/** A shorter wait is not what decides the length of an outage. */
const LONG_WAIT: Millis = 10_000

function describeWait({ now, params: values }: HealthRunState, replica: Replica): string | undefined {
  const { bootedAt, container, grace } = replica
  const tell = (wait: Millis, text: string): string | undefined =>
    wait >= LONG_WAIT ? `${text} ${formatDuration(Math.round(wait))}.` : undefined
  if (container.state === 'stopping')
    return tell(grace.until - grace.from, 'A killed pod restarts only after its grace period of')
  if (container.state === 'waiting')
    return tell(
      getRestartDelay(container.backOff, container.exited),
      'A pod that keeps exiting restarts only after a growing backoff, which has reached',
    )
  if (
    values.rotationBy === 'readiness' &&
    values.readyReads !== 'none' &&
    container.startedAt + values.readyDelay > Math.max(now, bootedAt)
  )
    return tell(values.readyDelay, 'A restarted pod gets no traffic before its readiness probe’s initial delay of')
  return now < bootedAt
    ? tell(bootedAt - container.startedAt, 'A restarted pod cannot serve until it has started, which takes')
    : undefined
}

/** Names a long timer for which one of these pods is waiting out of rotation. */
export const describeLongWait = (run: HealthRunState, replicas: readonly Replica[]): string | undefined =>
  replicas
    .filter(({ host }) => !isAvailable(run.world, host))
    .map((replica) => describeWait(run, replica))
    .find(Boolean)
