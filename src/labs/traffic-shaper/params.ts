import {
  choice,
  durationParam,
  group,
  notBelow,
  numberParam,
  ratioParam,
  toggle,
  when,
} from '../../contract/declare.ts'
import { defineParams, type ParamValues, type Values } from '../../contract/param.ts'

/** Traffic types. Each type and each household has its own class settings. */
export const trafficTypes = ['calls', 'film', 'web', 'uploads'] as const
export const households = ['homeA', 'homeB'] as const
export const classLabels = {
  calls: 'Voice',
  film: 'Video',
  web: 'Web pages',
  uploads: 'Uploads',
  homeA: 'Household A',
  homeB: 'Household B',
}
export type TrafficClassName = keyof typeof classLabels

/** The number of connections that the model has for each kind of sender. */
export const MAX_SENDERS = 1000

const rateLimits = { max: 100_000, reason: 'every packet is simulated' }
const subMillisecond = { min: 0.001, step: 0.001, reason: 'tc counts time in microseconds' }
const senderLimits = { max: MAX_SENDERS, reason: 'each sender has its own connection' }
const senders = (max: number) => ({ min: 0, max, limits: senderLimits })
const rate = { min: 0.01, max: 100, step: 0.01, scale: 'log' } as const
const burst = { min: 1600, max: 2_000_000, scale: 'log' } as const
const rootBurst = { ...burst, max: 1_000_000_000 }
const htbRootBurst = { ...rootBurst, advanced: true, shownWhen: when('scheduler', 'htb') }
const upTo = (max: number) => ({ min: 0, max })
const classful = when('scheduler', 'priority', 'roundRobin', 'drr', 'wfq', 'htb')
const either = (kind: string) => (all: ParamValues) =>
  all['scheduler'] === kind || (classful(all) && all['inside'] === kind)

/** Whether fq_codel runs as the root or child scheduler. */
export const usesFqCodel = either('fqCodel')

/**
 * Prefixes parameter keys with a class name (`Rate` becomes `webRate`) and shows them only while that class is
 * selected.
 */
function prefixParams<Name extends TrafficClassName, P extends object>(name: Name, settings: P) {
  const named = Object.entries(settings).map(([key, param]) => {
    const shownWhen = (all: ParamValues): boolean => all['class'] === name && (param.shownWhen?.(all) ?? true)
    return [name + key, { ...param, label: `${classLabels[name]}: ${param.label}`, shownWhen }]
  })
  return Object.fromEntries(named) as { [K in keyof P & string as `${Name}${K}`]: P[K] }
}

function classParams<Name extends TrafficClassName>(name: Name, priority: number, guarantee: number) {
  const htbOr = (...limits: string[]) => ({
    shownWhen: (all: ParamValues) => all['scheduler'] === 'htb' || when(`${name}Limit`, ...limits)(all),
  })
  const limited = htbOr('shape', 'police', 'singleRate', 'twoRate')
  const ranked = {
    ...upTo(7),
    limits: { max: 7, reason: 'HTB has eight priorities' },
    shownWhen: (all: ParamValues) => all['scheduler'] === 'htb' || either('priority')(all),
  }
  const weighted = { min: 1, max: 20, step: 0.01, shownWhen: when('scheduler', 'drr', 'wfq') }
  const ceil = { ...rate, ...htbOr('twoRate'), within: notBelow(`${name}Rate`) }
  const cburst = { ...burst, ...htbOr('singleRate', 'twoRate') }
  return prefixParams(name, {
    Priority: numberParam(priority, '', 'priority', 'Lower numbers are served first (prio in tc).', ranked),
    Weight: numberParam(
      1,
      '',
      'weight',
      'Classes that have packets waiting share the link in proportion to their weights.',
      weighted,
    ),
    Rate: numberParam(
      guarantee,
      'Mbit/s',
      'rate',
      'Guaranteed rate under HTB, and the committed rate for shaping or policing.',
      {
        ...rate,
        ...limited,
      },
    ),
    Ceil: numberParam(
      10,
      'Mbit/s',
      'ceil',
      'Maximum rate with HTB borrowing, and the peak rate of a two-rate marker.',
      ceil,
    ),
    Burst: numberParam(1600, 'bytes', 'burst', 'Capacity of the token bucket for the guaranteed rate.', {
      ...burst,
      ...limited,
    }),
    Cburst: numberParam(
      1600,
      'bytes',
      'cburst',
      'Capacity of the token bucket for the ceil rate or a marker’s excess burst.',
      cburst,
    ),
  })
}

