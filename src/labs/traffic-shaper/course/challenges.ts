import { defineChallenges } from '../../../contract/declare.ts'
import type { params } from '../params.ts'

const traffic = {
  calls: 10,
  films: 1,
  pages: 1,
  evenPages: false,
  uploads: 8,
  uploadsB: 0,
  mislabelled: 'none',
} as const
const baseParams = { ...traffic, lineRate: 10, roundTrip: 20, modem: false, lostOnWay: 0, halfSpeed: false }
const seeds = [11, 12, 13]

export const challenges = defineChallenges<typeof params>([
  {
    key: 'full-line',
    title: 'High utilization, low delay',
    text:
      'A modem feeds the link. At 15 s, five calls become fifty. ' +
      'Keep voice and video delay low without wasting bandwidth.',
    fixed: { ...baseParams, calls: 5, uploads: 4, modem: true, modemRoom: 500_000 },
    acts: [{ at: 15_000, set: { calls: 50 } }],
    seeds,
    until: 30_000,
    goals: [
      { probe: 'callP99', atMost: 15, for: 20_000 },
      { probe: 'filmP99', atMost: 50, for: 20_000 },
      { probe: 'used', atLeast: 0.965, for: 20_000 },
    ],
    controls: ['scheduler', 'shapedTo', 'overhead'],
    screen: { chart: 'queued' },
    explain(missed, { scheduler, shapedTo }, { inModem = 0 }) {
      if (missed === 'used')
        return (
          'A rate of {shapedTo}, with {overhead} bytes of overhead counted per packet, ' +
          'leaves part of the link idle.'
        )
      if (inModem > 10)
        return (
          'The router sends faster than the modem can, so the queue forms in the modem, where no scheduler can put ' +
          'voice and video first.'
        )
      if (scheduler === 'fifo') return 'Voice and video wait behind the uploads in the router’s single queue.'
      if (shapedTo > 0 && shapedTo < 0.7)
        return 'At {shapedTo} of the link rate, too little bandwidth remains for fifty calls and the video.'
      if (scheduler !== 'priority')
        return (
          'This scheduler shares the link with the uploads, ' +
          'so voice and video queue whenever they need more than their share.'
        )
      return undefined
    },
    hint:
      'The modem adds 38 bytes per packet: 2.5% for uploads and 19% for voice. A shaper that counts them can run ' +
      'close to the link rate. Video needs more than an equal share.',
    solution: { scheduler: 'priority', overhead: 38, shapedTo: 0.99 },
    explanation:
      'The shaper counts the modem’s overhead, so it stays just below the link rate for any packet size. The ' +
      'queue then forms in the router, where voice and video go first.',
  },
  {
    key: 'households',
    title: 'Two households, one link',
    text:
      'Household A runs eight uploads. B has calls, video, web pages and one upload. Give each half the link, ' +
      'and keep B’s voice and video delay low.',
    background:
      '**Classification** sorts packets into classes, which deficit round robin (DRR) serves in equal shares. A ' +
      '**child scheduler** orders the packets within each class.',
    fixed: { ...baseParams, uploadsB: 1 },
    seeds,
    until: 15_000,
    goals: [
      { probe: 'homeA', atLeast: 4.6 },
      { probe: 'homeB', atLeast: 4.6 },
      { probe: 'callP99', atMost: 20, for: 10_000 },
      { probe: 'filmP99', atMost: 50, for: 10_000 },
    ],
    controls: ['scheduler', 'between', 'inside'],
    screen: { chart: 'homes' },
    explain(missed, { scheduler, between }) {
      if (missed === 'callP99' || missed === 'filmP99')
        return (
          'The households share the link equally, but within B’s half, ' +
          'voice and video do not go ahead of B’s own upload.'
        )
      if (scheduler === 'fifo' || scheduler === 'fqCodel' || between !== 'household')
        return (
          'The scheduler does not tell the households apart, so their shares depend on their traffic: A gets ' +
          '{homeA} Mbit/s and B {homeB} Mbit/s.'
        )
      return (
        'This scheduler does not give both households the same number of bytes: ' +
        'A gets {homeA} Mbit/s and B {homeB} Mbit/s.'
      )
    },
    hint: 'Use two scheduling levels: one between households and one within each.',
    solution: { scheduler: 'drr', between: 'household', inside: 'priority' },
    explanation:
      'The outer scheduler gives each household the same bytes, however many flows it opens. Priority within ' +
      'each half puts voice and video ahead of uploads.',
  },
  {
    key: 'liar',
    title: 'Contain mislabelled traffic',
    text: 'From 6 s, a camera sends 12 Mbit/s marked as voice. Protect the real calls, the video and the eight uploads.',
    background:
      'A hierarchical token bucket (HTB) guarantees each class a rate, and lets it borrow up to its **ceil**. A ' +
      '**child scheduler** orders the packets within each class.',
    fixed: { ...baseParams, cameraRate: 12 },
    acts: [{ at: 6000, set: { mislabelled: 'camera' } }],
    seeds,
    until: 15_000,
    goals: [
      { probe: 'quality', atLeast: 4.3, for: 8000 },
      { probe: 'filmGets', atLeast: 1.8 },
      { probe: 'filmP99', atMost: 60, for: 8000 },
      { probe: 'uploadsGet', atLeast: 3.5 },
    ],
    controls: ['scheduler', 'inside', 'callsCeil'],
    screen: { chart: 'rates' },
    explain(missed, { scheduler, callsCeil, inside }) {
      if (missed === 'quality' && scheduler === 'htb' && callsCeil < 1)
        return 'The voice ceiling leaves too little even for the real calls.'
      if (missed === 'quality' && (scheduler === 'fifo' || (scheduler !== 'fqCodel' && inside !== 'fqCodel')))
        return 'The camera’s packets share a queue with the real calls and fill it, so the calls are delayed or dropped.'
      if (missed === 'quality')
        return (
          'The real calls have their own queues, but this scheduler makes their small packets wait behind the ' +
          'large ones of other traffic.'
        )
      return (
        'The calls are protected, but beside the camera, the video gets {filmGets} Mbit/s and the uploads ' +
        '{uploadsGet} Mbit/s. The scheduler does not reserve enough for both.'
      )
    },
    hint: 'A ceiling for calls protects the other types. What protects the real calls inside their class?',
    solution: { scheduler: 'htb', inside: 'fqCodel', callsCeil: 2 },
    explanation:
      'The ceiling limits what any traffic marked as voice can take. Fair queueing within that class makes the ' +
      'camera wait behind its own packets.',
  },
])
