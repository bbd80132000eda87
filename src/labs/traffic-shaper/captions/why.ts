import { formatDuration, formatNumber, formatQuantity, type Millis } from '../../../base/units.ts'
import { type Cause, createExplainers } from '../../../contract/explanation.ts'
import { findRecent } from '../../../contract/run-state.ts'
import { GOOD_MOS, RECOVERED_DELAY } from '../../../engines/call-quality.ts'
import { rateOf } from '../../../kits/flows/counter.ts'
import { blameReasons, type Reason } from '../../../kits/reasons.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { ShaperEvent } from '../model/index.ts'
import {
  drainSpeed,
  getClassifierField,
  linkSpeed,
  MBIT,
  MISLABELLED,
  rootRate,
  type ShaperWorld,
  trafficNames,
  UPLOADS,
  VIDEO,
} from '../model/world.ts'
import { params, type ShaperParams, trafficTypes } from '../params.ts'
import {
  bursting,
  degraded,
  flowing,
  lossy,
  modemBacklog,
  pageLoaded,
  rateLimited,
  type ShaperRunState,
  sharedQueue,
  starved,
  video,
  windowLimited,
} from './index.ts'

const { calls: quality, packet } = partRegistry.parts
const { defineEvent, explainCaption } = createExplainers<typeof params, ShaperWorld, ShaperEvent>()

/** Packets that were offered this long ago can still be queued. */
const BACKLOG_SPAN: Millis = 5000

const formatSpeed = (bytesPerMillisecond: number): string => formatQuantity(bytesPerMillisecond / MBIT, 'Mbit/s')

const networkLoss: Reason<typeof params> = {
  clause: 'the network lost packets after the router',
  blames: [{ setting: 'lostOnWay', harmless: 0 }],
  ended: 'The packet loss has stopped.',
}

/**
 * Blames the losses and the competing senders of the last seconds. A type of traffic is not blamed for its own harm.
 */
function blame(effect: string, run: ShaperRunState, present: ShaperParams, victim?: number | 'queue') {
  // A packet that is lost after the router fills no queue.
  const isHarmedByLoss = victim !== 'queue'
  const competes = (type: number): boolean =>
    type !== victim && rateOf(run.world.flows.offered, type, BACKLOG_SPAN, run.now) > 0
  const reasons: readonly (Reason<typeof params> | false | undefined)[] = [
    competes(MISLABELLED) && {
      clause:
        getClassifierField(run.params) === 'mark'
          ? 'a sender marked its bulk traffic as voice'
          : 'the mislabelled sender took its share of the link',
      blames: [{ setting: 'mislabelled', harmless: 'none' }],
      ended: 'The mislabelled sender has stopped.',
    },
    competes(UPLOADS) && {
      clause: 'uploads kept raising their rate until the link was full',
      blames: [
        { setting: 'uploads', harmless: 0 },
        { setting: 'uploadsB', harmless: 0 },
      ],
      ended: 'The uploads have stopped.',
    },
    run.params.halfSpeed && {
      clause: 'the link ran at half speed',
      blames: [{ setting: 'halfSpeed', harmless: false }],
    },
    isHarmedByLoss && findRecent(run, 1000, packet.lost) && networkLoss,
    competes(VIDEO) && { clause: 'video took its share of the link', blames: [{ setting: 'films', harmless: 0 }] },
  ]
  return blameReasons(effect, reasons, present)
}

/** States how the scheduler shares the link. */
function describeScheduler(values: ShaperParams): string {
  const field = getClassifierField(values)
  if (field === undefined)
    return `FIFO keeps all traffic in one queue, which drains at ${formatSpeed(drainSpeed(values))}.`
  const scheduler = `“${params.scheduler.options[values.scheduler].label}”`
  const queues = { mark: 'marked traffic type', household: 'household', connection: 'connection' }[field]
  const isVoiceFirst = trafficTypes.every(
    (type) => type === 'calls' || values[`${type}Priority`] > values.callsPriority,
  )
  if (values.scheduler === 'priority' && field === 'mark' && isVoiceFirst)
    return `${scheduler} sends packets marked as voice first, and others only while all higher queues are empty.`
  if (values.scheduler === 'priority')
    return `${scheduler} sends from the queue of a ${queues} only while all higher ones are empty.`
  const sharing = values.scheduler === 'htb' ? 'by guarantees and ceilings' : 'by turns'
  return `${scheduler} keeps a queue for each ${queues}, and shares ${formatSpeed(drainSpeed(values))} ${sharing}.`
}

