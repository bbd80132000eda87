import { formatCount, formatDuration, formatNumber, formatQuantity, formatTimestamp } from '../../../base/units.ts'
import { hasKind, type Inquiry } from '../../../contract/caption.ts'
import type { DecisionEvidence } from '../../../contract/lab.ts'
import type { RunState } from '../../../contract/run-state.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { dependencyState } from '../model/dependencies.ts'
import type { HealthEvent } from '../model/events.ts'
import { findRecentResults, PASSED, TIMED_OUT } from '../model/results.ts'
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
} from '../model/topology.ts'
import {
  GRAY_FAILURE,
  getCheckConfig,
  type HealthWorld,
  HUNG,
  hasBooted,
  LEAKING,
  sourceIndex,
} from '../model/world.ts'
import type { params } from '../params/index.ts'
import { findSlowProbe } from './status.ts'

type HealthRunState = RunState<typeof params, HealthWorld>
type HealthInquiry = Inquiry<typeof params, HealthWorld, HealthEvent>

const { check, container, flow } = partRegistry.parts

const dependencyNames = ['database', 'external API', 'cache', 'queue'] as const

/** Says why one check of a replica fails, as a sentence without its full stop. */
function explainCheck({ params: values, world }: HealthInquiry, host: number, source: number): string {
  const subject = `the ${checkLabels[source]} check of ${hostName(host)}`
  if (source === 0) return `The process ran out of memory, so ${subject} failed`
  const name = `The ${dependencyNames[source - 1]}`
  const state = dependencyState(world, values, getServiceIndex(host), source - 1)
  if (state === 'down')
    return `${name} was ${values[dependencies[source - 1]!] === 'down' ? 'down' : 'unreachable'}, so ${subject} failed`
  return world.replicas[host]!.checks[source]!.last === 'timeout'
    ? `${name} did not respond within ${formatDuration(world.rules.checks[source]!.timeout)}, so ${subject} failed`
    : `${name} returned an error to ${subject}`
}

/** Says why the latest run of a probe failed. */
function explainProbe(inquiry: HealthInquiry, host: number, source: number): string {
  const { now, params: values, world } = inquiry
  const replica = world.replicas[host]!
  const name = hostName(host)
  const { outcome, sentAt = now } = replica.probeRuns[source]?.at(-1) ?? {}
  if (outcome === 'timedOut') {
    const effect =
      'so its probes got no response within ' +
      `${formatDuration(getCheckConfig(world.rules, source)?.timeout ?? now - sentAt)}.`
    if (replica.fault === HUNG) return `Pod ${name} hung, ${effect}`
    if (values.sharedThreads && replica.overloadedAt >= sentAt)
      return `Requests occupied every thread of ${name}, which has ${formatNumber(values.capacity)}, ${effect}`
    if (findSlowProbe(inquiry) !== undefined)
      return `Pod ${name} queried a dependency that takes ${formatDuration(values.slowLatency)}, ${effect}`
    return values.probeLoss > 0
      ? `The network loses ${formatQuantity(values.probeLoss, 'share')} of the probes to ${name}, ${effect}`
      : `Pod ${name} was too slow, ${effect}`
  }
  if (replica.container.state === 'waiting') return `No process was running in ${name}, so it refused its probes.`
  if (!hasBooted(replica, sentAt))
    return `Pod ${name} was still starting, which takes ${formatDuration(values.startTime)}.`
  const failing = replica.checks.findIndex(({ verdict }, at) => verdict === 'fail' && world.rules.critical[at])
  if (failing >= 0) return `${explainCheck(inquiry, host, failing)}, and the pod responded to probes with 503.`
  return (
    `Pod ${name} ` +
    `${replica.container.state === 'stopping' ? 'was shutting down' : 'had no passing result for a critical check'}, ` +
    'so it responded to probes with 503.'
  )
}

/** Tells how a replica was removed or killed, if the event did that. */
function explainLoss(inquiry: HealthInquiry): string | undefined {
  const { occurrence, params: values, world } = inquiry
  const { replica, container: id, inRow = 0, needed = 0, errors = 0 } = occurrence?.values ?? {}
  const host = replica ?? id ?? 0
  const tell = (source: number, probe: string, effect: string): string =>
    `${explainProbe(inquiry, host, source)} Its ${probe} failed ${inRow === 1 ? 'once' : `${inRow} times in a row`}, ` +
    `which ${inRow === needed ? 'is the threshold' : `exceeds the threshold of ${needed}`}, so ${effect}.`
  switch (occurrence?.part) {
    case flow.takesOut:
      if (values.rotationBy === 'active')
        return tell(BALANCER_CHECK, 'health check', 'the load balancer took it out of rotation')
      return tell(READINESS_PROBE, 'readiness probe', 'it left the rotation')
    case container.unreadies:
      return tell(READINESS_PROBE, 'readiness probe', 'it became NotReady')
    case flow.kills:
    case container.livenessKills:
    case container.startupKills: {
      const { started } = world.replicas[host]!.container
      return tell(
        started ? LIVENESS_PROBE : STARTUP_PROBE,
        `${started ? 'liveness' : 'startup'} probe`,
        'Kubernetes killed it for a restart',
      )
    }
    case flow.ejects: {
      const cause = world.replicas[host]!.fault === GRAY_FAILURE ? ' had a gray failure, which probes miss, and' : ''
      return `Pod ${hostName(host)}${cause} failed ${formatCount(errors, 'requests')} in a row, so outlier detection ejected it.`
    }
    default:
      return undefined
  }
}

