// The decisions of a comparison's sentence and table, on figures that are given instead of simulated.
import { expect, test } from 'vitest'
import { capitalize } from '../../src/base/units.ts'
import type { Caption } from '../../src/contract/caption.ts'
import type { LabComparison } from '../../src/contract/comparison.ts'
import { listComparisonRows, toCompared } from '../../src/contract/display/comparison-table.ts'
import {
  type ComparisonSummary,
  describeChange,
  describeDifference,
  describeWithout,
  findChartedGain,
  summarizeWithout,
  tellLoss,
} from '../../src/contract/display/comparison-text.ts'
import {
  formatMean,
  listDifferences,
  type Measured,
  meanOf,
  selectDifferences,
} from '../../src/contract/display/differences.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import type { Figure, RunOutcome, Without } from '../../src/contract/without.ts'
import {
  describeUnfinished,
  explainComparison,
  findReason,
  type Reason,
  readSituation,
} from '../../src/scenario/comparison.ts'
import type { ResolvedRun } from '../../src/scenario/other-run.ts'
import type { OtherRun, Scenario } from '../../src/scenario/scenario.ts'

const figure = (label: string, flags: Partial<Figure> = {}): Figure => ({
  label: capitalize(label),
  text: `{n} ${label}`,
  read: () => 0,
  ...flags,
})

const without = {
  gains: {
    lost: figure('lost', { isViolation: true }),
    failed: figure('failed', { causes: ['refused'] }),
    load: figure('load', { isInternal: true }),
  },
  prices: {
    served: figure('served', { isBenefit: true, outweighs: ['failed'], causes: ['refused'] }),
    rejected: figure('rejected'),
    sent: figure('sent', { isInternal: true }),
  },
  effects: { slow: figure('slow', { margin: 0.5 }), calls: figure('calls', { margin: 0.5, isInternal: true }) },
  causes: { refused: figure('refused') },
}
const lab = {
  params: {},
  acts: { crash: { group: 'faults' } },
  dials: [],
  presets: [],
  play: { without },
} as unknown as AnyLab

/** Each figure's value in the user's run and in the other. Any other figure is 0. */
type Values = Readonly<Record<string, readonly [number, number]>>

function toOutcomes(values: Values): [RunOutcome, RunOutcome] {
  const keys = Object.values(without).flatMap(Object.keys)
  const read = (run: number): RunOutcome => ({
    name: 'it',
    hint: '',
    isOff: false,
    figures: Object.fromEntries(keys.map((key) => [key, values[key]?.[run] ?? 0])),
  })
  return [read(0), read(1)]
}

/** Returns two sets of runs with these numbers of failures. */
const toRuns = (own: number[], other: number[]) =>
  [own, other].map((runs) => runs.map((failed): Measured => ({ figures: { failed } }))) as [Measured[], Measured[]]

const toScenario = (acts: Scenario['acts']) => ({ lab: '', params: {}, acts }) as unknown as Scenario

const plain = (text: string): string => text.replace(/\s/g, ' ')

test.each<[Values, string, string]>([
  [{ failed: [9, 3], refused: [10, 0] }, 'worse', 'With it, 9 failed instead of 3, and 10 refused.'],
  [{ load: [2, 9], rejected: [7, 0] }, 'helps', 'With it, 2 load instead of 9. In return, 7 rejected.'],
  [
    { served: [1, 9], refused: [8, 0] },
    'costs',
    'With it, 8 fewer served, because 8 refused. There is no clear gain yet.',
  ],
  [{ served: [1, 9], refused: [9, 0] }, 'costs', 'With it, 8 fewer served, and 9 refused. There is no clear gain yet.'],
  [
    { failed: [9, 3], refused: [9, 0] },
    'worse',
    'The run with it does worse: 9 failed instead of 3, because 9 refused.',
  ],
])('a mechanism with %o is of the kind %s: “%s”', (values, kind, text) => {
  expect(describeWithout(lab, ...toOutcomes(values))).toMatchObject({ kind, text })
})

