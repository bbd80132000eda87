import type { Millis } from '../../base/units.ts'
import { auditDeparture, auditSchedulerChoice, createAudit, type RouterAudit } from './audit.ts'
import {
  type Bucket,
  createBucket,
  type MarkerColour,
  singleRateColour,
  timeUntilTokens,
  trySpend,
  twoRateColour,
} from './bucket.ts'
import { timeUntilClassReady } from './htb.ts'
import { drop, type Packet, type RouterContext, recordPacketEdge } from './packet.ts'
import { createQueue, type Discipline, flattenQueues, type SchedulerQueue } from './queue.ts'
import { dequeue, enqueue } from './scheduler.ts'

// A router's egress path: a meter per traffic type, then the scheduler, then an aggregate shaper.

/**
 * Rate limit for one traffic type. Rates are in bytes per millisecond and bursts in bytes. Only three-colour markers
 * use `ceil` and `cburst`.
 */
export interface MeterConfig {
  readonly limit: 'none' | 'shape' | 'police' | 'singleRate' | 'twoRate'
  readonly rate: number
  readonly burst: number
  readonly ceil: number
  readonly cburst: number
}

export interface RouterConfig {
  readonly meters: readonly MeterConfig[]
  readonly discipline: Discipline
  /** Packet limit of a shaping meter. Yellow packets are dropped once the scheduler holds a fifth of this. */
  readonly capacity: number
  /** The rate of the shaper in bytes per millisecond; 0 for none. */
  readonly rate: number
  /** Capacity of the shaper's bucket in bytes. */
  readonly burst: number
  /** Bytes added to each packet for scheduler and shaper. */
  readonly overhead: number
}

interface Meter {
  readonly limit: MeterConfig['limit']
  readonly committed: Bucket
  readonly second: Bucket
  readonly waiting: Packet[]
}

export interface Router {
  readonly config: RouterConfig
  readonly meters: readonly Meter[]
  readonly queue: SchedulerQueue
  readonly shaper: Bucket | null
  /** The selected packet that is waiting for shaper tokens. */
  held: Packet | null
  readonly audit: RouterAudit
}

/** Total packet limit across all queues, which models the router's memory. A larger queue capacity raises it. */
export const MAX_QUEUED = 20_000

/** An empty router whose buckets are full. */
export const createRouter = (config: RouterConfig, now: Millis): Router => ({
  config,
  meters: config.meters.map(({ burst, cburst, ceil, limit, rate }) => ({
    limit,
    committed: createBucket(rate, burst, now),
    second: createBucket(limit === 'twoRate' ? ceil : 0, cburst, now),
    waiting: [],
  })),
  queue: createQueue(config.discipline, now),
  shaper: config.rate > 0 ? createBucket(config.rate, config.burst, now) : null,
  held: null,
  audit: createAudit(),
})

/** Creates a router with new settings and full buckets, and re-enqueues the old router's packets up to its capacity. */
export function reconfigureRouter(old: Router, config: RouterConfig, context: RouterContext): Router {
  const router = createRouter(config, context.now)
  for (const packet of queuedPackets(old)) toQueue(router, packet, context)
  for (const packet of old.meters.flatMap(({ waiting }) => waiting)) admit(router, packet, context)
  return router
}

/** Returns the packets queued after the meters, oldest first. */
export const queuedPackets = ({ held, queue }: Router): readonly Packet[] =>
  [held, ...flattenQueues(queue).flatMap(({ packets, peeked }) => [peeked, ...packets])]
    .filter((packet) => packet !== null)
    .sort((a, b) => a.id - b.id)

/** Meters and enqueues a packet. As in sch_tbf, a packet larger than the shaping bucket is dropped immediately. */
export function admit(router: Router, packet: Packet, context: RouterContext): void {
  const { capacity } = router.config
  const meter = router.meters[packet.mark]
  const limited = meter && meter.limit !== 'none'
  recordPacketEdge(packet, limited ? 'metered' : 'unmetered', context)
  if (!limited) toQueue(router, packet, context)
  else if (meter.limit !== 'shape') {
    const colour = colourOf(meter, packet.bytes, context.now)
    if (colour === 'red') drop(packet, 'overLimit', context)
    else {
      recordPacketEdge(packet, 'conforms', context)
      if (colour === 'yellow' && router.queue.size >= capacity / 5) drop(packet, 'full', context)
      else toQueue(router, packet, context)
    }
  } else if (meter.waiting.length >= capacity || packet.bytes > meter.committed.capacity)
    drop(packet, 'overLimit', context)
  else meter.waiting.push(packet)
}

function colourOf({ committed, limit, second }: Meter, bytes: number, now: Millis): MarkerColour {
  if (limit === 'singleRate') return singleRateColour(committed, second, bytes, now)
  if (limit === 'twoRate') return twoRateColour(committed, second, bytes, now)
  return trySpend(committed, bytes, now) ? 'green' : 'red'
}

function toQueue({ config, queue, shaper }: Router, packet: Packet, context: RouterContext): void {
  packet.cost = packet.bytes + config.overhead
  packet.rule = 'fifo'
  if (queue.size >= Math.max(MAX_QUEUED, config.capacity) || (shaper && packet.cost > shaper.capacity))
    drop(packet, 'full', context)
  else enqueue(queue, packet, context)
}

/**
 * Moves packets that now have tokens from shaping meters to the scheduler. Returns the time to the next one, or
 * Infinity.
 */
export function releaseShaped(router: Router, context: RouterContext): Millis {
  let wait = Infinity
  for (const { committed, waiting } of router.meters) {
    while (waiting.length > 0 && trySpend(committed, waiting[0]!.bytes, context.now)) {
      recordPacketEdge(waiting[0]!, 'conforms', context)
      toQueue(router, waiting.shift()!, context)
    }
    if (waiting.length > 0) wait = Math.min(wait, timeUntilTokens(committed, waiting[0]!.bytes, context.now))
  }
  return wait
}

/** Returns the packet to send now, or null. A small packet never overtakes a large one that is waiting for tokens. */
export function nextPacket(router: Router, context: RouterContext): Packet | null {
  const { audit, held, queue, shaper } = router
  const packet = held ?? dequeue(queue, context)
  if (!packet) return null
  if (!held) {
    recordPacketEdge(packet, 'chosen', context)
    auditSchedulerChoice(audit, queue, packet, context.now)
  }
  if (!shaper) return packet
  const leaves = trySpend(shaper, packet.cost, context.now)
  if (leaves || !held) recordPacketEdge(packet, 'shaped', context)
  if (leaves) auditDeparture(audit, shaper.rate, packet, context.now)
  else if (!held) recordPacketEdge(packet, 'held', context)
  router.held = leaves ? null : packet
  return leaves ? packet : null
}

/** Returns the time until `nextPacket` can make progress, or Infinity if nothing is queued. */
export function timeUntilRouterReady({ held, queue, shaper }: Router, now: Millis): Millis {
  const { active, htb, size } = queue
  if (held && shaper) return timeUntilTokens(shaper, held.cost, now)
  if (htb) return active.reduce((min, leaf) => Math.min(min, timeUntilClassReady(htb, leaf, now)), Infinity)
  return size > 0 ? 0 : Infinity
}
