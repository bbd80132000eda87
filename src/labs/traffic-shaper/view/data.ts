import type { Millis } from '../../../base/units.ts'
import { runsCode } from '../../../contract/design/code-slot.ts'
import type { View } from '../../../contract/lab.ts'
import { type Bucket, tokensOf } from '../../../engines/scheduling/bucket.ts'
import type { Packet, PacketHeader } from '../../../engines/scheduling/packet.ts'
import { queuedPackets } from '../../../engines/scheduling/router.ts'
import { readFlows } from '../../../kits/activity-log.ts'
import { rateOf } from '../../../kits/flows/counter.ts'
import { linkHistory } from '../model/index.ts'
import {
  connections,
  DROP_SITES,
  drainSpeed,
  getClassifierField,
  getSchedulerClasses,
  getTrafficType,
  linkSpeed,
  MBIT,
  rootRate,
  type ShaperWorld,
  trafficNames,
  UPLOADS,
  viewTimeScale,
} from '../model/world.ts'
import { classLabels, households, params, type ShaperParams } from '../params.ts'
import { getVideoLag, getVideoShortfall, throughputByType } from '../probes.ts'

/** A drawn packet. `from` is its time offset from the head of the lane, and `sentAt` is NaN while it is queued. */
export type PacketBlock = ReturnType<typeof blockOf>

/** Transmission time shown per row. A multi-row queue scales this up to fit. */
const ROW: Millis = 120
/** The most packets drawn in a lane. A longer queue is drawn full. */
export const MAX_DRAWN = 1500
/** A shared queue longer than this is marked as the place where degraded calls wait. */
const LONG_QUEUE: Millis = 50

/**
 * Returns a connection's lane name. Connections of one type share a lane, except that up to four uploads get their own.
 */
function laneOf({ connection, household, mark }: PacketHeader, values: ShaperParams): string {
  const { nth, type } = connections[connection]!
  const by = getClassifierField(values)
  if (!by) return 'Router'
  if (by === 'mark') return trafficNames[mark]!
  if (by === 'household' || (type === UPLOADS && values.uploadsB > 0)) return classLabels[households[household]!]
  return type === UPLOADS && values.uploads <= 4 && nth < 4 && !values.modem ? `Upload ${nth + 1}` : trafficNames[type]!
}

function blockOf(packet: Packet, from: Millis, duration: Millis, sentAt = NaN) {
  const { ahead, arrived, id, rule } = packet
  return { id, arrived, ahead, rule, type: getTrafficType(packet), from, duration, sentAt }
}

