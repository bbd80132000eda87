import { describe, expect, test } from 'vitest'
import type { Challenge } from '../../../src/contract/challenge.ts'
import type { XYPlot } from '../../../src/contract/chart.ts'
import { withoutConsensus } from '../../../src/labs/without-consensus/lab.ts'
import {
  evaluateStrategy,
  type ReplicationStrategy,
  type ShopWorld,
} from '../../../src/labs/without-consensus/model/world.ts'
import type { ShopParams } from '../../../src/labs/without-consensus/params.ts'
import { presetScenario } from '../../../src/scenario/scenario.ts'
import { startRun } from '../../contract/running.ts'
import { runChallenge } from '../../course/check/runs.ts'
import { withTools } from '../with-tools.ts'

const lab = await withTools(withoutConsensus)

const seeds = [1, 2, 3, 4, 5]

/** A strategy's results at the end of a preset, per seed. */
function resultsOf(key: string, way: ReplicationStrategy, until: number) {
  return seeds.map((seed) => {
    const run = startRun(lab, { ...presetScenario(lab, key), seed })
    run.advance({ time: until, event: Infinity })
    return evaluateStrategy(run.world as ShopWorld, way, run.params as unknown as ShopParams)
  })
}

const all = (value: number) => seeds.map(() => value)

describe('during a partition', () => {
  test('CRDT merge oversells a limited stock', () => {
    for (const { incorrect } of resultsOf('tickets', 'merge', 20_000)) expect(incorrect).toBeGreaterThan(25)
  })

  test.each(['rights', 'majority'] as const)('%s never oversells but rejects buyers while tickets remain', (way) => {
    const found = resultsOf('tickets', way, 20_000)
    expect(found.map(({ incorrect }) => incorrect)).toEqual(all(0))
    expect(found.map(({ correct }) => correct)).toEqual(all(60))
    for (const { rejected } of found) expect(rejected).toBeGreaterThan(0)
  })

  test('the CRDT loses no likes, while last-writer-wins loses most', () => {
    expect(resultsOf('likes', 'merge', 25_000).map(({ incorrect }) => incorrect)).toEqual(all(0))
    for (const { incorrect, correct } of resultsOf('likes', 'overwrite', 25_000))
      expect(incorrect).toBeGreaterThan(2 * correct)
  })

  test('set union resurrects removed items', () => {
    for (const { incorrect } of resultsOf('basket', 'union', 20_000)) expect(incorrect).toBeGreaterThan(0)
  })

  test('a strict quorum stays consistent, while a sloppy quorum stays available', () => {
    const homes = resultsOf('stand-ins', 'homes', 60_000)
    expect(homes.map(({ incorrect }) => incorrect)).toEqual(all(0))
    for (const { rejected } of homes) expect(rejected).toBeGreaterThan(40)
    const others = resultsOf('stand-ins', 'standIns', 60_000)
    expect(others.map(({ rejected }) => rejected)).toEqual(all(0))
    for (const { incorrect } of others) expect(incorrect).toBeGreaterThan(40)
  })
})

describe('challenges reject plausible but wrong settings', () => {
  const passes = (key: string, set: Partial<ShopParams>): number => {
    const challenge = (lab.challenges as readonly Challenge<never>[]).find((one) => one.key === key)
    if (!challenge) throw new Error(`no challenge ${key}`)
    return challenge.seeds.filter((seed) => runChallenge(lab, challenge, set as never, seed).passed).length
  }

  test.each([
    ['share', { gossipEvery: 100 }],
    ['share', { asksBelow: 3 }],
    ['share', { asksBelow: 20 }],
    ['answers', { readAnswers: 3, writeAnswers: 1 }],
    ['answers', { readAnswers: 1, writeAnswers: 3 }],
    ['answers', { readAnswers: 2, writeAnswers: 1 }],
  ] as const)('%s with %o', (key, set) => {
    expect(passes(key, set)).toBeLessThan(2)
  })
})

test('staleness declines after a write, within 5 points of the prediction', () => {
  const scenario = presetScenario(lab, 'price')
  const run = startRun(lab, { ...scenario, params: { ...scenario.params, rate: 20 }, acts: [] })
  run.advance({ time: 600_000, event: Infinity })
  const { read } = lab.views!.find(({ key }) => key === 'staleness')!
  const [measured, law] = (read(run.world as ShopWorld, run.params as unknown as ShopParams, run.now) as XYPlot).curves
  expect(measured?.points).toEqual(law?.points.map(([age, share]) => [age, expect.closeTo(share, -1)]))
})