const Limit = choice('none', 'limit', 'What happens to packets above the rate, before they are queued.', {
  none: ['None', 'All packets are queued.'],
  shape: ['Shaping', 'Excess packets wait for tokens.'],
  police: ['Policing', 'Excess packets are dropped.'],
  singleRate: [
    'Single-rate marker',
    'RFC 2697: excess packets are yellow until the excess bucket is empty, then red. Red packets are dropped.',
  ],
  twoRate: [
    'Two-rate marker',
    'RFC 2698: excess packets are yellow up to the ceil rate, then red. Yellow packets may fill a fifth of the queue.',
  ],
})

const typeParams = <Name extends TrafficClassName>(name: Name, priority: number, guarantee: number) => ({
  ...prefixParams(name, { Limit }),
  ...classParams(name, priority, guarantee),
})

const between = choice('mark', 'Classification', 'How packets are assigned to queues.', {
  mark: ['Type', 'The type that the sender claims for its packets.'],
  household: ['Household', 'Household A runs uploads. Household B has calls, video, web pages and its own uploads.'],
  connection: [
    'Connection',
    'All connections have equal weight. Priority and HTB need named classes, so they classify by type instead.',
  ],
})
const inside = choice('fifo', 'Child scheduler', 'Orders the packets within each class.', {
  fifo: ['FIFO', 'First in, first out.'],
  priority: ['Priority by type', 'Higher-priority traffic types are served first.'],
  fqCodel: ['fq_codel', 'Each class has a separate queue per connection.'],
})
const classOptions = Object.entries(classLabels).map(
  ([name, label]) => [name, [label, 'Shows the settings for this class.']] as const,
)
const more = (min: number, max: number, shownWhen: typeof classful) => ({ min, max, shownWhen, advanced: true })

