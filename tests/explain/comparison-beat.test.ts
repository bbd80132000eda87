import { expect, test } from 'vitest'
import { listTimelineRows } from '../../src/app/charts/rows.ts'
import { summarizeWithout } from '../../src/contract/display/comparison-text.ts'
import type { PlannedAct } from '../../src/contract/preset.ts'
import { figuresOf } from '../../src/contract/without.ts'
import { fitsBeat } from '../../src/explain/beats/action-beat.ts'
import type { ComparisonBeat } from '../../src/explain/comparison-beat.ts'
import { labIds, loadLabCore } from '../../src/labs/catalog.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import { Session } from '../../src/worker/session.ts'
import { HintFollower } from '../conclusions/hint-follower.ts'
import { playParams } from '../contract/play-session.ts'
import { askBeats, compareRuns as compare, playForBeats } from './ask-beats.ts'
import { listAlgorithms } from './beat-runs.ts'

const labs = (await Promise.all(labIds.map((id) => loadLabCore(id)))).flatMap((lab) => (lab?.play ? lab : []))
const breaker = labs[0]!

const outage = (from: number, to: number): PlannedAct[] => [
  { at: from, do: 'kill' },
  { at: to, do: 'heal' },
]

const compareBreaker = (
  acts: readonly PlannedAct[],
  from: number,
  to: number,
  isOver = true,
): Promise<ComparisonBeat> =>
  compare(breaker, { scenario: { ...presetScenario(breaker, 'play'), acts }, from, to, isOver })

const countsIn = ({ text }: ComparisonBeat): number[] => text.match(/\d+/g)!.map(Number)

test('the beat stands at the end, and also tells the price that is paid after it', async () => {
  const { position, text } = await compareBreaker(outage(5000, 15_000), 4000, 25_000)
  expect(position.time).toBe(25_000)
  expect(text).toMatch(/^Overall, .* waited for a timeout instead of \d+\. In return, \d+ fewer calls succeeded\.$/)
})

test('an unfinished incident is told as unfinished', async () => {
  expect((await compareBreaker([{ at: 5000, do: 'kill' }], 4000, 12_000, false)).text).toMatch(
    /^So far, with the breaker/,
  )
})

test.each([
  { to: 5500, isOver: false, isAdvised: true },
  { to: 5500, isOver: true, isAdvised: false },
  { to: 30_000, isOver: false, isAdvised: false },
])('a beat without a gain says to play on only while a fault is new: %o', async ({ isAdvised, isOver, to }) => {
  const lock = labs.find(({ id }) => id === 'distributed-lock')!
  const scenario = { ...presetScenario(lock, 'play'), acts: [{ at: 5000, do: 'crash' }] }
  const { kind, text } = await compare(lock, { scenario, from: 4000, to, isOver })
  expect(kind).toBe('noGain')
  expect(text.includes('Play on')).toBe(isAdvised)
})

test('a beat with neither a gain nor a reason also says to play on', async () => {
  const gossip = labs.find(({ id }) => id === 'gossip')!
  const scenario = { ...presetScenario(gossip, 'play'), acts: [{ at: 3000, do: 'crash' }] }
  const { text } = await compare(gossip, { scenario, from: 2000, to: 3500, isOver: false })
  expect(text).toMatch(/^So far, .* no clear gain\..* Play on/)
})

test('the second run says when it loses the mechanism, unless it never had it', async () => {
  const acts = [...outage(3000, 8000), ...outage(60_000, 70_000)]
  expect((await compareBreaker(acts, 59_000, 80_000)).other).toEqual({ kind: 'without', from: 60_000 })
  expect((await compareBreaker(acts, 2000, 20_000)).title).toBe('Without the breaker from 00:03.0')
  expect((await compareBreaker(outage(0, 8000), 0, 20_000)).title).toBe('Without the breaker')
})

test('a beat that quotes a momentary figure stands at that moment', async () => {
  const limiter = labs.find(({ id }) => id === 'rate-limiting')!
  const scenario = { ...presetScenario(limiter, 'play'), acts: [{ at: 5000, set: { background: 20 } }] }
  const beat = await compare(limiter, { scenario, from: 4000, to: 15_000, isOver: false })
  expect(beat).toMatchObject({ gain: 'recent', position: { time: 15_000 } })
})

test.each([1, 2, 4, 30])('following the breaker’s hint at pace %d gains more than it costs', async (pace) => {
  const { scenario, end } = new HintFollower(breaker, pace).followAll(pace).frame
  const [own, other, price = 0] = countsIn(await compare(breaker, { scenario, from: 0, to: end.time, isOver: true }))
  expect(other).toBeGreaterThan(2 * own!)
  expect(other! - own!).toBeGreaterThan(price)
})

