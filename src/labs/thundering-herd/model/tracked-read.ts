import { recordStop } from '../../../kits/tracking.ts'
import type { Tone } from '../../../machine/part.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { HerdContext, HerdWorld } from './world.ts'

const { read: flow } = partRegistry.parts

/** Where each edge of the read flow takes a read in the picture. */
const stops: Readonly<Record<number, readonly [object: string, text: string]>> = {
  [flow.hits]: ['cache', 'hit a fresh value'],
  [flow.early]: ['cache', 'found the value due for a refresh'],
  [flow.stale]: ['cache', 'found a stale value'],
  [flow.misses]: ['cache', 'missed'],
  [flow.getsOld]: ['cache', 'took the cached value'],
  [flow.waits]: ['waiting', 'waited for another reader’s query'],
  [flow.looksAgain]: ['cache', 'looked again'],
  [flow.woken]: ['waiting', 'shared that query’s result'],
  [flow.givesUp]: ['waiting', 'stopped waiting'],
  [flow.queries]: ['database', 'started a query'],
  [flow.bypasses]: ['database', 'bypassed the lock'],
  [flow.fails]: ['database', 'got no result'],
  [flow.discards]: ['cache', 'could not store its result'],
  [flow.stores]: ['cache', 'stored the new value'],
  [flow.storesOutdated]: ['cache', 'stored an outdated value'],
}

/** Records an edge of the read flow with up to two further values. It is also a stop if the read was sent by hand. */
export function recordReadStep(
  { tracking }: HerdWorld,
  ctx: HerdContext,
  part: number,
  read: number,
  first = 0,
  second = 0,
): void {
  ctx.recordPart(part, read, first, second)
  if (read !== tracking.id) return
  const [object, text] = stops[part]!
  recordStop(tracking, { at: ctx.now, object, parts: [part], text })
}

export function trackOutcome(
  { readers, tracking }: HerdWorld,
  row: number,
  ctx: HerdContext,
  text: string,
  outcome: Tone,
): void {
  if (readers.read[row] === tracking.id)
    recordStop(tracking, { at: ctx.now, object: 'clients', parts: [], text, outcome })
}