const SETTING = { name: 'it', leadsWithGain: true }
const FAULT = { name: 'it', leadsWithGain: false, isFault: true }

test.each<[typeof SETTING, Values, string, string]>([
  [
    SETTING,
    { failed: [9, 0], rejected: [1, 9] },
    'helps',
    '1 rejected instead of 9. In return, 9 failed instead of 0.',
  ],
  [
    SETTING,
    { lost: [9, 0], rejected: [1, 9] },
    'worse',
    'a guarantee is broken: 9 lost instead of 0. However, 1 rejected instead of 9.',
  ],
  [FAULT, { sent: [1, 9] }, 'same', 'nothing is clearly worse so far, although the runs differ: 1 sent instead of 9.'],
  [FAULT, { failed: [1, 9], sent: [9, 1] }, 'worse', '9 sent instead of 1. However, 1 failed instead of 9.'],
  [FAULT, { failed: [9, 0], slow: [9, 0] }, 'worse', '9 failed instead of 0.'],
  [FAULT, { failed: [9, 0], calls: [9, 0] }, 'worse', '9 failed instead of 0, and 9 calls instead of 0.'],
  [FAULT, { failed: [9, 0], slow: [8, 0] }, 'worse', '9 failed instead of 0, and 8 slow instead of 0.'],
  [FAULT, { failed: [9, 0], slow: [9, 1] }, 'worse', '9 failed instead of 0, and 9 slow instead of 1.'],
])('the change %o with %o is of the kind %s: “%s”', (change, values, kind, text) => {
  expect(describeChange(lab, ...toOutcomes(values), change)).toMatchObject({ kind, text: `With it, ${text}` })
})

const HINTED = { hint: 'Try more.' }

test.each<[Values, Partial<RunOutcome>, Partial<RunOutcome>, string, string]>([
  [{}, HINTED, {}, 'same', 'There is no clear gain yet. Try more.'],
  [{ slow: [9, 0] }, {}, {}, 'same', 'There is no clear gain yet.'],
  [{}, { isOff: true }, {}, 'off', 'These settings leave both runs without it.'],
  [{}, {}, { awaits: 'is starting' }, 'pending', 'It is too early to compare: one run is starting.'],
  [{ rejected: [3, 0] }, HINTED, {}, 'costs', 'With it, 3 rejected. There is no clear gain yet. Try more.'],
  [
    { rejected: [3, 1], sent: [1, 2] },
    {},
    {},
    'costs',
    'With it, 3 rejected instead of 1. However, 1 sent instead of 2.',
  ],
  [{ rejected: [0, 3] }, {}, {}, 'helps', 'With it, 0 rejected instead of 3.'],
  [{ failed: [3, 0], sent: [1, 2] }, {}, {}, 'worse', 'With it, 3 failed instead of 0. However, 1 sent instead of 2.'],
  [{ failed: [1, 9], served: [1, 9] }, {}, {}, 'helps', 'With it, 1 failed instead of 9. In return, 8 fewer served.'],
  [{ failed: [2, 9], served: [1, 9] }, {}, {}, 'worse', 'With it, 2 failed instead of 9. In return, 8 fewer served.'],
  [{ failed: [3, 1], served: [9, 1] }, {}, {}, 'helps', 'With it, 8 more served. In return, 3 failed instead of 1.'],
  [
    { failed: [1, 9] },
    { intercepted: [true, false] },
    { intercepted: [true] },
    'helps',
    'With it, 1 failed instead of 9.',
  ],
  [
    {},
    { intercepted: [true, true] },
    { intercepted: [true, false] },
    'same',
    expect.stringContaining('The faults differ'),
  ],
])('a mechanism with %o, %o and %o is of the kind %s: “%s”', (values, withIt, withoutIt, kind, text) => {
  const [own, other] = toOutcomes(values)
  expect(describeWithout(lab, { ...own, ...withIt }, { ...other, ...withoutIt })).toMatchObject({ kind, text })
})

