import type { Millis } from '../../../base/units.ts'
import { countGuard, type Guard, type Guards, timerGuard } from '../../../contract/guard.ts'
import { type Check, type CheckConfig, isInFlight, runDeadline } from '../../../engines/health/check.ts'
import { type ContainerConfig, earliestStartTime, type ProbeKind } from '../../../engines/health/container.ts'
import { hostName } from '../model/topology.ts'
import type { Replica } from '../model/world.ts'

/** The timeout of a check's run, or the time until its next one. */
export function checkGuards(check: Check, config: CheckConfig | undefined, now: Millis): Guards {
  if (!config) return {}
  if (isInFlight(check)) return { timesOut: timerGuard(check.startedAt, runDeadline(check, config), now) }
  if (!(check.due >= now && check.due < Infinity)) return {}
  const next = timerGuard(check.due - config.interval, check.due, now)
  return check.state === 'waiting' ? { begins: next } : { repeats: { ...next, from: check.state } }
}

/** The consecutive probe results and the timers that decide a pod's next state. A count names its pod. */
export function containerGuards({ container, grace, host }: Replica, config: ContainerConfig, now: Millis): Guards {
  const inARow = (kind: ProbeKind, result: 'passed' | 'failed'): Guard | undefined => {
    const rule = config.probes[kind]
    if (!rule) return undefined
    const { consecutive, last } = container.workers[kind].check
    const count = (last === 'pass') === (result === 'passed') ? consecutive : 0
    const needed = result === 'passed' ? rule.rise : rule.fall
    const guard = { ...countGuard(count, needed, 'on next probe'), from: container.state }
    if (count > 0) return { ...guard, text: `${hostName(host)}: ${count}×` }
    // A zero on every arrow would crowd their labels, so only the first arrow of a fault has one.
    return kind === 'readiness' && result === 'failed' ? guard : { ...guard, text: '' }
  }
  switch (container.state) {
    case 'waiting':
      return { starts: timerGuard(container.exited, earliestStartTime(container), now) }
    case 'starting':
      return { startsUp: inARow('startup', 'passed'), startupKills: inARow('startup', 'failed') }
    case 'unready':
      return { readies: inARow('readiness', 'passed'), livenessKills: inARow('liveness', 'failed') }
    case 'ready':
      return { unreadies: inARow('readiness', 'failed'), livenessKills: inARow('liveness', 'failed') }
    case 'stopping':
      return { stops: timerGuard(grace.from, grace.until, now) }
  }
}