/** Blames a shaper that is off, or too fast to keep the queue in the router. */
function blameShaper(values: ShaperParams): Cause<typeof params> | undefined {
  const harmless = values.halfSpeed ? 0.45 : 0.9
  if (values.shapedTo > 0 && values.shapedTo <= harmless) return undefined
  const setting = values.shapedTo
    ? `of ${formatQuantity(rootRate(values), 'Mbit/s')} is more than the link carries with the modem’s overhead`
    : 'is off'
  return {
    blames: [{ setting: 'shapedTo', harmless }],
    text: `“Shaper rate” ${setting}, so the queue forms in the modem.`,
  }
}

const explainSharing = (effect: string, present: ShaperRunState, victim?: number | 'queue') => ({
  ...blame(effect, present, present.params, victim),
  rule: describeScheduler(present.params),
})

export const explanations = [
  explainCaption(bursting, ({ shapedRate }) => ({
    rule:
      'Packets spend the bucket’s saved tokens at link speed, ' +
      `and then get only its refill rate of ${formatQuantity(shapedRate, 'Mbit/s')}.`,
  })),
  explainCaption(windowLimited, (_, { present }) => ({
    rule:
      'A sender may have only one socket buffer unacknowledged, ' +
      `and an acknowledgement takes ${formatDuration(present.params.roundTrip)}.`,
  })),
  explainCaption(rateLimited, () => ({
    rule: 'A policer drops a packet that finds no tokens in its type’s bucket, and a shaper queues it.',
  })),
  explainCaption(modemBacklog, ({ burst, guaranteed }, { paramsAt, present }) => {
    const reasoning = blame('Packets piled up', present, present.params, 'queue')
    const shaper = burst === undefined && guaranteed === undefined ? blameShaper(present.params) : undefined
    const first = paramsAt({ event: 0 })
    // A change from one rate that is too high to another did not cause the backlog.
    if (shaper && first.shapedTo !== present.params.shapedTo && blameShaper(first))
      return { ...reasoning, rule: shaper.text }
    return {
      ...reasoning,
      causes: [shaper, ...reasoning.causes!],
      rule: `The modem queues, in order of arrival, whatever exceeds the link’s ${formatSpeed(linkSpeed(present.params))}.`,
    }
  }),
  explainCaption(lossy, (_, { present }) => ({
    ...blameReasons('Packets went missing', [networkLoss], present.params),
    rule: 'No scheduler can prevent a loss outside its queues.',
  })),
  explainCaption(sharedQueue, (_, { present }) => explainSharing('Packets piled up', present, 'queue')),
  explainCaption(starved, ({ starvedClass }, { present }) =>
    explainSharing(`The “${starvedClass}” class fell behind`, present, trafficNames.indexOf(starvedClass)),
  ),
  explainCaption(video, (_, { present }) => explainSharing('The video fell behind', present, VIDEO)),
  explainCaption(degraded, ({ callP99, quality: score }, { occurrence, present }) => {
    if (occurrence?.part === packet.lost)
      return {
        ...blameReasons('Calls suffered', [networkLoss], present.params),
        rule: `Call quality is ${score < GOOD_MOS ? '' : 'back at '}${formatNumber(score)}, and a good call needs ${GOOD_MOS}.`,
      }
    const reasoning = explainSharing('Calls suffered', present)
    const isRecovering = score >= GOOD_MOS && callP99 > RECOVERED_DELAY && reasoning.present !== undefined
    return isRecovering
      ? {
          ...reasoning,
          rule: `Calls count as degraded until their delay is within ${formatDuration(RECOVERED_DELAY)}.`,
        }
      : reasoning
  }),
  explainCaption(flowing, (_, { present }) => ({ rule: describeScheduler(present.params) })),
  explainCaption(pageLoaded, (_, { present }) => ({ rule: describeScheduler(present.params) })),
  defineEvent([quality.suffers], {
    reasoning(_, context) {
      const { causes, present } = blame('Calls suffered', context, context.present.params)
      return {
        causes,
        present: context.present.world.calls.state === 'good' ? 'The calls have recovered.' : present,
      }
    },
  }),
]
