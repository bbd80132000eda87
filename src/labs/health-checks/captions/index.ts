import {
  formatCount,
  formatDuration,
  formatNumber,
  formatQuantity,
  formatTimestamp,
  type Millis,
  pluralize,
} from '../../../base/units.ts'
import type { Caption } from '../../../contract/caption.ts'
import type { DecisionEvidence } from '../../../contract/lab.ts'
import type { RunState } from '../../../contract/run-state.ts'
import type { CheckScope } from '../../../engines/health/endpoint.ts'
import type { Rotation } from '../../../engines/health/rotation.ts'
import { addFailureNotice, isRecentFailure } from '../../../kits/failure-notice.ts'
import type { Part } from '../../../machine/part.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { HealthEvent } from '../model/events.ts'
import { findRecentResults, PASSED, TIMED_OUT } from '../model/results.ts'
import { isAvailable } from '../model/rotation.ts'
import {
  BALANCER_CHECK,
  CHECK_COUNT,
  checkLabels,
  dependencies,
  getServiceIndex,
  hostName,
  LIVENESS_PROBE,
  READINESS_PROBE,
  STARTUP_PROBE,
  serviceNames,
} from '../model/topology.ts'
import { getCheckConfig, type HealthWorld, hasBooted, sourceIndex } from '../model/world.ts'
import type { params } from '../params/index.ts'
import { failingChecks, faultCaption, statusCaption } from './status.ts'

type HealthRunState = RunState<typeof params, HealthWorld>

const { check, container, flow } = partRegistry.parts

/** How long a state change remains in the caption. */
const CAPTION_DURATION: Millis = 6000

const replicas = (count: number): string => formatCount(count, 'replicas')

/** Describes the most important recent event or, if there is none, the current health. */
export function caption(run: HealthRunState): Caption {
  const cause = findLastingCause(run)
  const event =
    (cause === undefined ? undefined : churnCaption(run)) ??
    restartStormCaption(run) ??
    recentEventCaption(run) ??
    panic(run) ??
    empty(run) ??
    ejectionLimitCaption(run) ??
    faultCaption(run) ??
    statusCaption(run)
  const summary = explainCause(explainProbeTimeouts(event, run), cause)
  const { dependency, refused, replica } = run.world.totals
  const notice = `${formatCount(dependency + refused + replica, 'requests')} failed so far.`
  return addFailureNotice(summary, run.now - run.world.failedAt, notice)
}

/** Names the fault that keeps making probes fail. */
function findLastingCause({ now, params: values, world }: HealthRunState): string | undefined {
  if (values.hungShare > 0)
    return world.totals.restarts > 0 ? 'Pods keep hanging, even if restarted.' : 'Pods are hanging.'
  const isOverloaded =
    values.sharedThreads && world.replicas.some(({ overloadedAt }) => isRecentFailure(now - overloadedAt))
  return isOverloaded ? 'Overloaded pods have no thread free for probes.' : undefined
}

const explainCause = (summary: Caption, cause: string | undefined): Caption =>
  cause ? { tone: summary.tone === 'fine' ? 'caution' : summary.tone, text: `${cause} ${summary.text}` } : summary

/** Under a lasting fault, pods are removed and restarted faster than each event can be read, so this gives totals. */
function churnCaption(run: HealthRunState): Caption | undefined {
  const { count, params: values, world } = run
  if (count(flow.takesOut) + count(flow.kills) === 0 || dependencies.some((name) => values[name] !== 'up'))
    return undefined
  const available = world.rotations.reduce((sum, rotation) => sum + rotation.available, 0)
  const text =
    `**${formatNumber(available)} of ${replicas(world.replicas.length)}** ${pluralize(available, 'is', 'are')} ` +
    `in rotation, with ${formatCount(world.totals.restarts, 'restarts')} so far.`
  return panic(run) ?? { tone: 'failed', text }
}