export const params = defineParams({
  ...group('load', {
    uploads: numberParam(4, '', 'Uploads', 'Bulk transfers that use all available bandwidth.', senders(16)),
    calls: numberParam(10, 'calls', 'Voice calls', 'Each call sends 200 bytes every 20 ms (0.08 Mbit/s).', senders(60)),
    films: numberParam(
      1,
      '',
      'Video streams',
      'Each stream sends 30 frames per second in bursts of 4 to 8 packets (2 Mbit/s).',
      senders(6),
    ),
    pages: numberParam(1, '/s', 'Web pages', 'Each page opens a connection and transfers 100 kB on average.', {
      ...upTo(10),
      limits: { max: 300, reason: `at most ${MAX_SENDERS} pages load at once` },
      step: 0.1,
    }),
    lineRate: numberParam(10, 'Mbit/s', 'Link rate', 'Bandwidth of the bottleneck link.', {
      ...rate,
      min: 1,
      limits: rateLimits,
      restarts: true,
    }),
    uploadsB: numberParam(
      0,
      '',
      'Household B uploads',
      'Bulk transfers from the household that also has the calls and video.',
      senders(16),
    ),
    evenPages: toggle(false, 'Identical web pages', 'Pages are exactly 100 kB and load at regular intervals.', {
      advanced: true,
    }),
    roundTrip: durationParam(20, 'Round-trip time', 'Time from a packet’s transmission to its acknowledgement.', {
      min: 1,
      max: 500,
      limits: subMillisecond,
      advanced: true,
    }),
  }),
  ...group('mechanism', {
    scheduler: choice('fifo', 'Scheduler', 'The queueing discipline (qdisc) that selects the next packet.', {
      fifo: ['FIFO', 'All traffic shares one first-in, first-out queue.'],
      priority: ['Strict priority', 'A class sends only when all higher-priority classes are empty.'],
      roundRobin: ['Round robin', 'One packet from each queue in turn, whatever its size.'],
      drr: ['Deficit round robin (DRR)', 'Each queue in turn sends a fixed number of bytes, its quantum.'],
      wfq: [
        'Weighted fair (WF2Q+)',
        'Sends the packet that would finish first if all queues shared the link by weight.',
      ],
      htb: [
        'Token hierarchy (HTB)',
        'Hierarchical token bucket: each class has a guaranteed rate and borrows up to its ceiling.',
      ],
      fqCodel: [
        'Fair queueing (fq_codel)',
        'One queue per connection. Connections that send little go first, and CoDel keeps every queue short.',
      ],
    }),
    ...group('mechanism', { between, inside }, { shownWhen: classful }),
    room: numberParam(
      1000,
      'packets',
      'Queue capacity',
      'Maximum number of packets in each FIFO queue (limit in pfifo).',
      { min: 10, max: 10_000, scale: 'log' },
    ),
    shapedTo: ratioParam(
      0,
      'Shaper rate',
      'Percentage of the link rate, or 0 to disable shaping. For HTB, this is the root rate.',
      { step: 0.001, valueNames: { 0: 'Off' }, limits: { step: 1e-9, reason: 'a slow shaper can be on a fast link' } },
    ),
    shaperBurst: numberParam(
      3000,
      'bytes',
      'Shaper burst',
      'Capacity of the shaper’s token bucket (burst in tbf). This much passes at link speed before the rate applies.',
      {
        ...rootBurst,
        shownWhen: (all) => all['scheduler'] !== 'htb',
        whyIneffective: ({ shapedTo }) => (shapedTo === 0 ? 'The shaper is off.' : undefined),
      },
    ),
    rootBurst: numberParam(
      1600,
      'bytes',
      'Root burst',
      'Capacity of the HTB root class’s bucket for its rate, which its children can borrow at once.',
      htbRootBurst,
    ),
    rootCburst: numberParam(
      1600,
      'bytes',
      'Root cburst',
      'Capacity of the HTB root class’s bucket for its ceil rate. The smaller root bucket limits a burst.',
      htbRootBurst,
    ),
    overhead: numberParam(
      0,
      'bytes',
      'Packet overhead',
      'Extra bytes that the shaper and scheduler count per packet (stab overhead in tc).',
      { ...upTo(100), limits: { max: 1500, reason: 'it cannot exceed a full packet' } },
    ),
    class: choice(
      'calls',
      'Class',
      'The traffic class whose settings are shown below.',
      Object.fromEntries(classOptions),
      { selectsView: true },
    ),
    ...typeParams('calls', 0, 1),
    ...typeParams('film', 1, 3),
    ...typeParams('web', 2, 2),
    ...typeParams('uploads', 3, 3),
    ...classParams('homeA', 0, 5),
    ...classParams('homeB', 0, 5),
    quantum: numberParam(
      1500,
      'bytes',
      'Quantum',
      'Bytes that a class with weight 1 may send per round.',
      more(100, 30_000, when('scheduler', 'drr')),
    ),
    r2q: numberParam(
      10,
      '',
      'Rate-to-quantum divisor',
      'An HTB class that borrows may send its rate in bytes/s, divided by this value, per turn (r2q in tc).',
      more(1, 1000, when('scheduler', 'htb')),
    ),
    target: durationParam(
      5,
      'CoDel target',
      'Queueing delay that is acceptable even if it persists (target in fq_codel).',
      {
        ...more(1, 200, usesFqCodel),
        limits: subMillisecond,
      },
    ),
    interval: durationParam(100, 'CoDel interval', 'How long the delay may exceed the target before dropping starts.', {
      ...more(10, 2000, usesFqCodel),
      limits: subMillisecond,
    }),
  }),
  ...group('faults', {
    modem: toggle(false, 'Modem', 'Puts a modem with its own queue before the link. It adds 38 bytes to each packet.'),
    modemRoom: numberParam(
      500_000,
      'bytes',
      'Modem queue',
      'Capacity of the modem’s buffer.',
      more(1600, 2_000_000, when('modem', true)),
    ),
    mislabelled: choice(
      'none',
      'Mislabelled sender',
      'A sender in household A falsely marks its packets as voice calls.',
      {
        none: ['None', 'All packets are marked correctly.'],
        uploads: ['Uploads', 'Two more uploads, marked as calls.'],
        camera: ['Camera', 'A faulty camera floods the link and ignores packet loss.'],
      },
    ),
    cameraRate: numberParam(12, 'Mbit/s', 'Camera rate', 'Sending rate of the faulty camera.', {
      ...more(1, 30, when('mislabelled', 'camera')),
      limits: rateLimits,
    }),
    cameraPacket: numberParam(1000, 'bytes', 'Camera packet size', 'Mean size of the faulty camera’s packets.', {
      ...more(100, 1000, when('mislabelled', 'camera')),
      step: 100,
    }),
    lostOnWay: ratioParam(0, 'Packet loss', 'Percentage of packets lost after the bottleneck link.', {
      max: 0.2,
      step: 0.001,
    }),
    halfSpeed: toggle(false, 'Half link speed', 'Halves the link speed without changing the shaper rate.'),
  }),
})

export type ShaperParams = Values<typeof params>
