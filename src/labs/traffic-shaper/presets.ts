import { definePresets } from '../../contract/declare.ts'
import { PLAY } from '../../contract/play.ts'
import type { params } from './params.ts'

const quiet = { calls: 0, films: 0, pages: 0 }

/** The lab's scenarios. The first one is the default. */
export const presets = definePresets<typeof params>([
  {
    key: 'upload',
    title: 'An upload starts',
    watch: 'Watch the calls when the uploads start.',
    description: 'At 2 s, four uploads fill the shared queue. At 8 s, fq_codel gives each connection its own queue.',
    params: { uploads: 0 },
    acts: [
      { at: 2000, do: 'upload' },
      { at: 8000, do: 'separate' },
    ],
    seed: 4,
    fault: ['upload', 'stop'],
    pauseAt: { part: 'calls.recovers', times: 1 },
    summary: [
      'Fair queueing keeps voice calls fast.',
      'With per-connection queues, voice packets wait **{callP99}**. In one queue they would wait ' +
        '{against.callP99}. The link still carries {served} Mbit/s.',
    ],
    baseline: { title: 'with one queue', acts: [{ at: 8000.001, set: { scheduler: 'fifo' } }] },
    shows: { by: 10_000, parts: { 'calls.suffers': 1, 'calls.recovers': 1, 'fq.joins': 500 } },
  },
  {
    key: 'marked',
    title: 'Uploads marked as calls',
    watch: 'Watch mislabelled uploads starve the video.',
    description:
      'From 3 s, two uploads marked as calls starve all lower-priority traffic. At 10 s, HTB caps the voice class.',
    params: { scheduler: 'priority', inside: 'fqCodel', callsCeil: 2 },
    acts: [
      { at: 3000, do: 'mislabel' },
      { at: 10_000, set: { scheduler: 'htb' } },
    ],
    fault: ['mislabel', 'repair'],
    shows: { by: 12_000, parts: { 'htb.reachesCeiling': 20 } },
  },
  {
    key: 'packets',
    title: 'Packets or bytes',
    watch: 'Watch small packets take turns with large ones.',
    description:
      'Fifty calls need 4 Mbit/s. From 2 s, per-packet round robin favours the larger upload packets. At 8 s, ' +
      'DRR shares by bytes instead.',
    params: { scheduler: 'roundRobin', ...quiet, calls: 50, uploads: 0 },
    acts: [
      { at: 2000, do: 'upload' },
      { at: 8000, set: { scheduler: 'drr' } },
    ],
    shows: { by: 12_000, parts: { 'packet.full': 5000, 'calls.recovers': 1 } },
  },
  {
    key: 'modem',
    title: 'The queue is in the modem',
    watch: 'Watch where the queue forms.',
    description:
      'The router’s queues are empty while the modem’s is full. ' +
      'Shaping to 100% at 6 s does not help, but 90% at 12 s does.',
    params: { scheduler: 'fqCodel', modem: true },
    acts: [
      { at: 6000, set: { shapedTo: 1 } },
      { at: 12_000, set: { shapedTo: 0.9 } },
    ],
    fault: ['slow', 'repair'],
    shows: { by: 20_000, parts: { 'packet.modemFull': 1, 'calls.recovers': 1 } },
  },
  {
    key: 'burst',
    title: 'Burst and cburst',
    watch: 'Watch how long a page takes.',
    description:
      'Pages of 100 kB are limited to 2 Mbit/s. Raising burst to 100 kB at 20 s has no effect until cburst is ' +
      'also raised at 40 s.',
    params: { scheduler: 'htb', class: 'web', webCeil: 2, pages: 0.5, evenPages: true, films: 0, uploads: 0 },
    acts: [
      { at: 20_000, set: { webBurst: 100_000 } },
      { at: 40_000, set: { webCburst: 100_000 } },
    ],
    speed: 2,
    fault: ['page'],
    shows: { by: 44_000, parts: { 'htb.stops': 1000 } },
  },
  {
    key: 'police',
    title: 'Policing or shaping',
    watch: 'Watch how much of its 5 Mbit/s an upload gets.',
    description:
      'A policer with a 10 kB bucket keeps an upload far below its limit. The bucket grows to 125 kB at 12 s, ' +
      'and shaping replaces policing at 24 s.',
    params: {
      ...quiet,
      lineRate: 100,
      uploads: 1,
      roundTrip: 50,
      room: 50,
      class: 'uploads',
      uploadsLimit: 'police',
      uploadsRate: 5,
      uploadsBurst: 10_000,
    },
    acts: [
      { at: 12_000, set: { uploadsBurst: 125_000 } },
      { at: 24_000, set: { uploadsLimit: 'shape' } },
    ],
    shows: { by: 26_000, parts: { 'packet.overLimit': 50 } },
  },
  {
    key: 'eight-to-one',
    title: 'Per-flow or per-host fairness',
    watch: 'Watch what each household gets.',
    description:
      'Household A uploads over eight connections and B over one. From 12 s, the link is shared per household ' +
      'instead of per connection.',
    params: { ...quiet, uploads: 8, uploadsB: 1, scheduler: 'drr', between: 'connection', inside: 'fqCodel' },
    acts: [{ at: 12_000, set: { between: 'household' } }],
    shows: { by: 14_000, parts: { 'packet.late': 100 } },
  },
  {
    key: 'promises',
    title: 'Oversubscribed guarantees',
    watch: 'Watch guaranteed rates exceed the link rate.',
    description:
      'HTB honours 14 Mbit/s of guarantees despite its 9 Mbit/s root, which fills the modem. At 9 s the ' +
      'guarantees are cut to 9 Mbit/s.',
    params: { scheduler: 'htb', modem: true, shapedTo: 0.9, class: 'uploads', uploadsRate: 8 },
    acts: [{ at: 9000, set: { uploadsRate: 3 } }],
    shows: { by: 18_000, parts: { 'calls.suffers': 1, 'calls.recovers': 1 } },
  },
  {
    key: 'colours',
    title: 'Three-colour marking',
    watch: 'Watch a sender fall back to its committed rate.',
    description:
      'A camera sends 8 Mbit/s: 3 green, 3 yellow and 2 red. ' +
      'When more video starts at 5 s, yellow packets are dropped first.',
    params: {
      ...quiet,
      films: 1,
      uploads: 0,
      shapedTo: 1,
      mislabelled: 'camera',
      cameraRate: 8,
      callsLimit: 'twoRate',
      callsRate: 3,
      callsCeil: 6,
      callsBurst: 10_000,
      callsCburst: 10_000,
    },
    acts: [{ at: 5000, set: { films: 3 } }],
    shows: { by: 8000, parts: { 'packet.overLimit': 1000, 'packet.full': 100 } },
  },
  {
    key: 'root-burst',
    title: 'A burst that hides the limit',
    watch: 'Watch the throughput when the bucket runs empty.',
    description:
      'A shaper allows 5 Mbit/s, but its bucket holds 10 MB. Uploads use the whole 20 Mbit/s link for about 5 s ' +
      'before the limit applies.',
    params: { ...quiet, lineRate: 20, shapedTo: 0.25, shaperBurst: 10_000_000, room: 100 },
    shows: { by: 10_000, parts: { 'packet.held': 1000 } },
  },
  {
    key: PLAY,
    title: 'Playground',
    description: 'Two calls and a video share a shaped 4 Mbit/s link. Strict priority sends voice packets first.',
    params: {
      lineRate: 4,
      calls: 2,
      pages: 0,
      uploads: 0,
      scheduler: 'priority',
      room: 100,
      shapedTo: 0.9,
      callsRate: 0.3,
      filmRate: 2.3,
      filmBurst: 30_000,
      filmCburst: 30_000,
      webRate: 0.3,
      uploadsRate: 0.5,
    },
    speed: 0.5,
    fault: ['mislabel', 'repair'],
    shows: { by: 5000, parts: { 'packet.shapedToLine': 1000 } },
  },
])