/** Adds the reason if probes that query a slow dependency themselves are timing out. */
function explainProbeTimeouts(summary: Caption, { params: values, world }: HealthRunState): Caption {
  if (values.checkMode === 'background') return summary
  const { critical, endpoints } = world.rules
  const waits = ([source, scope]: readonly [number, CheckScope]): boolean =>
    values.slowLatency >= (getCheckConfig(world.rules, source)?.timeout ?? Infinity) &&
    dependencies.some(
      (name, i) => values[name] === 'slow' && (scope === 'all' || (scope === 'critical' && critical[i + 1])),
    )
  const probes = [
    [LIVENESS_PROBE, endpoints.live],
    [values.rotationBy === 'active' ? BALANCER_CHECK : READINESS_PROBE, endpoints.ready],
  ] as const
  const [source] = probes.find(waits) ?? []
  if (source === undefined) return summary
  const timeout = formatDuration(getCheckConfig(world.rules, source)?.timeout ?? NaN)
  const reason = `Probes wait ${timeout} for a query that takes ${formatDuration(values.slowLatency)}.`
  return { tone: summary.tone === 'fine' ? 'caution' : summary.tone, text: `${summary.text} ${reason}` }
}

/** Caption for when at least half of the replicas are down or stopping. */
function restartStormCaption({ world, params: { startTime } }: HealthRunState): Caption | undefined {
  const down = world.replicas.filter(({ container: { state } }) => state === 'waiting' || state === 'stopping').length
  if (down * 2 < world.replicas.length || down < 2) return undefined
  const { falseRestarts, kills, killsDuringStartup, restarts } = world.totals
  const young =
    `, ${formatNumber(killsDuringStartup)} of which had not finished starting (startup takes ` +
    `${formatDuration(startTime)})`
  const healthy = falseRestarts > 0 ? `, ${formatNumber(falseRestarts)} of them healthy` : ''
  const pending = restarts > 0 && restarts < kills ? `, with ${formatCount(restarts, 'restarts')} so far` : ''

  return {
    tone: 'failed',
    text:
      `**${formatNumber(down)} of ${replicas(world.replicas.length)}** are down or stopping. Failed probes ` +
      `have killed ${formatNumber(kills)} ${pluralize(kills, 'process', 'processes')}` +
      `${killsDuringStartup > 0 ? young : healthy || pending}.`,
  }
}

const captionedParts = [flow.takesOut, flow.kills, flow.ejects, flow.letsIn, flow.returns, flow.panics, flow.calms]

/** Describes the latest routing change or restart, if it is recent. */
function recentEventCaption(state: HealthRunState): Caption | undefined {
  let part: Part | undefined
  for (const candidate of captionedParts) {
    if (state.count(candidate) === 0) continue
    if (part === undefined || state.last(candidate) > state.last(part)) part = candidate
  }
  if (part === undefined || state.now - state.last(part) > CAPTION_DURATION) return undefined
  const numbers = state.numbers(part)
  const host = numbers['replica'] ?? -1

  const left = host >= 0 ? remaining(state.world, host) : ''
  const inRow = numbers['inRow'] ?? NaN
  const run = inRow === 1 ? 'one probe' : `${formatNumber(inRow)} probes in a row`
  switch (part) {
    case flow.takesOut:
      return {
        tone: 'failed',
        text: `Replica ${hostName(host)} went **out of rotation** because ${run} failed. ${left}`,
      }
    case flow.kills:
      return {
        tone: 'failed',
        text:
          `Replica ${hostName(host)} was **killed for a restart** because ${run} failed. ` +
          describeKilled(state, host),
      }
    case flow.ejects:
      return {
        tone: 'caution',
        text:
          `Replica ${hostName(host)} was **ejected**: ` +
          `${formatQuantity(numbers['errors'] ?? NaN, 'requests')} in a row failed. ${left}`,
      }
    case flow.letsIn:
      return {
        tone: 'fine',
        text: `Replica ${hostName(host)} came **into rotation** because ${run} passed. ${left}`,
      }
    case flow.returns:
      return { tone: 'fine', text: `The **ejection of ${hostName(host)}** ended. ${left}` }
    case flow.panics:
      return panic(state)
    default:
      return undefined
  }
}

