import { expect, test } from 'vitest'
import { type BreakingPointResult, sortBreakingPoints } from '../../../src/scenario/breaking-points/result.ts'
import { describeAssumed, describeBreakingPoint } from '../../../src/scenario/breaking-points/text.ts'
import { assumeMissingValues } from '../../../src/scenario/config/assumptions.ts'
import { loadPlay } from '../../breaking-points/search.ts'

const { lab, scenario } = await loadPlay('circuit-breaker')
const at = (value: number) => ({ value, scenario, time: 0 })
const found: BreakingPointResult = {
  key: 'load',
  question: 'How high?',
  quantityPhrase: 'A load of',
  failure: 'calls fail',
  quantity: { kind: 'setting', key: 'arrivalRate' },
  unit: '/s',
  status: 'searched',
  range: [1, 100],
  typical: 10,
  holds: at(20),
  breaks: at(30),
  breaksSometimes: null,
  decidedBy: {},
  dependsOn: {},
}

test.each<[Partial<BreakingPointResult>, string]>([
  [{}, 'A load of up to 20/s holds. From 30/s, calls fail.'],
  [{ unit: '', noun: 'items' }, 'A load of up to 20 items holds. From 30 items, calls fail.'],
  [
    { quantityPhrase: 'Load', range: [100, 1], breaks: at(10) },
    'Load down to 20/s holds. At 10/s or less, calls fail.',
  ],
  [
    { middle: { value: 25, failed: 7, runs: 16 } },
    'A load of up to 20/s holds. From 30/s, calls fail. At 25/s, that happens in 7 of 16 test runs.',
  ],
  [
    { breaks: null, whatIf: { ...found, text: 'If nothing retries', settings: {} } },
    'A load of up to 20/s holds. If nothing retries, then from 30/s, calls fail.',
  ],
  [
    { quantityPhrase: 'Load', passedAs: 'detected', range: [100, 1], breaks: at(10) },
    'Load down to 20/s is detected. At 10/s or less, calls fail.',
  ],
  [{ passedAs: 'detected', holds: null }, 'No tested value is always detected. From 30/s, calls fail.'],
  [{ breaks: null }, 'A load of up to 20/s holds. The search found no value at which calls fail.'],
  [{ holds: null, breaks: at(1) }, 'No tested value holds. Even at 1/s, calls fail.'],
  [{ holds: null }, 'No tested value always holds. From 30/s, calls fail.'],
  [{ breaks: null, breaksSometimes: at(25) }, 'A load of up to 20/s holds. From 25/s, calls fail in some test runs.'],
  [{ status: 'inapplicable', reason: 'It is off.', holds: null, breaks: null }, 'It is off.'],
])('words the verdict %#', (changes, verdict) => {
  expect(describeBreakingPoint(lab, { ...found, ...changes }).verdict).toBe(verdict)
})

test('names the deciding settings, and calls only an assumed value so', () => {
  const details = { decidedBy: { minimumCalls: 5 }, dependsOn: { arrivalRate: 5, serviceTime: 400 }, exceededBy: 45 }
  expect(describeBreakingPoint(lab, { ...found, ...details }, ['arrivalRate'])).toMatchObject({
    holdsLabel: 'Holds up to 20/s',
    breaksLabel: 'Breaks from 30/s',
    exceeded: '',
    decidedBy: 'It is decided by minimum calls.',
    dependsOn: 'This is for the assumed arrival rate of 5/s and the service time of 400 ms.',
  })
  expect(describeAssumed(lab, { arrivalRate: 5 })).toBe('Assumed: arrival rate (5/s).')
  expect(describeAssumed(lab, {})).toBe('')
  expect(describeBreakingPoint(lab, { ...found, ...details }).exceeded).toBe(
    'Your run is past this breaking point, at 45/s.',
  )
})

test('labels a passing minimum as one', () => {
  const minimum = { ...found, passedAs: 'enough', range: [100, 1], breaks: at(10) } as const
  expect(describeBreakingPoint(lab, minimum).holdsLabel).toBe('Enough at 20/s or more')
})

test('lists the switches that are on together, after the other conditions', () => {
  const dependsOn = { countsTimeouts: true, simultaneous: 1, countsServerErrors: true }
  expect(describeBreakingPoint(lab, { ...found, dependsOn }).dependsOn).toBe(
    'This is for the calls per arrival (1), with “Count timeouts” and “Count 5xx” on.',
  )
})

test('sorts an exceeded limit first, then those of changed settings, each by its margin, and last those without a result', () => {
  const ordered: BreakingPointResult[] = [
    { ...found, exceededBy: 45 },
    { ...found, holds: null },
    { ...found, decidedBy: { minimumCalls: 20 } },
    { ...found, range: [100, 1] },
    { ...found, typical: 20 },
    { ...found, decidedBy: { minimumCalls: 5 } },
    { ...found, breaks: null },
    { ...found, status: 'inapplicable', holds: null, breaks: null },
  ]
  expect(sortBreakingPoints(ordered.toReversed(), { minimumCalls: 5 })).toEqual(ordered)
})

test.each([
  ['rate-limiting', { refill: 90, capacity: 200 }, { background: 40 }],
  ['rate-limiting', { refill: 90, background: 7 }, {}],
  ['circuit-breaker', { callTimeout: 100 }, { arrivalRate: 5, serviceTime: 30, workers: 10 }],
  ['deployment-controller', { replicas: 1, strategy: 'recreate' }, { arrivalRate: 7, capacity: 25, startUp: 5000 }],
  [
    'health-checks',
    { outliers: true },
    {
      arrivalRate: 4,
      replicas: 2,
      capacity: 4,
      startTime: 3000,
    },
  ],
  [
    'cascading-timeouts',
    { callTimeout: 400 },
    {
      begins: 'anything',
      cancels: false,
      passesDeadline: false,
      patience: 5000,
      serviceTime: 100,
      arrivalRate: 10,
      workers: 3,
    },
  ],
])('sizes what an import into %s of %j did not give', async (id, given, assumed) => {
  const loaded = await loadPlay(id, given)
  expect(assumeMissingValues(loaded.lab, loaded.declared, loaded.scenario.params, Object.keys(given))).toEqual(assumed)
})
