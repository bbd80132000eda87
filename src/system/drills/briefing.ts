import { formatDuration, formatPercent, formatRoundedDuration, type Millis } from '../../base/units.ts'
import type { Harm } from '../../contract/system/harm.ts'
import { outgoingOf, queueNames } from '../format/operations.ts'
import { trafficKey } from '../format/settings.ts'
import type { FaultKind, SystemSpec } from '../format/types.ts'
import { type Change, describeChange } from './changes.ts'
import type { Dice } from './dice.ts'
import { type Comparison, isSlower, joinWith, listSymptoms, type ProbeSamples } from './evidence.ts'
import type { ChainStep, Exercise, WeaknessTopic } from './exercise.ts'
import { findPaths, listHops, nodeOf, TRAFFIC, titleOfScope } from './places.ts'
import type { Trigger } from './triggers.ts'
import type { Weakness } from './weaknesses.ts'

// Writes an exercise's alert, hints and chain from its run.

/** An incident with its measured run. */
export interface Incident {
  readonly spec: SystemSpec
  readonly until: Millis
  readonly harm: Harm
  readonly evidence: ProbeSamples
}

/** Returns the trigger's start and end times. A one-off trigger, such as a release, lasts until the end of the run. */
export function periodOf({ spec, until }: Pick<Incident, 'spec' | 'until'>): readonly [Millis, Millis] {
  const { at, for: duration = Infinity } = spec.faults[0]!
  return [at, Math.min(until, at + duration)]
}

export function compare(incident: Incident, scope: string): Comparison {
  const { evidence, spec } = incident
  const [start, end] = periodOf(incident)
  const incoming = [
    ...spec.traffic.flatMap(({ to }, index) => (to === scope ? trafficKey(index) : [])),
    ...spec.services.flatMap(outgoingOf).flatMap(({ call, key }) => (call.to === scope ? key : [])),
  ]
  return { before: evidence.figures(scope, incoming, 0, start), during: evidence.figures(scope, incoming, start, end) }
}

export const symptomsAt = (incident: Incident, scope: string): readonly string[] =>
  listSymptoms(compare(incident, scope), queueNames(incident.spec).includes(scope))

/**
 * Whether the trigger is visible in its target's metrics. Only slowdowns and errors need checking: releases appear on
 * the timeline, and the other kinds change a metric immediately.
 */
export function isTriggerVisible(incident: Incident, { kind, target }: Trigger): boolean {
  if (kind === 'slow') return isSlower(compare(incident, target))
  return kind !== 'errors' || incident.evidence.increase(`${target}.failed`, ...periodOf(incident)) >= 3
}

/** Whether the graph shows the trigger at a time. It does not while no request reaches the faulty service. */
const showsTrigger = ({ evidence }: Incident, { kind, target }: Trigger, at: Millis): boolean =>
  (kind !== 'slow' && kind !== 'errors') ||
  evidence.increase(`${target}.${kind === 'slow' ? 'succeeded' : 'failed'}`, at - evidence.interval, at) > 0

/** An alert averages over `WINDOW` samples, and requires a share of lost work of at least `ALERT_FROM`. */
const WINDOW = 5
const ALERT_FROM = 0.2
/**
 * The preferred delay from the trigger to the alert, in samples, like `for` in a Prometheus alerting rule. It gives the
 * charts time to show the incident.
 */
const ALERT_AFTER = 22

export type Alert = Exercise['alert'] & {
  /** The service or queue that it names, if any. */
  readonly node: string | undefined
}

/** What can happen to a message, by the probe that counts it. */
const MESSAGE_FATES = {
  deadLettered: 'dead-lettered',
  duplicates: 'processed more than once',
  killed: 'killed while being processed',
  rejected: 'rejected',
}

/** Names the most frequent harm to a queue's messages in a window, or else how long they wait. */
function describeQueue({ evidence, spec }: Incident, key: string, from: Millis, to: Millis): string {
  const queue = `the queue ${titleOfScope(spec, key)}`
  const [count, fate] = Object.entries(MESSAGE_FATES)
    .map(([probe, text]) => [evidence.increase(`${key}.${probe}`, from, to), text] as const)
    .reduce((most, next) => (next[0] > most[0] ? next : most))
  if (count > 1) return `In the last ${formatDuration(to - from)}, ${count} messages of ${queue} were ${fate}.`
  const age = evidence.values(`${key}.oldestAge`, from, to).at(-1)!
  return `Messages of ${queue} are late. The oldest one has waited for ${formatRoundedDuration(age)}.`
}

/**
 * Chooses the alert's time and text. The share of lost work must be high both over the alert's window and in the last
 * sample, because the graph shows only the latest figures.
 */
