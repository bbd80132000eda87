import { describe, expect, test } from 'vitest'
import type { Challenge } from '../../../src/contract/challenge.ts'
import { markerLabel } from '../../../src/contract/display/text.ts'
import { pushOrPull } from '../../../src/labs/push-or-pull/lab.ts'
import { ACK, type FleetWorld, PULL, PUSH, WATCH } from '../../../src/labs/push-or-pull/model/world.ts'
import type { FleetParams } from '../../../src/labs/push-or-pull/params.ts'
import { presetScenario } from '../../../src/scenario/scenario.ts'
import { startRun } from '../../contract/running.ts'
import { runChallenge } from '../../course/check/runs.ts'
import { runnerOf } from '../runner.ts'
import { withTools } from '../with-tools.ts'

const lab = await withTools(pushOrPull)

const seeds = [1, 2, 3, 4, 5]

/** The number of agents out of sync under a strategy at the end of a preset, per seed. */
function wrong(key: string, way: number, until = 60_000): readonly number[] {
  return seeds.map((seed) => {
    const run = startRun(lab, { ...presetScenario(lab, key), seed })
    run.advance({ time: until, event: Infinity })
    return (run.world as FleetWorld).fleets[way]!.outOfSync
  })
}

const min = (counts: readonly number[]): number => Math.min(...counts)
const max = (counts: readonly number[]): number => Math.max(...counts)

test('after a minute, push has drifted while pull and watch stay in sync', () => {
  expect(min(wrong('release', PUSH))).toBeGreaterThan(15)
  expect(min(wrong('release', ACK))).toBeGreaterThan(15)
  expect(max(wrong('release', PULL))).toBeLessThan(6)
  expect(max(wrong('release', WATCH))).toBeLessThan(6)
})

test('retrying a delta command causes drift', () => {
  expect(min(wrong('add-one', ACK))).toBeGreaterThan(8)
  expect(max(wrong('add-one', WATCH))).toBe(0)
})

test('a controller crash loses pending retries', () => {
  expect(min(wrong('forgetful', ACK))).toBeGreaterThan(0)
  expect(max(wrong('forgetful', PULL))).toBe(0)
  expect(max(wrong('forgetful', WATCH))).toBe(0)
})

test('only pull and watch pick up a change made while the controller is down', () => {
  expect(wrong('asleep', PUSH, 25_000)).toEqual(seeds.map(() => 100))
  expect(wrong('asleep', ACK, 25_000)).toEqual(seeds.map(() => 100))
  expect(max([...wrong('asleep', PULL, 25_000), ...wrong('asleep', WATCH, 25_000)])).toBe(0)
})

test('every strategy except plain push catches up after a partition', () => {
  expect(min(wrong('cut-off', PUSH))).toBeGreaterThanOrEqual(50)
  for (const way of [ACK, PULL, WATCH]) expect(max(wrong('cut-off', way))).toBe(0)
})

describe('challenges reject plausible but wrong settings', () => {
  const passes = (key: string, set: Partial<FleetParams>): number => {
    const challenge = (lab.challenges as readonly Challenge<never>[]).find((one) => one.key === key)
    if (!challenge) throw new Error(`no challenge ${key}`)
    return challenge.seeds.filter((seed) => runChallenge(lab, challenge, set as never, seed).passed).length
  }

  test.each([
    ['words', { way: 'ack' }],
    ['words', { way: 'pull', pullEvery: 25_000 }],
    ['words', { way: 'watch', resyncEvery: 0 }],
    ['outage', { spread: 5000 }],
    ['outage', { spread: 15_000 }],
  ] as const)('%s with %o', (key, set) => {
    expect(passes(key, set)).toBe(0)
  })
})

test('pull reaches half of the agents in about half a period, and repairs the drift that push leaves', () => {
  const run = startRun(lab, presetScenario(lab, 'release'))
  run.advance({ time: 60_000, event: Infinity })
  const { fleets } = run.world as FleetWorld
  const push = fleets[PUSH]!
  const pull = fleets[PULL]!
  expect(pull.convergenceP50).toBeGreaterThan(2000)
  expect(pull.convergenceP50).toBeLessThan(3500)
  expect(pull.convergenceP95).toBeGreaterThan(4500)
  expect(pull.repaired).toBeGreaterThan(15)
  expect(push.drifted.filter(Boolean).length).toBeGreaterThan(15)
})

test('message loss delays watch events, but breaks no stream', () => {
  const { play, taken } = runnerOf(lab, lab.model)
  const run = play(60_000, { loss: 0.3, lifetime: 0 }, [{ at: 100, do: 'more' }])
  expect(taken(run, 'watch.lost')).toBeGreaterThan(15)
  expect(taken(run, 'watch.repairs')).toBe(taken(run, 'watch.lost'))
  expect([taken(run, 'watch.breaks'), (run.world as FleetWorld).fleets[WATCH]!.outOfSync]).toEqual([0, 0])
})

test('choosing among strategies that run side by side is marked as a change of view', () => {
  expect(markerLabel(lab, { at: 0, set: { way: 'pull' } }, {})).toBe('showing pull')
})
