import type { Challenge } from '../../src/contract/challenge.ts'
import type { Warning } from '../../src/contract/lab.ts'
import type { SweepMap } from '../../src/contract/map.ts'
import type { Preset } from '../../src/contract/preset.ts'
import type { Importer, Search } from '../../src/contract/tools.ts'
import type { params } from './toy-diagrams.ts'

export const presets: readonly Preset<typeof params>[] = [
  {
    key: 'breaking',
    title: 'It breaks',
    watch: 'Watch the gate break.',
    description: 'The gate breaks and is repaired.',
    params: { rate: 20 },
    seed: 3,
    fault: ['burst'],
    pauseAt: { part: 'gate.repairs', times: 1 },
    summary: ['It was repaired.', '**{refused}** of {calls} calls were refused; {against.refused} if nothing breaks.'],
    baseline: { title: 'if nothing breaks', set: { breaks: 0 } },
    acts: [{ at: 2000, do: 'burst', with: { calls: 9 } }],
    shows: {
      by: 20_000,
      parts: { 'gate.breaks': 1, 'gate.repairs': 1, 'gate.fills': 1, 'gate.empties': 1, 'way.no': 4 },
    },
  },
  {
    key: 'loose',
    title: 'Everyone comes in',
    watch: 'Watch too many calls come in.',
    description: 'The gate lets in more calls than it has slots.',
    params: { strict: false, breaks: 0 },
    seed: 2,
    acts: [{ at: 1000, set: { rate: 30 } }],
    shows: { by: 10_000, parts: { 'gate.fills': 1 } },
  },
  {
    key: 'calm',
    title: 'Calm',
    watch: 'Watch nothing break.',
    description: 'Nothing breaks.',
    params: { breaks: 0, rate: 2 },
    seed: 1,
    acts: [],
    shows: { by: 5000, parts: { 'way.yes': 5 } },
  },
]

export const challenges: readonly Challenge<typeof params>[] = [
  {
    key: 'few',
    title: 'Refuse few',
    text: 'Refuse less than 1 in 20.',
    fixed: { breaks: 0, rate: 20 },
    acts: [],
    seeds: [1, 2, 3],
    until: 30_000,
    goals: [{ probe: 'refused', atMost: 0.05 }],
    hint: 'How long does a call take?',
    explanation: 'The slots cover the calls in progress.',
    solution: { hold: 10 },
  },
  {
    key: 'none',
    title: 'Refuse none',
    text: 'Refuse no call at all in a burst.',
    fixed: { breaks: 0, rate: 2, load: 'even' },
    acts: [{ at: 1000.5, do: 'burst', with: { calls: 3 } }],
    seeds: [1, 2, 3],
    until: 5000,
    goals: [{ probe: 'refused', atMost: 0 }],
    hint: 'Slots.',
    explanation: 'Every call finds a slot.',
    solution: { slots: 4 },
  },
]

export const searches: readonly Search<typeof params>[] = [
  {
    key: 'breaks',
    title: 'Find a broken gate',
    text: 'Looks for a call that breaks the gate.',
    part: 'gate.breaks',
    acts: ['burst', 'repair'],
    maxActs: 4,
    varies: { slots: [1, 2, 3], load: ['even', 'random'] },
    until: 5000,
    runs: 50,
    finds: { breaks: 0.05 },
    findsNone: { breaks: 0 },
  },
]

export const map: SweepMap<typeof params> = {
  key: 'room',
  title: 'Rate and room',
  x: { param: 'rate', values: [1, 10, 50], label: 'calls a second' },
  y: { param: 'hold', values: [10, 200, 5000], label: 'how long a call takes' },
  set: { breaks: 0 },
  acts: [],
  seeds: [1, 2],
  until: 20_000,
  probe: 'refused',
  drawn: 20_000,
  range: [0, 1],
  classes: [
    { key: 'few', label: 'few are refused', tone: 'fine', goals: [{ probe: 'refused', atMost: 0.05 }] },
    { key: 'many', label: 'many are refused', tone: 'failed', goals: [] },
  ],
  laws: [{ label: 'the slots are full', x: (hold, { slots }) => (slots * 1000) / hold }],
}

export const imports: readonly Importer<typeof params>[] = [
  {
    key: 'slots',
    label: 'Import slots',
    help: 'A line that says how many.',
    group: 'mechanism',
    accept: '.yaml',
    example: 'slots: 3',
    read: (text) => {
      const [, slots] = /^slots: (\d+)$/.exec(text) ?? []
      return Promise.resolve(
        slots === undefined ? { failed: 'This text names no slots.' } : { set: { slots: Number(slots) }, notices: [] },
      )
    },
  },
]

export const warning: Warning<typeof params> = {
  param: 'hold',
  when: ({ hold, rate, slots, strict }) => strict && (hold * rate) / 1000 > slots,
  text: 'Calls of {hold} at {rate} need more than {slots} slots.',
  acts: [],
  failure: { probe: 'refused', atLeast: 0.5, for: 1000 },
  until: 10_000,
  message: 'Most calls are refused.',
  example: { hold: 5000, breaks: 0 },
  fix: { hold: 10 },
}