export function findAlert(incident: Incident, trigger: Trigger): Alert | undefined {
  const { evidence, harm, spec, until } = incident
  const { interval } = evidence
  const [start, end] = periodOf(incident)
  const span = WINDOW * interval
  const timesUpTo = (last: Millis): readonly Millis[] =>
    Array.from({ length: Math.floor(last / interval) }, (_, index) => (index + 1) * interval).filter(
      (at) => at >= start + span,
    )
  // Traffic sources precede queues in this list, so the alert names a queue only if no source qualifies.
  for (const [index, { key, name, share }] of harm.workloads.entries()) {
    if (share < Math.min(harm.worst, ALERT_FROM) / 2) continue
    const source = spec.traffic[index]
    const lostAt = (at: Millis): number => evidence.lostShare(key, at - span, at) || 0
    const least = Math.max(ALERT_FROM, 0.6 * Math.max(...timesUpTo(end).map(lostAt)))
    const times = timesUpTo(end).filter(
      (time) => lostAt(time) >= least && evidence.lostShare(key, time - interval, time) >= least,
    )
    const late = times.filter((time) => time >= start + ALERT_AFTER * interval)
    const preferred = late.length > 0 ? late : times.toReversed()
    const at = preferred.find((time) => showsTrigger(incident, trigger, time)) ?? preferred[0]
    if (at === undefined) continue
    const lost = lostAt(at)
    const recently = `In the last ${formatDuration(span)},`
    const left = formatPercent(1 - lost) === formatPercent(0) ? 'none' : `only ${formatPercent(1 - lost)}`
    const text = !source
      ? describeQueue(incident, key, at - span, at)
      : 'clients' in source
        ? `${recently} clients completed ${left} of their usual ${name}.`
        : `${recently} ${left} of the ${name} succeeded in time.`
    return { text, at, node: source?.to ?? key }
  }
  const at = timesUpTo(until).find((time) => evidence.values('stalledReplicas', time - interval, time)[0]! > 0)
  return at === undefined
    ? undefined
    : { text: 'A release has stalled, and its changes do not reach users.', at, node: undefined }
}

/** What each weakness does under its trigger, as the end of a sentence about its place. */
const effects: Readonly<Record<string, string>> = {
  timeout: 'has a timeout that is too short for the slower responses, so it abandons calls that would have succeeded',
  longTimeout:
    'waits so long for a response that the request misses its own timeout, although it could do without this call',
  retry: 'is not retried, so each failed attempt fails the whole request',
  'retry.budget': 'has so small a retry budget that most failed attempts are not retried',
  eagerBreaker: 'has a circuit breaker that opens after a few errors, and then rejects calls that would have succeeded',
  eagerEjection: 'ejects a replica after a single error, until no replica is left to call',
  workers: 'has too few workers for the requests that are now in progress, so the others queue',
  replicas: 'has too few replicas for the requests that are now in progress, so the others queue',
  'rateLimit.rate': 'has a rate limit far below its capacity, so it rejects requests that it could serve',
  'pools.size': 'has a connection pool that is too small, so its requests wait for a free connection',
  deepProbe: 'has a probe that checks its dependencies, so their trouble takes its own healthy replicas out of service',
  preStop: 'stops its old replicas while callers still send them requests',
  'rollingUpdate.maxUnavailable': 'stops all of its old replicas at once, before any new one is ready',
  terminationGracePeriod: 'kills its old replicas before they have finished their work',
  earlyLivenessProbe: 'has a liveness probe that restarts each new replica before it has started',
  visibilityTimeout:
    'has a visibility timeout below the processing time, so it delivers messages again that are still in progress',
  partitions: 'has too few partitions, so free workers cannot take its waiting messages',
  maxDeliveries: 'allows too few deliveries, so it dead-letters messages that another attempt would have processed',
  'cache.ttl': 'caches responses so briefly that most reads reach the called service, which cannot keep up',
}

/** The answer key of an exercise. `changes` turn the incident's system into its solution. */
export interface Key extends Pick<Exercise, 'trigger' | 'topic' | 'origins' | 'culprits'> {
  readonly weakness: Weakness & { readonly loosens?: boolean }
  readonly changes: readonly Change[]
}

/** Open breakers explain why callers fail more, or for longer, than the service that they call. */
function listOpenBreakers({ evidence, spec }: Incident, at: Millis): readonly ChainStep[] {
  return spec.services
    .flatMap(outgoingOf)
    .filter(({ call, key }) => call.breaker && evidence.values(`${key}.openBreakers`, 0, at).at(-1)! > 0)
    .map(({ key }) => ({
      scope: key,
      text: `A circuit breaker of ${titleOfScope(spec, key)} is open at the alert, and rejects calls without sending them.`,
    }))
}

