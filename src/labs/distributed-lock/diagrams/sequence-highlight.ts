import { formatNumber, type Millis } from '../../../base/units.ts'
import type { Highlight } from '../../../contract/lab.ts'
import { topLevelState } from '../../../machine/machine.ts'
import type { Tone } from '../../../machine/part.ts'
import { arrowByKind } from '../model/network.ts'
import { actorOf, type ClientActor, type LockWorld, tracedClient } from '../model/world.ts'
import type { LockParams } from '../params/index.ts'
import { partRegistry } from './parts.ts'
import { findStaleWrite } from './stale-write.ts'

/** A participant's note, and its tone if it is in trouble. */
interface Condition {
  readonly note: string
  readonly tone?: Tone
}

function describeClient({ lock: { number: client, state, token }, pausedUntil }: ClientActor, now: Millis): Condition {
  if (state === 'down') return { note: `${client}, crashed`, tone: 'failed' }
  if (pausedUntil > now) return { note: `${client}, paused`, tone: 'suspect' }
  if (state === 'waiting.backoff') return { note: `${client}, backoff` }
  const hasToken = topLevelState(state) === 'holding' && token > 0
  return { note: hasToken ? `${client}, token ${formatNumber(token)}` : `number ${client}` }
}

function describeStorage(world: LockWorld, now: Millis): Condition | undefined {
  const write = findStaleWrite(world, now)
  if (!write) return undefined
  return write.isStored ? { note: 'conflict', tone: 'failed' } : { note: 'write rejected', tone: 'caution' }
}

/** Labels the participants of a sequence diagram, and marks messages whose latest transmission was lost. */
export const sequenceHighlight =
  (sequence: 'acquisition' | 'holding') =>
  (world: LockWorld, values: LockParams, now: Millis): Highlight => {
    const client = describeClient(actorOf(world, tracedClient(world, values)), now)
    const storage = describeStorage(world, now)
    const lost = arrowByKind.flatMap((part, kind) => {
      const [diagram, key] = (part === undefined ? '' : (partRegistry.names[part] ?? '')).split('.')
      return diagram === sequence && key !== undefined && world.tracking.lost[kind] === 1 ? [key] : []
    })
    return {
      current: [],
      lost,
      tracedSince: world.tracking.tracedSince,
      notes: { client: client.note, ...(storage && { storage: storage.note }) },
      troubled: { ...(client.tone && { client: client.tone }), ...(storage?.tone && { storage: storage.tone }) },
    }
  }
