import type { Chart, Probe } from '../../../src/contract/chart.ts'
import type { AnyLab } from '../../../src/contract/lab.ts'
import { defineParams } from '../../../src/contract/param.ts'
import { defineMachine } from '../../../src/machine/machine.ts'
import { createPartRegistry } from '../../../src/machine/part.ts'
import type { FrameDetail } from '../../../src/worker/protocol.ts'

const machine = defineMachine({
  title: 'Toy',
  initial: 'closed',
  states: {
    closed: { label: 'Closed', description: 'Calls pass.', tone: 'fine' },
    open: { label: 'Open', description: 'Calls are refused.', tone: 'refused' },
  },
  edges: { opens: { from: 'closed', to: 'open', description: 'Too many failed.' } },
})

const params = defineParams({
  limit: {
    kind: 'number',
    unit: 'calls',
    min: 1,
    max: 9,
    step: 1,
    default: 5,
    group: 'mechanism',
    label: '',
    help: '',
  },
})

const probe = (unit: Probe<typeof params, never>['unit'], kind: 'count' | 'level') => ({ label: '', unit, kind })

const charts: readonly Chart<typeof params>[] = [
  {
    kind: 'bars',
    key: 'calls',
    title: 'Calls',
    unit: 'per second',
    empty: 'No call yet.',
    series: [
      { probe: 'answered', label: 'answered', tone: 'fine' },
      { probe: 'refused', label: 'refused', tone: 'refused' },
    ],
  },
  {
    kind: 'lines',
    stepped: true,
    key: 'load',
    title: 'Load',
    unit: 'calls',
    empty: 'Nothing is known.',
    series: [{ probe: 'load', label: 'load' }],
    marks: [{ label: 'opens at {limit}', value: ({ limit }) => limit }],
  },
  {
    kind: 'lines',
    key: 'waits',
    title: 'Waits',
    unit: 'ms',
    empty: 'Nothing waits.',
    series: [{ probe: 'wait', label: 'p50' }],
  },
]

/** A minimal lab with only the fields that charts read. */
export const toy = {
  id: 'toy',
  main: 'machine',
  sampleInterval: 100,
  params,
  charts,
  partRegistry: createPartRegistry({ machine }),
  probes: {
    answered: probe('calls', 'count'),
    refused: probe('calls', 'count'),
    load: probe('calls', 'level'),
    wait: probe('ms', 'level'),
  },
  layout: {},
} as unknown as AnyLab

const nine = (read: (i: number) => number): Float64Array => Float64Array.from({ length: 9 }, (_, i) => read(i))

/** A playback position for tests that do not depend on it. */
export const nowhere = { time: Number.NaN, levels: {}, totals: {} }

/** Nine samples of a run that enters Open at 400 ms. */
export const shown: FrameDetail = {
  invariantStatuses: [],
  log: [],
  paths: [],
  flags: [{ at: 400, text: 'backend down' }],
  spans: [
    { from: 0, event: 0, state: 'closed' },
    { from: 400, event: 9, state: 'open' },
  ],
  samples: {
    time: nine((i) => (i + 1) * 100),
    values: {
      answered: nine((i) => (i === 2 ? 20 : 10)),
      refused: nine((i) => (i === 2 ? 10 : 0)),
      load: nine((i) => i),
      wait: nine(() => Number.NaN),
    },
    here: nowhere,
  },
  window: { from: 0, to: 1000, points: 150 },
}