/** Lists the steps from the trigger through the weakness to the service or queue that the alert names. */
export function writeChain(
  incident: Incident,
  { culprits, origins, trigger, weakness }: Key,
  alert: Alert,
): ChainStep[] {
  const { spec } = incident
  const hops = listHops(spec)
  const culprit = culprits[0]!
  const between = (from: string, to: string | undefined): readonly string[] =>
    findPaths(hops, from, 'up').get(to ?? from) ?? []
  const toSteps = (nodes: readonly string[]): readonly ChainStep[] =>
    nodes.flatMap((scope) => {
      const symptoms = symptomsAt(incident, scope).slice(0, 2)
      return symptoms.length > 0
        ? { scope, text: `${titleOfScope(spec, scope)} is affected: ${joinWith('and', symptoms)}.` }
        : []
    })
  const kind = weakness.kind === 'timeout' && weakness.loosens ? 'longTimeout' : weakness.kind
  const isCall = culprit !== nodeOf(culprit)
  return [
    { scope: origins[0]!, text: trigger.description },
    ...toSteps(between(nodeOf(origins[0]!), nodeOf(culprit)).slice(1, -1)),
    { scope: culprit, text: `${isCall ? 'The call ' : ''}${titleOfScope(spec, culprit)} ${effects[kind]}.` },
    ...listOpenBreakers(incident, alert.at).filter(({ scope }) => scope !== culprit),
    ...toSteps(between(nodeOf(culprit), alert.node).slice(isCall ? 0 : 1)),
    {
      scope: alert.node && queueNames(spec).includes(alert.node) ? alert.node : alert.node ? TRAFFIC : culprit,
      text: alert.text,
    },
  ]
}

const triggerHints: Readonly<Record<FaultKind, string>> = {
  slow: 'One service became slower at its own work. Its callers are slow only because they wait for it.',
  errors: 'One service began to fail requests by itself. Its callers only pass failures on.',
  crash: 'One service lost replicas. Compare the numbers of ready replicas.',
  cut: 'Calls on one link stopped getting responses. Look for timeouts on a call whose service receives nothing.',
  flush: 'A cache lost its entries. Look for a call whose hit ratio fell.',
  deploy: 'Something was released. Look at the events, and at the replicas.',
  badRelease: 'Something was released. Look at the events, and at the replicas.',
  spike: 'Nothing broke. Compare the request rates with those before the incident, and find where they first differ.',
  burst: 'Nothing broke. Compare the amount of arriving work with that before the incident.',
}

const topicHints: Readonly<Record<WeaknessTopic, readonly [culprit: string, fix: string]>> = {
  timeouts: [
    'Compare each affected call’s timeout with the time that its responses take, and with the time that its caller has.',
    'A timeout must be longer than a slow success, and shorter than the time that the caller has left.',
  ],
  retries: [
    'Only some attempts fail. Look at what happens to an attempt after it has failed.',
    'Another attempt would often succeed. Make sure that failed attempts get one.',
  ],
  breakers: [
    'Far more calls fail than the called service gets wrong. Look for attempts that are not sent at all.',
    'A protection that reacts to a few errors does more harm than they do. Make it more tolerant.',
  ],
  capacity: [
    'Look for the deepest service whose workers are all busy while requests queue.',
    'The requests in progress are the rate times the latency. The workers of all replicas must cover them.',
  ],
  rateLimits: [
    'Look for a service that rejects requests while it has idle workers.',
    'A limit should protect a service at its capacity, and not far below it.',
  ],
  pools: [
    'Look for a service whose requests wait for a call, while the called service has idle workers.',
    'A caller needs a connection for each call in progress, which is the rate times the latency.',
  ],
  healthChecks: [
    'Look for a service that loses ready replicas although nothing is wrong with them.',
    'A probe should test the replica itself, and not the services that it calls.',
  ],
  releases: [
    'Follow the replicas through the release: when do old ones stop, and when do new ones become ready?',
    'A new replica needs time to start, and an old one must keep serving until its callers know that it is leaving.',
  ],
  queues: [
    'Look at what happens to a message whose processing takes longer or fails.',
    'The queue’s limits must leave its consumer enough time, attempts and parallelism.',
  ],
  caches: [
    'One service gets more requests than it was sized for. Look at what should have kept them away.',
    'The longer an entry stays in a cache, the fewer reads reach the service behind it.',
  ],
}

/** The number of wrong candidates that a hint lists alongside the correct service or queue. */
const DISTRACTORS = 2

export function writeHints(dice: Dice, incident: Incident, key: Key): Exercise['hints'] {
  const { spec } = incident
  const { changes, culprits, origins, topic, trigger } = key
  const nodes = dice.shuffle([...spec.services.map(({ name }) => name), ...queueNames(spec)])
  // Prefer distractors with higher latency or errors. A node whose request rate merely fell is too easy to rule out.
  const affected = nodes.filter(
    (node) => isSlower(compare(incident, node)) || compare(incident, node).during.errors > 0,
  )
  function shortlist(right: readonly string[]): string {
    const others = [...new Set([...affected, ...nodes])].filter((node) => !right.includes(node))
    const names = [nodeOf(right[0]!), ...others.slice(0, DISTRACTORS)].map((node) => titleOfScope(spec, node))
    return `Look at ${joinWith('and', dice.shuffle(names))}, including the calls that each makes.`
  }
  const [culpritHint, fixHint] = topicHints[topic]
  return {
    origin: [
      'Compare the system with how it was before the incident. Follow what changed from the clients towards the dependencies.',
      triggerHints[trigger.kind],
      shortlist(origins),
    ],
    culprit: [
      'A well-configured system survives this trigger. Look for the place where a small problem becomes a large one.',
      culpritHint,
      shortlist(culprits),
    ],
    fix: [
      fixHint,
      `Look at this setting: ${changes[0]!.title}.`,
      `This works. ${changes.map(describeChange).join('. ')}.`,
    ],
  }
}
