import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseCondition, serializeCondition } from '../../src/contract/condition.ts'
import type { Condition } from '../../src/contract/preset.ts'
import { readProbe, startRun } from '../../src/experiment/condition.ts'
import { watchGoals } from '../../src/experiment/measure-goals.ts'
import { runToCondition } from '../../src/experiment/run-to-condition.ts'
import { circuitBreaker as lab } from '../../src/labs/circuit-breaker/lab.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import { encodeLink, readLink } from '../../src/scenario/sharing/codec.ts'
import { Session } from '../../src/worker/session.ts'
import { sampleSize } from '../sample.ts'

const scenario = presetScenario(lab)
const END = 60_000

function opened(condition: Condition) {
  const session = new Session([lab], () => 0)
  session.handle({ id: 0, kind: 'open', scenario, breakpoints: [serializeCondition(condition)] })
  const go = (time: number, jump: boolean) =>
    session.handle({ id: 0, kind: 'go', to: { time, event: Infinity }, budget: 1, jump })
  return { play: (time = END) => go(time, false), seek: (time: number) => go(time, true) }
}

const conditions = fc.oneof(
  fc.record({ at: fc.integer({ min: 1, max: END }) }),
  fc.record({ part: fc.constantFrom('machine.opens', 'machine.reopens'), times: fc.integer({ min: 1, max: 4 }) }),
  fc.record({
    probe: fc.constantFrom('working', 'failures', 'failed'),
    atLeast: fc.integer({ min: 1, max: 4 }),
    for: fc.integer({ min: 1, max: 3000 }),
  }),
)

test('a condition round-trips through text and a link', async () => {
  const extreme = fc.constant({ probe: 'p99', atLeast: -1e-7, atMost: 1e21 })
  await fc.assert(
    fc.property(fc.oneof(conditions, extreme), (condition) => {
      const breakpoints = [serializeCondition(condition)]
      expect(parseCondition(lab, serializeCondition(condition))).toEqual(condition)
      expect(readLink(encodeLink({ scenario, breakpoints }), [lab])).toMatchObject({
        shared: { breakpoints },
        errors: [],
      })
    }),
  )
})

test.each([
  'p99',
  'p99:for:5',
  'p99:atLeast:5:atMost:4',
  'p99:atMost:1e999',
  'toString:atMost:1',
  'machine.opens:0',
  'at:-1',
])('%s is not a valid condition', (text) => expect(parseCondition(lab, text)).toBeUndefined())

test('a condition triggers at the same position after a rewind and as a pause point', async () => {
  await fc.assert(
    fc.property(conditions, fc.integer({ min: 1, max: 4000 }), (condition, back) => {
      const { stop, position } = opened(condition).play(END + 1)
      const pausePoint = runToCondition(lab, scenario, condition, END)
      expect(stop !== undefined).toBe(pausePoint !== undefined)
      if (!pausePoint) return
      if ('part' in condition) expect(position.event).toBe(pausePoint.number - 1)
      else expect(position).toEqual(pausePoint.position)
      const { play, seek } = opened(condition)
      seek(END)
      seek(Math.max(0, position.time - back))
      expect(play(END + 1)).toMatchObject({ stop, position })
      expect(play(END + 1).position.time).toBeGreaterThan(position.time)
    }),
    { numRuns: sampleSize(15, 40) },
  )
})

test('a required duration delays the pause by that duration', () => {
  const goal = { probe: 'failed', atLeast: 3 }
  expect(opened({ ...goal, for: 2000 }).play().position.time).toBe(opened(goal).play().position.time + 2000)
})

test('a condition on a probe without samples pauses the run, and not again after a seek to where it holds', () => {
  const { play, seek } = opened({ probe: 'timedOut', atLeast: 2 })
  const { position, stop } = play()
  expect(stop?.by).toBe('breakpoint')
  seek(position.time + 550)
  expect(play().stop).toBeUndefined()
})

test('replay does not skip a breakpoint by jumping to a checkpoint', () => {
  const { play, seek } = opened({ part: 'machine.opens', times: 1 })
  seek(600_000)
  seek(0)
  expect(play(600_000).stop?.by).toBe('breakpoint')
})

test('a goal that holds at the end fails when it has not held long enough, and shows the value that broke it', () => {
  const run = startRun(lab, scenario)
  const goal = { probe: 'opens', atLeast: 1 }
  const measured = watchGoals(lab, run, [
    { ...goal, for: 1000 },
    { ...goal, for: 9000 },
  ])
  run.advance({ time: 10_000, event: Infinity })
  expect(measured()).toEqual([
    { probe: 'opens', value: readProbe(lab, run, 'opens'), passed: true },
    { probe: 'opens', value: 0, passed: false },
  ])
})