test.each<[Values, string[], string[]]>([
  [{}, [], ['Lost 0 0 same', 'Served 0 0 same', 'Rejected 0 0 same']],
  [
    { failed: [1, 5], served: [9, 5], sent: [3, 0], refused: [2, NaN] },
    ['refused'],
    ['Failed 1 5 4 fewer better', 'Served 9 5 4 more better', 'Sent 3 0 3 more worse', 'Refused 2 – –'],
  ],
  [{ lost: [NaN, NaN], served: [NaN, NaN] }, [], ['Failed 0 0 same', 'Rejected 0 0 same']],
])('the table of %o, of which %o is quoted, has the rows %o', (values, quoted, rows) => {
  const listed = listComparisonRows(lab, ...toOutcomes(values), quoted)
  expect(listed.map(({ key: _, ...row }) => Object.values(row).join(' '))).toEqual(rows)
})

const ACTS: Scenario['acts'] = [{ at: 1000, do: 'crash' }]

/** Returns the sentence about a run of the lab with these acts, at 5 s. */
function explain(
  other: OtherRun,
  values: Values,
  declared: LabComparison = {},
  changes: Partial<ResolvedRun> = {},
  acts = ACTS,
) {
  const scenario = toScenario(acts)
  const [outcome, theirs] = toOutcomes(values)
  const resolved = { other, scenario, lab, name: 'it', title: '', ownTitle: '', since: 0, ...changes }
  return explainComparison(resolved, declared, { scenario, position: { time: 5000 }, outcome }, theirs)
}

const REASONS: LabComparison = {
  explainHarm: () => 'Harm.',
  explainNoGain: () => 'No gain.',
  purpose: () => 'Purpose.',
}

test.each<[Values, LabComparison, string]>([
  [{ failed: [1, 9] }, REASONS, 'With it, 1 failed instead of 9.'],
  [{ failed: [1, 9] }, { explainPrice: () => 'Price.' }, 'With it, 1 failed instead of 9. Price.'],
  [{ failed: [9, 9] }, { ...REASONS, explainPrice: () => 'Price.' }, 'There is no clear gain yet. No gain. Purpose.'],
  [{ failed: [9, 1] }, REASONS, 'With it, 9 failed instead of 1. Harm.'],
  [{ refused: [9, 1] }, REASONS, 'There is no clear gain yet. Harm.'],
  [{ refused: [1, 9] }, REASONS, 'There is no clear gain yet. No gain. Purpose.'],
  [{ failed: [103, 100] }, { explainNoGain: () => 'No gain.' }, 'With it, 103 failed instead of 100. No gain.'],
  [{ failed: [104, 100] }, { explainNoGain: () => 'No gain.' }, 'With it, 104 failed instead of 100.'],
  [{ failed: [3, 3], load: [9, 9] }, {}, 'There is no clear gain yet. Even without it, 0 lost.'],
  [{ lost: [NaN, NaN], failed: [3, 3] }, {}, 'There is no clear gain yet. Even without it, only 3 failed.'],
  [{ failed: [4, 4] }, {}, 'There is no clear gain yet.'],
  [{ lost: [1, 1] }, {}, 'There is no clear gain yet.'],
])('without the mechanism, %o and the reasons %o read “%s”', (values, declared, text) => {
  expect(explain({ kind: 'without' }, values, declared).text).toBe(text)
})

test('a reason waits for the first action', () => {
  const tell = (at: number): string => explain({ kind: 'without' }, {}, REASONS, {}, [{ at, do: 'crash' }]).text
  expect([tell(5000), tell(5001)]).toEqual([
    'There is no clear gain yet. No gain. Purpose.',
    'There is no clear gain yet.',
  ])
})

const CRASH = { kind: 'action', episode: 'crash 1' } as const
const SUFFICES = ' Most of the harm also occurs without it, so something else is enough to cause that.'

