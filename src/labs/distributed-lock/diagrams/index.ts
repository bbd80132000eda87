import { formatDuration, formatNumber, type Millis } from '../../../base/units.ts'
import type { Diagram, Highlight } from '../../../contract/lab.ts'
import type { StepDetails, TakenArrow } from '../../../contract/step.ts'
import { leasedLockOf } from '../../../engines/lock/lease.ts'
import { lockOf } from '../../../engines/lock/service.ts'
import { topLevelState } from '../../../machine/machine.ts'
import { hasTokens } from '../model/config.ts'
import { actorOf, type ClientActor, type LockWorld } from '../model/world.ts'
import type { LockParams, params } from '../params/index.ts'
import { electionGuards, lockGuards } from './guards.ts'
import { sequenceHighlight } from './sequence-highlight.ts'
import { findStaleWrite } from './stale-write.ts'

/** Highlights the state and holder of the first lock on the first node. */
function lifeHighlight(world: LockWorld, { fencing, service }: LockParams, now: Millis): Highlight {
  const isFenced = fencing !== 'none'
  const { lease: object, store, nodes } = world
  if (service === 'election') {
    const { client, transitions } = object.spec
    return {
      current: [object.state],
      since: object.since,
      ...markHolder(world, now, object.state, client, isFenced ? transitions : 0),
    }
  }
  const [node] = nodes
  if (!node) {
    const lock = leasedLockOf(store, 0)
    const key = lock.keys[0]
    return {
      current: [lock.state],
      since: lock.since,
      ...markHolder(world, now, lock.state, key?.client, isFenced ? key?.createRevision : 0),
    }
  }
  const lock = lockOf(node, 0)
  const held = lock.owner !== 0
  return {
    current: [lock.state],
    ...(held ? { since: lock.since } : {}),
    ...markHolder(world, now, lock.state, held ? lock.client : undefined, isFenced ? lock.token : 0),
  }
}

/** Names the holder, and its token if the storage checks it. */
function markHolder(
  { actors }: LockWorld,
  now: Millis,
  state: string,
  client = 0,
  token = 0,
): Pick<Highlight, 'notes' | 'troubled'> {
  const parent = topLevelState(state)
  if (client === 0 || (parent !== 'acquired' && parent !== 'extended')) return { notes: {} }
  const holder = actors[client - 1]
  const isDown = holder?.lock.state === 'down'
  if (isDown || now < (holder?.pausedUntil ?? 0)) {
    const tone = isDown ? 'failed' : 'suspect'
    return {
      notes: { [parent]: `client ${client}, ${isDown ? 'down' : 'paused'}` },
      troubled: { [parent]: tone, [state]: tone },
    }
  }
  const by = token > 0 ? `client ${client} token ${formatNumber(token)}` : `client ${client}`
  return { notes: { [parent]: by } }
}

/** An expiry does its harm later, when the former holder writes. */
function withStaleWrite(highlight: Highlight, world: LockWorld, now: Millis): Highlight {
  if (!findStaleWrite(world, now)?.followsExpiry) return highlight
  const { notes, troubled } = highlight
  return { ...highlight, notes: { ...notes, expired: 'stale write' }, troubled: { ...troubled, expired: 'failed' } }
}

/** Counts members by top-level state and highlights the occupied nested states, which have no space for a count. */
function populationHighlight(states: readonly string[], sources: Highlight['sources']): Highlight {
  const population: Record<string, number> = {}
  for (const state of states.map(topLevelState)) population[state] = (population[state] ?? 0) + 1
  return {
    current: [...new Set(states.filter((state) => state !== topLevelState(state)))],
    population,
    sources: { ...sources },
  }
}

const clientHighlight = ({ actors, moves }: LockWorld): Highlight =>
  populationHighlight(
    actors.map(({ lock }) => lock.state),
    moves.client.sources,
  )

function storageHighlight({ fenced, unfenced, totals }: LockWorld, values: LockParams): Highlight {
  const stored = values.fencing === 'none' ? unfenced[0] : fenced[0]
  const highest = stored?.highest ?? 0
  return {
    current: [],
    notes: {
      highest: hasTokens(values) && highest > 0 ? formatNumber(highest) : '–',
      rejected: formatNumber(totals.rejected),
      conflict: formatNumber(totals.conflicts),
    },
  }
}

const RENEWALS = ['extends', 'checksAgain', 'prolongs']

/** Hides lock transitions that the settings rule out, and rare ones that have not occurred yet. */
function lifeOmits(values: LockParams, taken: (part: string) => boolean): readonly string[] {
  const leases = values.service === 'lease'
  const renews = values.heartbeat > 0 || values.service === 'election' || RENEWALS.some(taken)
  return [
    ...(renews ? [] : RENEWALS),
    ...(renews || values.guard === 'service' ? [] : ['checks']),
    ...(values.releaseBy === 'anyone' && !leases ? [] : ['snatches']),
    ...(values.guard === 'service' && !leases ? [] : ['valid', 'stillValid']),
    ...(values.noticed === 'asked' && !leases ? [] : ['invalid']),
    ...(leases && taken('revives') ? [] : ['revives']),
    ...(taken('refuses') || taken('refusesAgain') ? [] : ['refuses', 'refusesAgain']),
    'forgets',
  ]
}