/** A kill does not take a replica out of rotation, so a count of available replicas may still include it. */
function describeKilled({ now, world }: HealthRunState, host: number): string {
  if (!isAvailable(world, host)) return remaining(world, host)
  const replica = world.replicas[host]!
  if (replica.container.state === 'stopping') return 'It is still in rotation while it shuts down.'
  return hasBooted(replica, now) ? 'It has restarted and is in rotation.' : 'It is in rotation, but cannot serve yet.'
}

function remaining(world: HealthWorld, host: number): string {
  const service = getServiceIndex(host)
  const { available, hosts, panic: isInPanic } = world.rotations[service] as Rotation
  if (isInPanic) return `${serviceNames[service] ?? ''} is in panic mode, so all of its replicas still get traffic.`
  const are = pluralize(available, 'is', 'are')
  return `${formatNumber(available)} of ${formatCount(hosts, 'replicas')} of ${serviceNames[service] ?? ''} ${are} available.`
}

/** Caption for services in panic mode. */
function panic({ params: { panicThreshold }, world }: HealthRunState): Caption | undefined {
  const names = serviceNames.filter((_, service) => world.rotations[service]?.panic)
  if (names.length === 0) return undefined
  const share = formatQuantity(panicThreshold, 'share')
  return {
    tone: 'caution',
    text: `**Panic** at ${names.join(', ')}: fewer than ${share} of the replicas are available, so all get traffic.`,
  }
}

/** Caption for services with no replica in rotation. */
function empty({ world }: HealthRunState): Caption | undefined {
  const names = serviceNames.filter((_, service) => world.rotations[service]?.size === 0)
  if (names.length === 0) return undefined
  const why = failingChecks(world, serviceNames.indexOf(names[0] ?? 'Auth'))
  const cause = why.length > 0 ? ` (failing: ${why.join(', ')})` : ''
  return {
    tone: 'failed',
    text:
      `**No replicas in rotation for ${names.join(', ')}**${cause}: ` +
      `${formatQuantity(world.totals.refused, 'requests')} rejected so far.`,
  }
}

/** Caption for when the maximum ejection percentage rounds down to zero replicas. */
function ejectionLimitCaption({ params: values, world: { outliers, rules } }: HealthRunState): Caption | undefined {
  const overflows = outliers.reduce((sum, entry) => sum + entry.overflows, 0)
  if (
    !values.outliers ||
    overflows === 0 ||
    values.outlierOne ||
    rules.outliers.maxEjectionRatio * values.replicas >= 1
  )
    return undefined
  return {
    tone: 'caution',
    text:
      `**No replica can be ejected**: ${formatQuantity(values.outlierShare, 'share')} of ` +
      `${replicas(values.replicas)} is less than one. The threshold of ` +
      `${formatCount(values.outlierErrors, 'errors')} was reached ${formatCount(overflows, 'times')} with no ` +
      'effect.',
  }
}

/** Maximum number of history badges in the Why panel. */
const MAX = 8

function badges({ results }: HealthWorld, of: number): DecisionEvidence['items'] {
  return [...findRecentResults(results, of, MAX)].reverse().map((at) => {
    const outcome = results.outcome[at]
    const word = outcome === PASSED ? 'ok' : outcome === TIMED_OUT ? 'timeout' : 'failed'
    return {
      label: `${word} ${formatTimestamp(results.at[at] as number)}`,
      tone: outcome === PASSED ? 'fine' : outcome === TIMED_OUT ? 'caution' : 'failed',
      event: results.event[at] as number,
    }
  })
}