test.each<[OtherRun, Values, Partial<ResolvedRun>, string]>([
  [CRASH, { failed: [10, 8] }, {}, `With it, 10 failed instead of 8.${SUFFICES}`],
  [CRASH, { failed: [10, 7] }, {}, 'With it, 10 failed instead of 7.'],
  [CRASH, { failed: [10, 8], lost: [9, 9], load: [9, 9] }, {}, `With it, 10 failed instead of 8.${SUFFICES}`],
  [CRASH, { failed: [3, 3] }, {}, 'With it, there is no clear difference so far.'],
  [
    { ...CRASH, onlyEnd: true },
    { failed: [8, 10], rejected: [1, 0] },
    {},
    'With it, 8 failed instead of 10. In return, 1 rejected instead of 0.',
  ],
  [{ ...CRASH, episode: 'crash 2' }, {}, {}, 'This action is no longer in the run, so both runs are the same.'],
  [
    { kind: 'settings', overrides: {} },
    {},
    { name: '', since: 1 },
    'Both runs have the same settings. Drag a setting to change your run.',
  ],
  [
    { kind: 'settings', overrides: {} },
    { failed: [1, 2] },
    { since: 1 },
    'Since the change of strategy, with your run’s settings, 1 failed instead of 2.',
  ],
  [{ kind: 'without', part: 'load' }, {}, { since: 1 }, 'These settings leave both runs without it.'],
])('beside %o, %o and %o read “%s”', (other, values, changes, text) => {
  expect(explain(other, values, {}, changes).text).toBe(text)
})

test.each<[Values, string, string, string]>([
  [{}, 'fine', 'fine', ''],
  [{ failed: [9, 9] }, 'failed', 'failed', 'The incident is not over'],
  [{ lost: [1, 0] }, 'failed', 'failed', 'The other run is still failing'],
  [{ lost: [0, 1] }, 'caution', 'failed', ''],
])('with %o and captions of the tones %s and %s, the table notes “%s”', (values, ownTone, otherTone, note) => {
  const [own, other] = toOutcomes(values).map((outcome, run) => ({
    scenario: toScenario([]),
    position: { time: 0 },
    outcome,
    caption: { tone: [ownTone, otherTone][run] as Caption['tone'] },
  }))
  expect(describeUnfinished(lab, own!, other!).split(',')[0]).toBe(note)
})

test('a reason sees the acts and settings of its period, with both ends', () => {
  const acts = [1, 2, 3, 4].map((at) => ({ at, do: `act${at}`, set: { rate: at } }))
  const declared = { ...lab, params: { rate: { kind: 'number' } } } as unknown as AnyLab
  const { did, had, params } = readSituation(declared, toScenario(acts), 2, 3)
  expect(acts.map((act) => did(act.do))).toEqual([false, true, true, false])
  expect(acts.map(({ at }) => had(({ rate }) => rate === at))).toEqual([false, true, true, false])
  expect(params).toEqual({ rate: 3 })
})

test.each<[ComparisonSummary['kind'], Partial<RunOutcome>, Record<string, string>, Reason | undefined]>([
  ['off', {}, {}, undefined],
  ['same', {}, { design: 'stateDiagram' }, undefined],
  ['costs', {}, {}, { kind: 'harm', text: 'Price.', isPrice: true }],
  ['same', {}, {}, { kind: 'noGain', text: 'Even without it, 0 lost.', figure: 'lost' }],
  ['pending', { awaits: 'is starting' }, {}, { kind: 'noGain', text: 'The run with it is starting.' }],
])('an account of the kind %s, with %o and the settings %o, has the reason %o', (kind, withIt, params, reason) => {
  const [own, other] = toOutcomes({})
  const situation = readSituation(lab, { ...toScenario([]), params }, 0, 0)
  const account = { kind, text: '', figures: [] }
  expect(findReason(lab, { explainPrice: () => 'Price.' }, situation, account, [{ ...own, ...withIt }, other])).toEqual(
    reason,
  )
})

