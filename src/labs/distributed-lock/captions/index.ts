import { formatCount, formatDuration, formatNumber, type Millis } from '../../../base/units.ts'
import type { Caption, DecisionEvidence, RunState } from '../../../contract/lab.ts'
import { isHolding } from '../../../engines/lock/client.ts'
import { addFailureNotice } from '../../../kits/failure-notice.ts'
import type { Part } from '../../../machine/part.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { LockEvent } from '../model/events.ts'
import { findAssumedHolder } from '../model/faults.ts'
import type { Message } from '../model/message.ts'
import { messageLabels, receivers } from '../model/message-kinds.ts'
import { ringIndexes, STALE, STORED } from '../model/spans.ts'
import type { LockWorld } from '../model/world.ts'
import type { params } from '../params/index.ts'
import { findLateMessage } from '../view/data/late-messages.ts'
import { electionCaption, formatRounded } from './election.ts'

type LockRunState = RunState<typeof params, LockWorld>

const { life, storage } = partRegistry.parts

/** How long the caption reports a conflict, rejection or expiry. */
const CAPTION_DURATION: Millis = 4000

const isRecent = (run: LockRunState, part: Part): boolean =>
  run.count(part) > 0 && run.now - run.last(part) < CAPTION_DURATION
const formatOptional = (value: number | undefined): string => formatNumber(value ?? NaN)

/** Names a token only where it matters: if there is one and the storage checks it. */
const withToken = ({ params }: LockRunState, value: number | undefined): string =>
  value && params.fencing !== 'none' ? ` with token ${formatNumber(value)}` : ''

/** Describes the most important recent event for lock 1, or its current state. */
export function caption(run: LockRunState): Caption {
  if (run.params.service === 'election') {
    const sinceRejection = run.now - run.last(storage.rejects)
    return conflict(run) ?? addFailureNotice(electionCaption(run), sinceRejection, 'A stale write was just rejected.')
  }
  const summary = conflict(run) ?? lateRelease(run) ?? paused(run) ?? rejection(run) ?? expiry(run) ?? currentState(run)
  const { gaveUp, gaveUpAt } = run.world.totals
  return addFailureNotice(
    summary,
    run.now - gaveUpAt,
    `${formatCount(gaveUp, 'acquisitions')} failed so far, after waiting too long.`,
  )
}

function conflict(run: LockRunState): Caption | undefined {
  if (!isRecent(run, storage.conflicts)) return undefined
  const { client, token: old } = run.numbers(storage.conflicts)
  const text = `Client ${formatOptional(client)} wrote after it had lost the lock, which caused a **conflict**.`
  const reason = withToken(run, old)
    ? 'The storage had not seen a higher token.'
    : 'The storage accepts every write, even a stale one.'
  return { tone: 'failed', text: `${text} ${reason}` }
}

function lateRelease({ world, now }: LockRunState): Caption | undefined {
  const late = findLateMessage(world, now)
  if (!late?.isRelease) return undefined
  const text = `A **late release** from client ${late.sender} freed the lock while client ${late.holder} was using it.`
  return { tone: 'failed', text }
}

function paused({ world, now }: LockRunState): Caption | undefined {
  const actor = world.actors.find(({ lock, pausedUntil }) => isHolding(lock) && now < pausedUntil)
  if (!actor) return undefined
  const { number: client, resource } = actor.lock
  const holder = world.groundTruth.holder[resource] as number
  const left = formatRounded(actor.pausedUntil - now)
  if (holder === client) {
    return {
      tone: 'suspect',
      text: `Client ${client} holds the lock but is **paused** for another ${left}. Its TTL keeps counting down.`,
    }
  }
  const who = holder === 0 ? 'nobody holds it' : `client ${holder} holds it`
  const text = `Client ${client} is **paused** for another ${left} and thinks it holds the lock. In fact, ${who}.`
  return { tone: 'suspect', text }
}

function rejection(run: LockRunState): Caption | undefined {
  if (!isRecent(run, storage.rejects)) return undefined
  const { client } = run.numbers(storage.rejects)
  const text =
    `The storage **rejected** the write of client ${formatOptional(client)}, ` +
    'because it had already seen a higher token.'
  return { tone: 'caution', text }
}

function expiry(run: LockRunState): Caption | undefined {
  const isLater = (part: Part): boolean => run.last(part) > run.last(life.expires)
  if (!isRecent(run, life.expires) || isLater(life.releases)) return undefined
  const { client } = run.numbers(life.expires)
  const text = `The lease of client ${formatOptional(client)} **expired** because it was not renewed in time.`
  const wroteLate = run.params.resources === 1 && isLater(storage.harmless) && !isLater(life.acquires)
  return { tone: 'caution', text: wroteLate ? `${text} Its late write was safe: no other client had the lock.` : text }
}