/** Says what a faulty replica does to requests, and what the probes can do about it. */
function explainFault({ caption, params: values }: HealthInquiry): string {
  const { fault, faultyPod, isProbed, isServing } = caption!.figures!
  const name = hostName(Number(faultyPod))
  if (fault === 'gray') return `Pod ${name} fails every request, but its checks pass, so no probe notices.`
  const cause =
    fault === 'hung'
      ? `Pod ${name} hung, so requests to it time out after ${formatDuration(values.patience)}.`
      : `Pod ${name} ran out of memory, so requests to it fail.`
  if (!isServing) return `${cause} The load balancer no longer sends it any.`
  const threshold = values.rotationBy === 'active' ? values.lbFall : values.readyFall
  return isProbed
    ? `${cause} It stays in rotation until it has failed ${formatCount(threshold, 'probes')} in a row.`
    : `${cause} No readiness probe takes it out of rotation.`
}

/** Names what makes requests fail while the probes change nothing. */
function explainFailures({ params: values, world }: HealthInquiry): string {
  const broken = dependencies.findIndex((name) => values[name] !== 'up')
  if (broken >= 0)
    return (
      `The ${dependencyNames[broken]} is ${values[dependencies[broken]!]}, ` +
      'which affects the requests that need it. No probe has removed a pod for that.'
    )
  if (world.replicas.some(({ inFlight }) => inFlight >= values.capacity))
    return `A pod handles at most ${formatCount(values.capacity, 'requests')} at once, and fails those beyond that.`
  return world.replicas.some(({ fault }) => fault === HUNG || fault === LEAKING || fault === GRAY_FAILURE)
    ? 'Requests that were sent to a faulty pod failed.'
    : 'Requests failed while their pod was starting, overloaded or out of rotation, ' +
        `or timed out after ${formatDuration(values.patience)}.`
}

function describeLastKill({ findEarlier }: HealthInquiry): string {
  const kill = findEarlier<'container'>([container.livenessKills, container.startupKills])
  if (!kill) return ''
  return (
    `Pod ${hostName(kill.values.container)} kept failing its probes, ` +
    `so Kubernetes killed it at ${formatTimestamp(kill.time)}. `
  )
}

/** Tells what made probes fail, and what Kubernetes or the load balancer did about it. */
export function account(inquiry: HealthInquiry): string | undefined {
  const { caption, occurrence, params: values } = inquiry
  const { check: id = 0, available, hosts, inRow, replica = 0 } = occurrence?.values ?? {}
  if (hasKind(caption, 'faulty')) return explainFault(inquiry)
  if (hasKind(caption, 'ejectionLimit'))
    return (
      `Outlier detection may eject ${formatQuantity(values.outlierShare, 'share')} of a service’s replicas, ` +
      'which rounds down to none, so a failing pod stays in rotation.'
    )
  if (hasKind(caption, 'failures')) return explainFailures(inquiry)
  const loss = explainLoss(inquiry)
  if (loss) return hasKind(caption, 'empty') ? `${loss} A service with no pod in rotation rejects every request.` : loss
  switch (occurrence?.part) {
    case check.fails:
    case check.timesOut:
    case check.exceeds:
      return `${explainCheck(inquiry, Math.floor(id / CHECK_COUNT), id % CHECK_COUNT)}.`
    case flow.letsIn:
      return (
        `Pod ${hostName(replica)} responded to ${inRow === 1 ? 'its latest probe' : `${inRow} probes in a row`} ` +
        'as healthy, which reaches the success threshold, so it gets traffic.'
      )
    case flow.panics: {
      const removal = inquiry.findEarlier([flow.takesOut, flow.ejects])
      const cause = removal?.event === occurrence.event ? explainLoss({ ...inquiry, occurrence: removal }) : undefined
      return (
        `${cause ? `${cause} ` : ''}With ${available} of ${hosts} available, ` +
        'the load balancer ignores health and sends traffic to every replica.'
      )
    }
  }
  if (hasKind(caption, 'overloaded'))
    return (
      `Requests occupy every thread of a pod, which has ${formatNumber(values.capacity)}. ` +
      'It fails further requests, and probes that find no free thread time out.'
    )
  if (hasKind(caption, 'slowProbes'))
    return (
      `Each probe queries a dependency that takes ${formatDuration(values.slowLatency)}, ` +
      'so it times out although the pod is healthy.'
    )
  if (hasKind(caption, 'hanging'))
    return 'The affected pods hang again as soon as they restart, so probes cannot cure them.'
  if (!hasKind(caption, 'status')) return undefined
  return caption?.tone === 'fine'
    ? 'No pod has failed enough probes in a row to leave the rotation.'
    : `${describeLastKill(inquiry)}A pod gets traffic only once it has started and passes its readiness probe.`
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