test('a further mechanism that is on gives its own hint', () => {
  const removables = ['other', 'load'].map((gain) => ({
    gain,
    name: gain,
    hint: `Try ${gain}.`,
    set: { [gain]: 0 },
    applies: () => true,
  }))
  expect(explain({ kind: 'without', part: 'load' }, {}, { removables }).text).toBe(
    'There is no clear gain yet. Try load.',
  )
})

test.each([
  ['restored', 'With it, 1 failed instead of 9.'],
  ['settings', 'With your run’s settings, 9 failed instead of 1.'],
] as const)('with the mechanism off, a comparison of the kind %s reads “%s”', (kind, text) => {
  const [own, other] = toOutcomes({ failed: [9, 1] })
  const scenario = toScenario([])
  const resolved = { other: { kind, overrides: {} }, scenario, lab, name: 'it', title: '', ownTitle: '', since: 0 }
  const run = { scenario, position: { time: 0 }, outcome: { ...own, isOff: true } }
  expect(explainComparison(resolved, {}, run, other).text).toBe(text)
})

test('a sentence lists each figure that it quotes or alludes to', () => {
  expect(explain({ kind: 'without' }, { failed: [9, 1], refused: [8, 0], sent: [1, 2] }).figures).toEqual([
    'failed',
    'refused',
    'sent',
  ])
  expect(explain(CRASH, { failed: [9, 9] }).figures).toEqual(['failed'])
  expect(explain({ kind: 'without' }, {}).figures).toEqual(['lost'])
})

/** Returns the lab with other figures, and their outcomes. */
function declare(figures: Partial<Without>, values: Values): [AnyLab, RunOutcome, RunOutcome] {
  return [
    { ...lab, play: { without: { gains: {}, prices: {}, ...figures } } } as unknown as AnyLab,
    ...toOutcomes(values),
  ]
}

const SHORTFALL = figure('served in {window}', {
  isShortfall: true,
  shortfallText: '{n} missing in {window}',
  briefText: '{n} short',
})

test.each<[Partial<Figure>, readonly [number, number], string, string[]]>([
  [{ isNoisy: true, margin: 4 }, [25, 20], ' Possibly by chance, 25 failed instead of 20.', ['failed']],
  [{ isNoisy: true, margin: 4 }, [24, 20], '', []],
  [{ isNoisy: true, margin: 4 }, [13, 10], ' Possibly by chance, 13 failed instead of 10.', ['failed']],
  [{ isNoisy: true, margin: 4 }, [12, 9], '', []],
  [{ definedBy: 'window', isInternal: true }, [90, 20], '', []],
])('a harm with %o and the values %o is no clear difference, and adds “%s”', (flags, failed, added, figures) => {
  const [declared, own, other] = declare({ gains: { failed: figure('failed', flags) } }, { failed })
  expect(describeChange(declared, { ...own, terms: { window: '1 s' } }, other, SETTING)).toEqual({
    kind: 'same',
    text: `With it, there is no clear difference so far.${added}`,
    figures,
  })
})

test.each<[Values, boolean, string, boolean, string | undefined]>([
  [
    { failed: [1, 9], rejected: [5, 2] },
    false,
    '1 failed instead of 9. In return, 5 rejected instead of 2.',
    true,
    'failed',
  ],
  [{ failed: [1, 9], rejected: [5, 2] }, true, '1 failed instead of 9. In return, 3 more rejected.', true, 'failed'],
  [{ load: [1, 9], rejected: [5, 0] }, true, '1 load instead of 9. In return, 5 rejected.', true, 'load'],
  [{ served: [1, 9] }, true, 'there was no clear gain. The price: 8 fewer served.', false, 'served'],
  [{ served: [1, 9] }, false, 'there was no clear gain. The price: 8 fewer served.', false, 'served'],
  [{ rejected: [1, 9] }, false, '1 rejected instead of 9.', true, 'rejected'],
  [{ sent: [1, 9] }, false, 'there was no clear gain.', false, undefined],
  [{ failed: [9, 0], rejected: [1, 9] }, false, 'there was no clear gain. The price: 9 failed.', false, 'failed'],
])('the summary of %o, brief: %s, is “%s”', (values, isBrief, text, hasGain, charted) => {
  const summary = summarizeWithout(lab, ...toOutcomes(values), 'So far,', isBrief)
  expect([summary.text, summary.hasGain, summary.charted?.key]).toEqual([`So far, with it, ${text}`, hasGain, charted])
})

