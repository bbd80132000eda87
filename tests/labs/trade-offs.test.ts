import { describe, expect, test } from 'vitest'
import { sum } from '../../src/base/math.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import type { ParamValues } from '../../src/contract/param.ts'
import { readOutcome } from '../../src/contract/without.ts'
import { loadLabs } from '../../src/labs/catalog.ts'
import { type Scenario, withSettings } from '../../src/scenario/scenario.ts'
import { listShown, listSliders } from '../contract/play.ts'
import { changeOf, drag, playParams, playPreset, playScenario, press } from '../contract/play-session.ts'
import { startRun } from '../contract/running.ts'
import { sampleOf } from '../sample.ts'
import { tune } from './tune.ts'

const labs = await loadLabs()
const labNamed = (name: string) => labs.find(({ id }) => id === name)!
const exercises = labs.slice(0, 7)

/** Presses the fault button, changes a setting while the fault is still on, and replays. */
const tuneAfterFault = (lab: AnyLab, set: ParamValues) =>
  tune(lab, playScenario(lab, {}, [3, press(lab, playPreset(lab).fault![0])], [8, { name: 'change', set }]))

function figuresAt(lab: AnyLab, scenario: Scenario, time: number) {
  const run = startRun(lab, scenario)
  run.advance({ time, event: Infinity })
  return readOutcome(lab.play!.without, run as never).figures
}

/** The slider ends at which none of Play's faults does clearly worse than with the opening value. */
const ENDS_WITHOUT_CATCH: readonly string[] = [
  'circuit-breaker probesToClose=1',
  'backpressure low=0',
  'deployment-controller pause=0',
  'traffic-shaper shaperBurst=1600',
  'hierarchical-control lease=15',
]

const slidersOf = (lab: AnyLab) => listSliders(lab, playParams(lab)).map((setting) => [lab.id, setting, lab] as const)

test.each([...exercises.flatMap(slidersOf), ...sampleOf(labs.slice(exercises.length).flatMap(slidersOf), 4)])(
  '%s: neither end of %s wins by doing nothing',
  async (id, setting, lab) => {
    for (const { name, set } of [0, 1].map((end) => drag(lab, setting, end))) {
      if (set![setting] === playParams(lab)[setting]) continue
      const { price, tried } = await tuneAfterFault(lab, set!).findVerdict()
      expect(tried.length).toBeGreaterThan(0)
      expect(price === undefined, name).toBe(ENDS_WITHOUT_CATCH.includes(`${id} ${name}`))
    }
  },
)

describe.each(exercises.map((lab) => [lab.id, lab] as const))('the charts of %s', (_, lab) => {
  const params = playParams(lab)
  const sliders = listSliders(lab, params)

  test.each(sliders)('show a price at both ends of %s', async (setting) => {
    const [low, high] = await tuneAfterFault(lab, drag(lab, setting, 1).set!).drawCharts()
    const lowest = ({ points }) => Math.min(...points.map(({ mean }) => mean).filter(Number.isFinite))
    const isOff = ({ value }) => lab.params[setting].valueNames?.[value] !== undefined
    expect(low!.points.find((point) => !isOff(point))?.mean).toBeGreaterThan(lowest(low!))
    expect(high!.points.at(-1)?.mean).toBeGreaterThan(lowest(high!))
  })

  const choices = listShown(lab, params).flatMap((setting) => {
    const options = Object.keys(lab.params[setting].options ?? {})
    const off = options.find((option) => option === 'none' || option === 'ignore')
    return off ? { setting, off, other: options.findLast((option) => option !== params[setting])! } : []
  })
  test.each(choices)(
    'show the price of turning $setting off, also while another option is tried',
    async ({ setting, off, other }) => {
      const charts = await tuneAfterFault(lab, changeOf(lab, setting, other, params)).drawCharts()
      expect(
        charts.some(({ points, before }) => points.some(({ value, mean }) => value === off && mean > before)),
      ).toBe(true)
    },
  )
})

