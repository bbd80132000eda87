import type { LockClient } from '../../../engines/lock/client.ts'
import { recordStop } from '../../../kits/tracking.ts'
import type { Tone } from '../../../machine/part.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { LockContext, LockWorld } from './world.ts'

const { client, life, storage } = partRegistry.parts

const clientStops: Partial<Record<keyof typeof client, readonly [text: string, outcome?: Tone]>> = {
  denied: ['found the lock held and backed off'],
  silent: ['got no response and backed off'],
  lines: ['joined the wait queue'],
  obtains: ['started its work'],
  givesUp: ['timed out while waiting for the lock', 'refused'],
  refused: ['was aborted because it had lost the lock', 'refused'],
  lapses: ['was aborted because its lease had run out', 'refused'],
  releases: ['released the lock without writing', 'caution'],
  crashes: ['was lost when its client crashed', 'failed'],
}

const lockStops: Partial<Record<keyof typeof life, string>> = {
  acquires: 'acquired the lock',
  extends: 'renewed the lock',
  expires: 'lost the lock when the TTL expired',
  invalid: 'lost the lock when the TTL expired',
}

/** Records the latest transitions of the tracked client. A repeated backoff is one stop. */
export function trackClient({ tracked }: LockWorld, trail: LockClient['trail'], { now }: LockContext): void {
  for (const edge of trail.edges.slice(0, trail.count)) {
    const [text, outcome] = clientStops[edge] ?? []
    if (tracked.id === undefined || text === undefined || text === tracked.stops.at(-1)?.text) continue
    recordStop(tracked, { at: now, object: `client-${tracked.id}`, parts: [client[edge]], text, outcome })
  }
}

/** Records a transition of the tracked client's lock. The diagram draws only the first lock. */
export function trackLock(
  { tracked }: LockWorld,
  edge: keyof typeof life,
  isDrawn: boolean,
  { now }: LockContext,
): void {
  const text = lockStops[edge]
  if (text) recordStop(tracked, { at: now, object: 'lock', parts: isDrawn ? [life[edge]] : [], text })
}

const writeStops = {
  harmless: { text: 'wrote to the storage', outcome: 'fine' },
  conflicts: { text: 'wrote stale data over a newer holder’s work', outcome: 'failed' },
  rejects: { text: 'was rejected for its stale token', outcome: 'refused' },
} as const

/** Ends the path with the storage's decision. */
export function trackWrite({ tracked }: LockWorld, edge: keyof typeof writeStops, { now }: LockContext): void {
  recordStop(tracked, { at: now, object: 'storage', parts: [storage[edge]], ...writeStops[edge] })
}