test.each<[Partial<Figure>, readonly [number, number], boolean, string]>([
  [SHORTFALL, [1, 9], false, 'with it, 1 missing in 3 s instead of 9.'],
  [SHORTFALL, [1, 9], true, 'with it, 1 short instead of 9.'],
  [SHORTFALL, [9, 1], true, 'with it, there was no clear gain. The price: 8 fewer served in 3 s.'],
  [{ isInternal: true, isSymptom: true }, [1, 9], false, 'with it, 1 sent instead of 9.'],
  [
    { unit: 'ms', briefText: 'it took {n}' },
    [3000, 1000],
    true,
    'with it, there was no clear gain. The price: it took 2 s longer.',
  ],
])('the summary of a price with %o and the values %o, brief: %s, is “%s”', (flags, sent, isBrief, text) => {
  const [declared, own, other] = declare({ prices: { sent: figure('sent', flags) } }, { sent })
  const summary = summarizeWithout(declared, { ...own, terms: { window: '3 s' } }, other, 'Now,', isBrief)
  expect(plain(summary.text)).toBe(`Now, ${text}`)
})

test.each<Partial<RunOutcome>>([{ isOff: true }, { awaits: 'is starting' }])(
  'a summary with %o has no gain',
  (state) => {
    const [own, other] = toOutcomes({ failed: [1, 9] })
    const { text } = describeWithout(lab, { ...own, ...state }, other)
    expect(summarizeWithout(lab, { ...own, ...state }, other, '', false)).toMatchObject({
      text,
      lead: text,
      hasGain: false,
    })
  },
)

test.each<[Values, string]>([
  [{ failed: [9, 1], rejected: [1, 9] }, 'rejected'],
  [{ failed: [9, 1], slow: [1, 9] }, 'lost'],
  [{ lost: [NaN, NaN] }, 'failed'],
])('of %o, the chart shows %s', (values, key) => {
  const outcomes = toOutcomes(values)
  expect(findChartedGain(lab, describeWithout(lab, ...outcomes), ...outcomes)).toBe(key)
})

test('a loss is told even within the margin for chance', () => {
  const figures = { lost: figure('lost'), failed: figure('failed', { isNoisy: true }) }
  const loss = tellLoss(figures, ...toOutcomes({ lost: [0, 5], failed: [101, 100] }), false)
  expect(loss).toEqual({ key: 'failed', text: '101 failed instead of 100' })
})

test.each([
  [0, '5 failed'],
  [2, '5 failed instead of 2'],
])('a difference from %d reads “%s”', (other, text) => {
  const [difference] = listDifferences(without.gains, ...toRuns([5], [other]))
  expect(describeDifference(lab, difference!, {})).toBe(text)
})

test.each<[number, number, string]>([
  [0.4, 99.4, '0 s | 99 ms | 99 ms shorter'],
  [1260, 140, '1.3 s | 100 ms | 1.2 s longer'],
  [95_400, 60_000, '95 s | 1 min | 35 s longer'],
  [1210, 1240, '1.2 s | 1.2 s | same'],
])('the durations %d and %d are the cells %s', (own, other, cells) => {
  const [row] = listComparisonRows(
    ...declare({ gains: { slow: figure('slow', { unit: 'ms' }) } }, { slow: [own, other] }),
    [],
  )
  expect(plain([row!.own, row!.other, row!.difference].join(' | '))).toBe(cells)
  expect(row!.verdict === undefined).toBe(cells.endsWith('same'))
})