test.each([
  ['circuit-breaker', '5000:kill;10000:openWait=600000', 'succeeded'],
  ['circuit-breaker', '0:openWait=60000;5000:kill;10000:openWait=600000', 'succeeded'],
  ['distributed-lock', '3000:pauseRate=0.3;8000:ttl=600000', 'crashWait'],
  ['distributed-lock', '3000:pauseRate=0.3;8000:ttl=100', 'writes'],
  ['distributed-lock', '3000:pause;8000:fencing=none', 'stale'],
  ['backpressure', '3000:slowdown=4;8000:capacity=2000', 'meanLatency'],
  ['cascading-timeouts', '7000:arrivalRate=15;22000:callTimeout=3600000', 'wasted'],
  ['gossip', '3000:loss=0.8;18000:k=1', 'missed'],
  ['health-checks', '6000:hang;9000:liveReads=none', 'hung'],
])('%s, %s: the catch is %s, and Show me opens one of the runs whose mean it gives', async (id, acts, key) => {
  const lab = labNamed(id)
  const { findVerdict, tuning } = tune(lab, acts)
  const { example, price } = await findVerdict()
  const { after, until } = example!
  const runs = price!.runs.map((run) => ({ ...price!.incident.runs[run]!, params: after.params }))
  const read = (run: Scenario) =>
    [run, withSettings(run, tuning.before)].map((each) => figuresAt(lab, each, until)[key]!)
  const pairs = runs.map(read).filter((pair) => pair.every(Number.isFinite))
  const [own, other] = [0, 1].map((side) => sum(pairs.map((pair) => pair[side]!)) / pairs.length)
  expect(price).toMatchObject({ key, own, other })
  expect(runs).toContainEqual(after)
  const [shown, shownBefore] = read(after)
  expect(Math.sign(shown! - shownBefore!)).toBe(Math.sign(own! - other!))
})

test.each([
  ['traffic-shaper', '1500:mislabel;4000:shapedTo=0.7', 'uploads', 'degraded'],
  ['split-brain', '3000:part;8000:electionTimeout=9540', 'leaderless', 'succeeded'],
  ['deployment-controller', '30000:newErrors=0.2;80000:failureLimit=14', 'rolledBack', 'hurt'],
])('%s, %s: too low a value costs %s, and too high a value %s', async (id, acts, ...keys) => {
  const charts = await tune(labNamed(id), acts).drawCharts()
  expect(charts.map(({ price }) => price?.key)).toEqual(keys)
})

test.each([
  ['circuit-breaker', '5000:kill;10000:openWait=80300'],
  ['distributed-lock', '3000:pause;8000:ttl=46590'],
])('%s, %s: the chart agrees with the catch, and does not level off where the runs end', async (id, acts) => {
  const { findVerdict, drawCharts } = tune(labNamed(id), acts)
  const { after, before, keepsRising, points } = (await drawCharts())[1]!
  expect(after - before).toBeCloseTo((await findVerdict()).price!.gap)
  expect(keepsRising).toBe(true)
  expect(points.at(-1)!.mean).toBeGreaterThan(points.at(-2)!.mean)
})

test('no mitigation does not win because the user tried a worse one', async () => {
  const charts = await tuneAfterFault(labNamed('oscillation'), { cure: 'averages' }).drawCharts()
  expect(charts.some(({ points, before }) => points.some(({ mean }) => mean < before / 2))).toBe(true)
})

test('a choice leads with the user’s incident, and a catch at another load states that load', async () => {
  const { findVerdict, drawCharts } = tune(
    labNamed('feedback-loops'),
    '5000:arrivalRate=200;10000:pause;20000:late=limit',
  )
  expect((await findVerdict()).price!.incident.load).toEqual(['arrivalRate', 85])
  const [first] = await drawCharts()
  expect(first!.price!.incident.fault).toBeUndefined()
  expect(first!.after).toBeLessThan(first!.before)
})

test('a window is not judged by the calls per window', async () => {
  const { price } = await tune(labNamed('rate-limiting'), '3000:burst;8000:window=20000').findVerdict()
  expect(price?.key).not.toBe('peak')
})

test('the catch of a timer lasts until that timer has expired', async () => {
  const { price } = await tune(labNamed('distributed-lock'), '3000:pause;8000:ttl=600000').findVerdict()
  expect(price!.own).toBeGreaterThan(590_000)
})

test.each(['k=1', 'roundPeriod=60000'])('gossip with %s misses more nodes, and they wait longer', (change) => {
  const lab = labNamed('gossip')
  const { after, before } = tune(lab, `3000:loss=0.8;18000:${change}`)
  for (const key of ['missed', 'wait'])
    expect(figuresAt(lab, after, 18_000)[key]).toBeGreaterThan(figuresAt(lab, before, 18_000)[key]!)
})

test('a write that conflicts with another does not count as kept before the partition heals', () => {
  const lab = labNamed('split-brain')
  const { after } = tune(lab, '3100:part;4000:votesNeeded=1;4000:copiesNeeded=1')
  const { conflicts, lost, succeeded: notKept } = figuresAt(lab, after, 20_000)
  expect([lost, conflicts! > 10]).toEqual([0, true])
  expect(notKept).toBeGreaterThanOrEqual(conflicts!)
})