/** Hides client transitions that the settings rule out. Crash transitions are hidden until the first crash. */
function clientOmits(values: LockParams, taken: (part: string) => boolean): readonly string[] {
  const lines = values.service === 'lease' || (values.service === 'single' && values.waiting !== 'none')
  return [
    ...(lines ? [] : ['lines']),
    ...(values.guard === 'ownClock' ? [] : ['lapses']),
    ...(taken('crashes') || taken('restarts') ? [] : ['crashes', 'restarts']),
  ]
}

const storageOmits = ({ fencing }: LockParams): readonly string[] =>
  fencing === 'none' ? ['checked', 'passes', 'rejects', 'raises'] : ['unchecked']

/** Counts the candidates in each state. Outside leader election, all remain in the initial state. */
const electionHighlight = ({ actors, moves }: LockWorld): Highlight =>
  populationHighlight(
    actors.map(({ candidate }) => candidate.state),
    moves.election.sources,
  )

/** Hides the release path without `releaseOnCancel`. Crash transitions are hidden until the first crash. */
const electionOmits = ({ releaseOnCancel }: LockParams, taken: (part: string) => boolean): readonly string[] => [
  ...(releaseOnCancel ? [] : ['gives', 'leaves']),
  ...(taken('crashes') ? [] : ['crashes']),
]

/** Adds the configured TTL to the label of the expiry transition, and the outcome to that of a late write. */
const machineLabels = ({ fencing, ttl }: LockParams): Readonly<Record<string, string>> => ({
  expires: `after TTL<br/>of ${formatDuration(ttl)}`,
  writesLate: `late<br/>write<br/>${fencing === 'none' ? 'accepted' : 'rejected'}`,
})

type LockArrow = TakenArrow<typeof params, LockWorld>

/** Names the client of a step. `stateOf` reads its state in the machine that all clients share. */
const describeClient =
  (stateOf?: (actor: ClientActor) => string) =>
  ({ values: { client = 0 }, before }: LockArrow): StepDetails => ({
    actor: `Client ${client}`,
    object: `client-${client}`,
    from: stateOf?.(actorOf(before, client)),
  })

/** The diagram highlights only the first lock, but every lock records its transitions. */
function describeLock({ key, values: { client, lock = 1 }, before, params: values }: LockArrow): StepDetails {
  if (key === 'writesLate') {
    const reason = values.fencing === 'none' ? 'Fencing is off, so the storage accepts its late write.' : undefined
    return { actor: `Client ${client}’s lock`, object: 'storage', from: 'expired', reason }
  }
  const [node] = before.nodes
  const state =
    values.service === 'election'
      ? undefined
      : (node ? lockOf(node, lock - 1) : leasedLockOf(before.store, lock - 1)).state
  return { actor: values.resources > 1 ? `Lock ${lock}` : 'The lock', object: 'lock', from: state }
}

const markClient = ({ values: { client } }: LockArrow): StepDetails => ({ object: `client-${client}` })

/** The lock lab's diagrams, in tab order. */
export const diagrams: readonly Diagram<typeof params, LockWorld>[] = [
  {
    key: 'acquisition',
    tab: 'Lock acquisition',
    highlight: sequenceHighlight('acquisition'),
    omits: ({ fencing, service, waiting }) => [
      ...(waiting === 'none' && service !== 'lease' ? ['queued', 'called'] : ['held', 'retry']),
      ...(fencing === 'published' ? [] : ['publish', 'published']),
    ],
    describeArrow: markClient,
  },
  {
    key: 'holding',
    tab: 'Renewals and writes',
    highlight: sequenceHighlight('holding'),
    describeArrow: markClient,
  },
  {
    key: 'life',
    governs: {
      heartbeat: ['checks', 'checksAgain', 'extends', 'prolongs'],
      leaseDuration: ['expires'],
      sweepEvery: ['reclaims'],
      fencing: ['writesLate'],
    },
    tab: 'Token state machine',
    highlight: (world, values, now) => ({
      ...withStaleWrite(lifeHighlight(world, values, now), world, now),
      guards: lockGuards(world, values, now),
      // The label follows the fencing setting, which may have changed since the write.
      outdated: findStaleWrite(world)?.isStored === (values.fencing === 'none') ? [] : ['writesLate'],
    }),
    labels: machineLabels,
    omits: lifeOmits,
    describeArrow: describeLock,
    reserves: ['refuses', 'refusesAgain', 'checks', ...RENEWALS],
  },
  {
    key: 'client',
    tab: 'Client states',
    highlight: clientHighlight,
    omits: clientOmits,
    describeArrow: describeClient(({ lock }) => lock.state),
  },
  {
    key: 'storage',
    tab: 'Storage token check',
    highlight: storageHighlight,
    omits: storageOmits,
    describeArrow: markClient,
  },
  {
    key: 'election',
    governs: { leaseDuration: ['claims'], renewDeadline: ['stops'], retryPeriod: ['retries', 'renews'] },
    tab: 'Leader election',
    highlight: (world, _, now) => ({ ...electionHighlight(world), guards: electionGuards(world, now) }),
    omits: electionOmits,
    describeArrow: describeClient(({ candidate }) => candidate.state),
  },
]