test('an expanded table has every figure but the causes, and counts stay exact', () => {
  const rows = listComparisonRows(lab, ...toOutcomes({ failed: [61_234, 10] }), [], { showsAll: true })
  expect(rows.map(({ key }) => key)).toEqual(['lost', 'failed', 'load', 'served', 'rejected', 'sent', 'slow', 'calls'])
  expect(rows[1]).toMatchObject({ own: '61,234', difference: '61,224 more' })
})

test.each<[Partial<Figure>, number, number | undefined, number]>([
  [{}, 7.6, undefined, 8],
  [{}, -2, undefined, 0],
  [{}, 7, 3, 4],
  [{}, 7, NaN, 7],
  [{ unit: 'ms' }, 7.5, 9, 0],
  [{ unit: 'ms' }, 7.5, undefined, 7.5],
  [{ isLevel: true }, 7, 3, 7],
  [{ isMomentary: true }, 7, 3, 7],
  [{ isPeak: true }, 7, 3, NaN],
  [{ isStatistic: true }, 7, 3, NaN],
  [{ isOfLatest: true }, 7, 3, NaN],
])('a figure with %o at %d, counted from %d, is compared as %d', (flags, total, start, value) => {
  const [declared, own] = declare({ gains: { slow: figure('slow', flags) } }, { slow: [total, 0] })
  expect(toCompared(declared, own, start === undefined ? undefined : { slow: start }).figures).toEqual({ slow: value })
})

test.each([
  [0.04, '0.04'],
  [0.33, '0.3'],
  [1.33, '1.3'],
  [12.4, '12'],
  [NaN, '–'],
])('a mean of %d reads %s', (mean, text) => {
  expect(formatMean({}, mean)).toBe(text)
})

test('a mean leaves out the runs without a value', () => {
  expect(meanOf(toRuns([2, NaN, 4], [])[0], 'failed')).toBe(3)
})

const repeat = (value: number, count: number): number[] => Array.from({ length: count }, () => value)

test.each<[number[], number[], boolean]>([
  [[6, 6, 5], [5, 5, 5], false],
  [[6, 9, 5], [5, 5, 5], true],
  [[9, 5, 5], [5, 5, 5], false],
  [[9, 9, 4], [5, 5, 5], false],
  [[...repeat(9, 9), 4], repeat(5, 10), true],
  [repeat(110, 3), repeat(100, 3), true],
  [repeat(109, 3), repeat(100, 3), false],
])('the runs %o and %o differ: %s', (own, other, differs) => {
  expect(listDifferences(without.gains, ...toRuns(own, other))).toHaveLength(Number(differs))
})

test.each<[number, string[], number | undefined]>([
  [2, [], undefined],
  [2, ['failed'], 0.625],
  [1, ['failed'], undefined],
  [4, [], 1],
])('with a margin of 4, a gap of %d after a sentence on %o has the size %d', (gap, reported, size) => {
  expect(listDifferences({ failed: figure('', { margin: 4 }) }, ...toRuns([gap], [0]), reported)[0]?.size).toBe(size)
})

test.each<[Values, string[]]>([
  [{ failed: [4, 0], rejected: [5, 0], slow: [9, 0] }, ['failed', 'slow']],
  [{ failed: [8, 0], refused: [4, 0], lost: [6, 0] }, ['failed', 'lost']],
  [{ failed: [8, 0], refused: [3, 0] }, ['failed']],
  [{ failed: [8, 0], refused: [4, 0], slow: [9, 0] }, ['failed', 'refused', 'slow']],
  [{ failed: [8, 0], refused: [4, 0], slow: [9, 0], load: [0, 20] }, ['failed', 'refused', 'load']],
])('of the losses %o, a sentence selects %o', (values, keys) => {
  const [own, other] = toOutcomes(values)
  const list = (names: string[]) =>
    listDifferences(
      Object.fromEntries(names.map((name) => [name, figure(name, { causes: ['refused', 'lost'] })])),
      [own],
      [other],
    )
  const { cause, leading, opposite } = selectDifferences(
    list(['failed', 'rejected', 'slow', 'load']),
    false,
    list(['refused', 'lost']),
  )
  expect([leading[0], cause, leading[1], ...opposite].flatMap((each) => each?.key ?? [])).toEqual(keys)
})