function currentState(run: LockRunState): Caption {
  const { world } = run
  const name = world.unfenced.length > 1 ? 'lock 1' : 'the lock'
  const waiting = world.actors.filter(({ lock }) => lock.state === 'asking' || lock.state.startsWith('waiting')).length
  const wait =
    waiting === 0 ? 'nobody is waiting' : `${waiting} ${waiting === 1 ? 'client is waiting' : 'clients are waiting'}`
  const holder = findAssumedHolder(world)
  if (!holder && (world.groundTruth.orphanedAt[0] as number) >= 0)
    return { tone: 'failed', text: `A client that crashed still **holds** ${name}, and ${wait}.` }
  const listed = world.groundTruth.holder[0]
  // Its grant or its release is on the way, or was lost.
  if (!holder && listed)
    return { tone: 'idle', text: `Client ${listed} **has been granted** ${name} but is not using it, and ${wait}.` }
  if (!holder) return { tone: 'idle', text: `No client holds ${name}, so it is **available**, and ${wait}.` }
  const { lock } = holder

  const owner = world.groundTruth.holder[lock.resource] as number
  if (owner !== lock.number) {
    const truth = owner === 0 ? 'nobody holds it' : `client ${owner} holds it`
    const text = `Client ${lock.number} **thinks** it holds ${name}${withToken(run, lock.token)}. In fact, ${truth}, and ${wait}.`
    return { tone: 'suspect', text }
  }
  const text = `Client ${lock.number} **holds** ${name}${withToken(run, lock.token)}, and ${wait}.`
  return { tone: 'fine', text }
}

/** The maximum number of writes listed as evidence in the Why panel. */
const MAX_EVIDENCE = 12

/** Lists the most recent writes to the storage for the Why panel. */
export function evidence(part: number, { world }: LockRunState): DecisionEvidence | undefined {
  const judged = part === storage.conflicts || part === storage.rejects || part === storage.harmless
  if (!judged) return undefined
  const { client, event, flags, token } = world.writes
  const items = ringIndexes(world.writes)
    .slice(-MAX_EVIDENCE)
    .map((index): DecisionEvidence['items'][number] => {
      const bits = flags[index] as number
      const stored = (bits & STORED) !== 0
      const shown = token[index] as number
      return {
        label: shown > 0 ? formatNumber(shown) : `client ${client[index]}`,
        tone: !stored ? 'caution' : (bits & STALE) !== 0 ? 'failed' : 'fine',
        event: event[index] as number,
      }
    })
  return { title: 'Tokens of the most recent writes, in arrival order.', items }
}

/** Returns the running totals that the Why panel shows for a conflict, rejection or expiry. */
export function followUpStats(
  part: number,
  { world, now, last }: LockRunState,
): readonly (readonly [string, string])[] {
  const { totals, groundTruth } = world
  if (part === storage.conflicts) {
    return [
      ['Total conflicts', formatNumber(totals.conflicts)],
      ['Total writes accepted', formatNumber(totals.accepted)],
    ]
  }
  if (part === storage.rejects) return [['Total writes rejected', formatNumber(totals.rejected)]]
  if (part !== life.expires) return []
  return [
    ['Total locks expired', formatNumber(totals.expired)],
    ['Locks lost while in use', formatNumber(totals.falseExpiries)],
    ['Time since expiry', formatDuration(Math.round(now - last(part)))],
    ['Latest token issued', formatNumber(groundTruth.issued[0] ?? NaN)],
  ]
}

const clientEventTexts: Readonly<Partial<Record<LockEvent['type'], string>>> = {
  want: 'needs a lock',
  retry: 'finishes its backoff and retries',
  acquireTimeout: 'reaches its acquire timeout',
  work: 'finishes a unit of work',
  write: 'is about to write',
  heartbeat: 'is due for a heartbeat',
  lapse: 'checks its clock for lock expiry',
  stop: 'has stopped its work',
  resume: 'resumes after its pause',
  restart: 'restarts',
  campaign: 'starts and joins the election',
  attempt: 'reaches the end of its retry period',
  unanswered: 'reaches the timeout of an API server request',
  deadline: 'reaches its renew deadline',
}

const globalEventTexts: Readonly<Partial<Record<LockEvent['type'], string>>> = {
  pausing: 'A random client pauses',
  crashing: 'A random client crashes',
  everybody: 'All idle clients request a lock',
  sendOne: 'One request was sent by hand',
  forget: 'The service restarted',
  elected: 'etcd elected a new leader',
  heal: 'The network partition healed',
  step: 'Wall clocks jumped',
}

/** Describes the receiver of a message. */
const describeReceiver = ({ client, kind, server }: Message): string => {
  const receiver = receivers[kind]
  if (receiver === 'client') return `client ${client}`
  return receiver === 'storage' ? `the storage from client ${client}` : `node ${server + 1} from client ${client}`
}

/** Describes an event for the log. */
export function describeEvent(event: LockEvent): string | undefined {
  switch (event.type) {
    case 'deliver': {
      const { kind, token } = event
      const tokenText = token > 0 ? `, token ${token},` : ''
      return `“${messageLabels[kind]}”${tokenText} reached ${describeReceiver(event)}`
    }
    case 'responseTimeout':
      return `Client ${event.client} reaches the timeout of its “${messageLabels[event.kind]}” request`
    case 'served':
      return `The API server processes a request from client ${event.request.client}`
    case 'expire':
    case 'expireLease':
      return 'A lock’s expiry timer fires'
    case 'pause':
    case 'crash':
    case 'shutDown':
    case 'cut':
    case 'messageFault':
      return undefined
    default:
      return (
        globalEventTexts[event.type] ??
        ('client' in event ? `Client ${event.client} ${clientEventTexts[event.type]}` : undefined)
      )
  }
}