/** Returns the recent check or probe results behind a transition. */
export function evidence(part: number, run: HealthRunState): DecisionEvidence | undefined {
  const { params: values, world } = run
  const numbers = run.numbers(part)
  const of = (host: number | undefined, source: number, title: string): DecisionEvidence | undefined => {
    const items = host === undefined ? [] : badges(world, sourceIndex(host, source))
    return items.length > 0 ? { title, items } : undefined
  }
  switch (part) {
    case check.fails:
    case check.timesOut:
    case check.exceeds:
    case check.passes: {
      const id = numbers['check'] ?? 0
      const host = Math.floor(id / CHECK_COUNT)
      return of(host, id % CHECK_COUNT, `The latest runs of this check on ${hostName(host)}.`)
    }
    case flow.takesOut:
    case flow.letsIn:
    case container.readies:
    case container.unreadies: {
      const host = numbers['replica'] ?? numbers['container']
      const source = values.rotationBy === 'active' ? BALANCER_CHECK : READINESS_PROBE
      return of(host, source, 'The latest readiness probes of this replica.')
    }
    case flow.kills:
    case container.livenessKills:
      return of(
        numbers['replica'] ?? numbers['container'],
        LIVENESS_PROBE,
        'The latest liveness probes of this replica.',
      )
    case container.startupKills:
    case container.startsUp:
      return of(numbers['container'], STARTUP_PROBE, 'The latest startup probes of this replica.')
    default:
      return undefined
  }
}

/** Returns the current totals that the Why panel shows for a past transition. */
export function followUpStats(part: number, { world }: HealthRunState): readonly (readonly [string, string])[] {
  const { rotations, totals } = world
  if (part === flow.takesOut || part === flow.panics || part === container.unreadies) {
    const available = rotations.reduce((sum, rotation) => sum + rotation.available, 0)
    return [
      ['Replicas available now', `${formatNumber(available)} of ${formatNumber(world.replicas.length)}`],
      ['Requests rejected so far', formatNumber(totals.refused)],
    ]
  }
  if (part === flow.kills || part === container.livenessKills || part === container.startupKills) {
    return [
      ['Restarts so far', formatNumber(totals.restarts)],
      ['Restarts of healthy processes', formatNumber(totals.falseRestarts)],
    ]
  }
  return []
}

const replicaName = (host: number): string => (host < 0 ? 'a replica' : hostName(host))
const kinds = ['startup', 'liveness', 'readiness', 'load balancer']
const probeName = (source: number): string => kinds[source - STARTUP_PROBE] ?? 'health'
const checkName = (source: number): string => `${checkLabels[source] ?? 'health'} check`

/** Describes an event for the event log. */
export function describeEvent(event: HealthEvent): string | undefined {
  switch (event.type) {
    case 'request':
    case 'sendOne':
      return 'A user sent a request'
    case 'reply':
      return `A request to ${replicaName(event.host)} completed`
    case 'tick':
      return `The ${checkName(event.source)} of ${replicaName(event.host)} was due`
    case 'checked':
      return (
        `The ${checkName(event.source)} of ${replicaName(event.host)} returned ` +
        `${event.passed ? 'successfully' : 'an error'}`
      )
    case 'checkTimer':
      return `The timeout expired for the ${checkName(event.source)} of ${replicaName(event.host)}`
    case 'probe':
      return `The ${probeName(event.source)} probe of ${replicaName(event.host)} was due`
    case 'probed':
      return `The ${probeName(event.source)} probe of ${replicaName(event.host)} completed`
    case 'probeTimer':
      return `The ${probeName(event.source)} probe of ${replicaName(event.host)} timed out`
    case 'watch':
      return `The dashboard polled ${replicaName(event.host)}`
    case 'prompt':
      return `An immediate readiness probe of ${replicaName(event.host)} was triggered`
    case 'start':
      return `The restart backoff of ${replicaName(event.host)} expired`
    case 'exit':
      return `The killed process of ${replicaName(event.host)} exited`
    case 'sweep':
      return `The load balancer of ${serviceNames[event.service] ?? 'a service'} checked for expired ejections`
    case 'kill':
    case 'hang':
    case 'leak':
    case 'gray':
      return `The “${event.type}” fault was injected into ${replicaName(event.host)}`
    case 'restartAll':
      return 'All processes were restarted'
    case 'cut':
      return `${serviceNames[event.service] ?? 'Every service'} was disconnected from a dependency`
    case 'heal':
      return 'All faults were cleared'
    case 'burst':
      return `A burst of ${formatCount(event.requests, 'requests')} arrived`
  }
}