test('a price outweighs only a gain that points the other way, and needs more to overturn a verdict', () => {
  const weigh = (values: Values, kind?: ComparisonSummary['kind']) =>
    describeWithout(lab, ...toOutcomes(values), kind && { kind, text: '', figures: [] }).kind
  const close = (served: number): Values => ({ failed: [1, 9], served: [0, served] })
  expect([weigh(close(10)), weigh(close(10), 'helps'), weigh(close(11), 'helps')]).toEqual(['worse', 'helps', 'worse'])
})

test.each<[number[], number[], boolean]>([
  [[1, 0, 0], [0, 0, 0], true],
  [[2, 1, 1], [1, 1, 1], false],
])('with %o and %o violations, only one side breaks the guarantee: %s', (own, other, counts) => {
  const figures = { failed: figure('failed', { isViolation: true }) }
  expect(listDifferences(figures, ...toRuns(own, other))).toHaveLength(Number(counts))
})

test.each<[Partial<Without>, Values, string]>([
  [{ gains: { failed: figure('{call was|calls were} lost') } }, { failed: [2, 1] }, '2 calls were lost instead of 1.'],
  [
    { prices: { sent: figure('sent', { countsAttempts: true }) } },
    { sent: [9, 1] },
    'there is no clear difference so far.',
  ],
  [without, { refused: [9, 1] }, 'there is no clear difference so far.'],
  [
    { gains: { failed: figure('failed') }, prices: { rejected: figure('rejected', { outweighs: ['failed'] }) } },
    { failed: [9, 1], rejected: [2, 1] },
    '9 failed instead of 1.',
  ],
])('a change is told by its comparable figures, case %#', (figures, values, text) => {
  expect(describeChange(...declare(figures, values), SETTING).text).toBe(`With it, ${text}`)
})

test('a figure whose definition differs between the runs has no difference', () => {
  const [declared, own, other] = declare({ gains: { load: figure('load', { definedBy: 'window' }) } }, { load: [9, 1] })
  const rows = listComparisonRows(declared, { ...own, terms: { window: '1 s' } }, other, [])
  expect(rows).toEqual([{ key: 'load', label: 'Load', own: '9', other: '1', difference: '–' }])
})

test('a trade lists its gain before its price, and a summary’s lead ends with the gain', () => {
  const outcomes = toOutcomes({ failed: [2, 9], served: [1, 9] })
  expect(describeWithout(lab, ...outcomes).figures).toEqual(['failed', 'served'])
  expect(summarizeWithout(lab, ...outcomes, 'Now,', false).lead).toBe('Now, with it, 2 failed instead of 9.')
  expect(summarizeWithout(lab, ...toOutcomes({ failed: [2, 9] }), '', false).figures).toEqual(['failed'])
})

test('a comparison of settings tells its gain first', () => {
  expect(explain({ kind: 'settings', overrides: {} }, { failed: [9, 1], rejected: [1, 9] }).kind).toBe('helps')
})

test('an action after the cursor has made no difference yet', () => {
  const tell = (at: number): string => explain(CRASH, {}, {}, {}, [{ at, do: 'crash' }]).kind
  expect([tell(5000), tell(5001)]).toEqual(['same', 'pending'])
})

test('a price with a count does not take the row of a harm without one', () => {
  const rows = listComparisonRows(lab, ...toOutcomes({ rejected: [1, 1] }), [])
  expect(rows.map(({ key }) => key)).toEqual(['lost', 'served', 'rejected'])
})