test.each(labs)('$id: Without charts each gain with the value that its sentence reads', (lab) => {
  const time = 20 * lab.sampleInterval
  const { detail, outcome, params } = new Session([lab], () => 0).handle({
    id: 1,
    kind: 'open',
    scenario: presetScenario(lab, 'play'),
    position: { time, event: Infinity },
    detail: { from: 0, to: time, points: 20 },
  })
  for (const gain of Object.keys(lab.play!.without.gains)) {
    const rows = listTimelineRows(lab, 'story', { params, gain, other: { params, name: 'without' } })
    const [probe = ''] = rows.flatMap((row) => (row.isGain && row.kind === 'chart' ? row.chart.series[0]!.probe : []))
    expect(detail!.figures!.here.levels[probe]).toBe(outcome!.figures[gain])
    expect(detail!.figures!.values[probe]!.length).toBeGreaterThan(0)
  }
})

test('a harm says whose figures it gives, and its remedy removes it', async () => {
  const lab = labs.find(({ id }) => id === 'health-checks')!
  const scenario = { ...presetScenario(lab, 'play'), acts: [{ at: 5000, do: 'dbDown' }] }
  const period = { from: 4000, to: 60_000, isOver: false }
  const { text, title } = await compare(lab, { ...period, scenario })
  expect(title).toBe('Without health checks from 00:05.0')
  expect(text).toMatch(/Readiness scope “Process”.* With health checks, \d+ requests .* instead of/)
  const params = { ...scenario.params, readyReads: 'own' }
  expect((await compare(lab, { ...period, scenario: { ...scenario, params } })).kind).not.toBe('harm')
})

test.each([
  [6000, true],
  [1500, false],
])('with a TTL of %d ms, the story says that a pause of 3.5 s ended in time: %s', async (ttl, isTold) => {
  const lab = labs.find(({ id }) => id === 'distributed-lock')!
  const play = presetScenario(lab, 'play')
  const scenario = { ...play, params: { ...play.params, ttl }, acts: [{ at: 5000, do: 'pause' }] }
  const { beats } = askBeats(await playForBeats(lab, scenario, 15_000))
  expect(beats.some(({ text }) => text.includes('before the TTL'))).toBe(isTold)
})

test('a sentence with four numbers gives way to the brief one', async () => {
  const limiter = labs.find(({ id }) => id === 'rate-limiting')!
  const scenario = { ...presetScenario(limiter, 'play'), acts: [{ at: 3000, do: 'burst' }] }
  const beat = await compare(limiter, { scenario, from: 2000, to: 9000, isOver: true })
  expect(beat.text).toMatch(/peak load was \d+ calls instead of \d+\. In return, \d+ calls were rejected\.$/)
})

test.each(labs)('$id: each gain fits in a beat with each price', (lab) => {
  const { without } = lab.play!
  const figures = figuresOf(without)
  const amountOf = (key: string, isBetter: boolean) =>
    isBetter === Boolean(figures[key]!.isBenefit) ? 250_000 : 95_000
  const pairs = Object.keys(without.gains).flatMap((gain) =>
    Object.keys(without.prices).map((price) => ({ gain, price })),
  )
  const texts = [{}, ...listAlgorithms(lab)].flatMap((set) =>
    pairs.map(({ gain, price }) => {
      const params = playParams(lab, set) as never
      const outcome = (hasIt: boolean) => ({
        name: without.name(params),
        terms: without.terms?.(params) ?? {},
        hint: '',
        isOff: false,
        figures: { [gain]: amountOf(gain, hasIt), [price]: amountOf(price, !hasIt) },
      })
      return summarizeWithout(lab, outcome(true), outcome(false), 'So far,', true).text
    }),
  )
  expect(texts.filter((text) => !fitsBeat(text) || !text.includes('In return'))).toEqual([])
})

test.each([
  ['play', /with the failure detector, 0 crashes went undetected instead of 1/],
  ['detecting', /0 failures went undetected instead of 1/],
])('a crash and a restart in gossip’s %s do not make failure detection look useless', async (preset, told) => {
  const lab = labs.find(({ id }) => id === 'gossip')!
  const acts = [
    { at: 3000, do: 'crash' },
    { at: 13_000, do: 'restart' },
  ]
  const scenario = { ...presetScenario(lab, preset), acts }
  expect((await compare(lab, { scenario, from: 2000, to: 15_000, isOver: true })).text).toMatch(told)
})