/** Returns the queues and drop counts of the router, and of the modem if there is one. */
function readDevices(
  { calls, flows, modem, packets: counts, router, transfers, transmissions }: ShaperWorld,
  values: ShaperParams,
) {
  const row = ROW * viewTimeScale(values)
  const lane = (label: string, packets: readonly Packet[], folds = 1, speed = drainSpeed(values)) => {
    const blocks: PacketBlock[] = []
    let length = 0
    for (const packet of packets) {
      if (blocks.length < MAX_DRAWN) blocks.push(blockOf(packet, length, packet.bytes / linkSpeed(values)))
      length += packet.bytes / linkSpeed(values)
    }
    const span = folds > 1 ? row * Math.ceil(length / folds / row || 1) : row
    return { label, folds, length: (length * linkSpeed(values)) / speed, blocks, span }
  }
  const queued = queuedPackets(router)
  const names = connections.slice(0, transfers.length).map((connection) => laneOf(connection, values))
  const sending = names.filter((_, connection) => flows.sources.rate[connection] || transfers[connection])
  // A queue per traffic type exists before the first upload does.
  const reserved = getClassifierField(values) === 'mark' ? [trafficNames[UPLOADS]!] : []
  const shown = new Set([...sending, ...reserved, ...queued.map(({ connection }) => names[connection]!)])
  const typesIn = (name: string) => [
    ...new Set(names.flatMap((own, nth) => (own === name ? [connections[nth]!.type] : []))),
  ]
  const inLane = (name: string) => queued.filter(({ connection }) => names[connection] === name)
  const limits = router.meters.flatMap(({ limit, waiting }, type) =>
    limit === 'shape' ? [{ ...lane(`${trafficNames[type]} limit`, waiting), types: [type] }] : [],
  )
  const isShared = getClassifierField(values) === undefined
  const queues = [...shown].map((name) => ({ ...lane(name, inLane(name), isShared ? 4 : 1), types: typesIn(name) }))
  const modemLane = lane('Modem', modem.packets, 4, linkSpeed(values))
  const delaysVoice = ({ length }: { readonly length: Millis }) => calls.state !== 'good' && length > LONG_QUEUE
  return {
    router: {
      scheduler: runsCode(values) ? 'Your code' : params.scheduler.options[values.scheduler].label,
      /** The shaper's rate in Mbit/s. */
      shapedTo: values.shapedTo > 0 ? rootRate(values) : undefined,
      lanes: [...limits, ...queues],
      /** The queue of the packet that entered the link last. */
      selected: names[transmissions.at(-1)?.packet.connection ?? -1],
      dropped: counts.full + counts.late + counts.overLimit,
      delaysVoice: isShared && queues.some(delaysVoice),
    },
    modem:
      values.modem || modem.size > 0
        ? { lane: modemLane, dropped: counts.modemFull, delaysVoice: delaysVoice(modemLane) }
        : undefined,
  }
}

/** Returns the display data for both views. */
function readViewData(world: ShaperWorld, values: ShaperParams, now: Millis) {
  const { byHousehold, calls, transmissions, router } = world
  const flowOf = readFlows(world.drops, now)
  const root = router.shaper || router.queue.htb?.classes.at(-1)?.rate
  const sent = transmissions.map(({ from, packet, until }) => blockOf(packet, now - until, until - from, from))
  const level = (label: string, bucket?: Bucket | false | null) =>
    bucket ? [{ label, value: Math.round(tokensOf(bucket, now)), max: bucket.capacity }] : []
  const meters = router.meters.map(({ committed, limit }, i) => level(trafficNames[i]!, limit !== 'none' && committed))
  const leaves = getSchedulerClasses(values).map((name, i) => {
    const { ceil, rate } = router.queue.htb?.classes[i] ?? {}
    return [...level(`${classLabels[name]} rate`, rate), ...level(`${classLabels[name]} ceil`, ceil)]
  })
  return {
    now,
    ...readDevices(world, values),
    line: { label: 'Link', folds: 1, length: linkHistory(values), blocks: sent, span: linkHistory(values) },
    calls: { ...calls },
    /** Mbit/s by traffic type. */
    offered: trafficNames.map((_, type) => rateOf(world.flows.offered, type, 1000, now) / MBIT),
    drops: { router: flowOf(DROP_SITES.full), modem: flowOf(DROP_SITES.modemFull), link: flowOf(DROP_SITES.lost) },
    lost: world.packets.lost,
    /** How full the shaper's token bucket is, from 0 to 1. */
    tokens: root ? tokensOf(root, now) / root.capacity : 0,
    videoShortfall: getVideoShortfall(world, now),
    videoLag: getVideoLag(world, now),
    speed: linkSpeed(values) / MBIT,
    shares: throughputByType(world, values, now),
    homes: households.map((name, home) => ({
      label: classLabels[name],
      value: rateOf(byHousehold, home, 1000, now) / MBIT,
    })),
    buckets: [...leaves, ...meters, level('Shaper', router.shaper)].flat(),
  }
}

export type ShaperViewData = ReturnType<typeof readViewData>
export type Lane = ShaperViewData['line']

/** The custom views that `View.tsx` renders. */
export const views: readonly View<typeof params, ShaperWorld>[] = [
  { key: 'system', tab: 'System', first: true, read: readViewData },
  { key: 'microscope', tab: 'Packet detail', first: true, read: readViewData },
]
