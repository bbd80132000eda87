// The rules that all experiments share, on short experiments with the circuit breaker.
import { expect, test } from 'vitest'
import type { Experiment, ExperimentStep, Observation } from '../../src/contract/experiment.ts'
import { circuitBreaker as lab } from '../../src/labs/circuit-breaker/lab.ts'
import { parseActs, serializeActs } from '../../src/scenario/act-text.ts'
import { presetScenario, type Scenario } from '../../src/scenario/scenario.ts'
import { startReplay } from '../../src/worker/experiment-log.ts'
import { readProgress } from '../../src/worker/experiment-progress.ts'
import { findStrays } from '../../src/worker/experiment-strays.ts'

const opening = presetScenario(lab, 'play')
const oneSecond = { watch: 'the calls', until: ({ lasted }: Observation) => lasted >= 1000 }
const raise: ExperimentStep = { ...oneSecond, set: 'arrivalRate', to: 10, within: [8, 20] }
const kill: ExperimentStep = { ...oneSecond, press: 'kill' }
const heal: ExperimentStep = { ...oneSecond, press: 'heal', ends: 1 }

function play(acts: string, own: Partial<Experiment> = {}, time = 30_000, set = {}) {
  const experiment = { steps: [raise, kill, heal], conclude: () => 'Lesson', report: () => 'calls failed', ...own }
  const scenario = { ...opening, params: { ...opening.params, ...set }, acts: parseActs(acts) } as Scenario
  const [run, log] = startReplay({ experiment, lab }, scenario)
  run.advance({ time, event: Infinity })
  return {
    controls: log.controls,
    progress: readProgress(log, scenario),
    strays: () => findStrays(log, scenario, log.status.seen),
  }
}

test.each([
  ['a change after the last step', false, '8000:kill;10000:heal;12000:workers=9'],
  ['an early press that is taken back', true, '1200:kill;1400:heal;8000:kill;10000:heal'],
  ['a correction before the next step', false, '5000:arrivalRate=12;8000:kill;10000:heal'],
  ['a correction during the next step', true, '8000:kill;8500:arrivalRate=12;10000:heal'],
  ['a correction that leaves the bounds', true, '4500:arrivalRate=6;5000:arrivalRate=10;8000:kill;10000:heal'],
])('%s is a stray: %s', (_, expected, acts) => {
  expect(play(`1000:arrivalRate=10;${acts}`).strays().hasStrays).toBe(expected)
})

test('a button that changes the step’s setting is no stray', () => {
  expect(play('1000:kill', { steps: [{ ...oneSecond, set: 'backend', to: 'down' }] }).strays().hasStrays).toBe(false)
})

test.each([
  [4, false],
  [4.2, true],
])('an old drag that came back to %d is a stray: %s', (rate, expected) => {
  const { strays } = play(`1000:arrivalRate=100;1100:arrivalRate=${rate};20000:kill`, { steps: [kill] })
  expect(strays().hasStrays).toBe(expected)
})

test('the control run keeps a press that ended both a stray fault and the step’s', () => {
  const { control } = play('1000:arrivalRate=10;8000:kill;9500:connectionErrors=1;10000:heal').strays()
  expect(serializeActs(control.acts)).toBe('1000:arrivalRate=10;8000:kill;10000:heal')
})

const opens: ExperimentStep = { ...kill, until: ({ growth }) => growth('machine.opens') > 0 }

test.each<[string, Partial<Experiment>, RegExp]>([
  ['keeps a lesson that does not depend on it', {}, /^Lesson$/],
  ['compares the range', { rangeOf: 'without.succeeded' }, /departed/],
  ['compares a quoted duration', { conclude: ({ end, start }) => `${end - start} ms` }, /departed/],
  [
    'needs a lesson from the control run',
    { conclude: ({ params }) => params['arrivalRate'] === 40 && 'Lesson' },
    /departed/,
  ],
  ['leaves out advice that does not fit', { conclude: () => false, report: () => 'x'.repeat(84) }, /x\.$/],
])('after a stray, the conclusion %s', (_, own, expected) => {
  expect(play('500:arrivalRate=40;3000:kill', { steps: [opens], ...own }, 8000).progress.conclusion).toMatch(expected)
})

test('a run with neither strays nor a lesson reports the longest period that it counts', () => {
  const report = (...seen: Observation[]) => seen.map(({ growth }) => growth('machine.opens')).join()
  const { progress } = play('1000:arrivalRate=10;8000:kill;10000:heal', { conclude: () => false, report })
  expect(progress.conclusion).toMatch(/^In this experiment, from 00:01\.0 to 00:11/)
})

const outAndBack = (name: string, value: number): string => `1000:${name}=${value};2000:${name}=${opening.params[name]}`

test.each([
  ['openWait', 30_000, 'openWait'],
  ['openWait', 500, undefined],
  ['serviceTime', 5000, undefined],
  ['probesToClose', 9, undefined],
])('after %s was %d, the timer that may still run is %s', (name, value, expected) => {
  expect(play(outAndBack(name, value), {}, 2001).controls.findOldTimer(2001)).toBe(expected)
})

test.each([
  [outAndBack('connectionErrors', 1), 0, 'connectionErrors'],
  [outAndBack('connectionErrors', 1), 2500, undefined],
  [outAndBack('probesToClose', 9), 0, undefined],
  ['1000:kill;2000:heal', 0, undefined],
])('after %s, the other fault that has ended since %d is %s', (acts, since, expected) => {
  expect(play(acts, {}, 3000).controls.findEndedFault(since)).toBe(expected)
})

test('the hint blames no old timer before the step is late', () => {
  const { progress } = play(`${outAndBack('openWait', 30_000)};3000:kill`, { steps: [kill] }, 3500)
  expect(progress).toEqual({ done: 0, isOverdue: false })
})

test('a press that has been taken back is not pending', () => {
  const steps = [{ ...kill, pending: 'machine.opens', until: () => false }]
  expect(play('1000:kill;4000:heal', { steps }, 5000).progress.gesture).toEqual({ press: 'kill' })
})

test.each([
  ['openWait', 'probesToClose', 8],
  ['probesToClose', 'openWait', 9],
])('if %s would stall an earlier step and %s stalls this one, the hint names the latter', (earlier, present, value) => {
  const stalledBy = (name: string) => ({ until: ({ params }: Observation) => params[name] !== value })
  const steps = [
    { ...raise, ...stalledBy(earlier) },
    { ...kill, ...stalledBy(present) },
  ]
  const { progress } = play(`1000:arrivalRate=10;2000:${earlier}=${value};3000:${present}=${value};4000:kill`, {
    steps,
  })
  expect(progress).toMatchObject({ gesture: { set: present }, isBlocked: true })
})

test.each([
  ['a moderate load from before the first step is accepted', '500:arrivalRate=6;3000:kill', /^In this experiment/],
  ['a much higher load is named', '500:arrivalRate=9;3000:kill', /^Using ..Arrival rate/],
  ['a much lower load is named', '500:arrivalRate=1;3000:kill', /^Using ..Arrival rate/],
  ['a load from during a step is named', '3000:kill;3500:arrivalRate=6', /^Using ..Arrival rate/],
  ['neither of two strays is named', '500:arrivalRate=9;900:burst;3000:kill', /^This run/],
  ['a stray beside a moderate load is not named', '500:arrivalRate=6;900:burst;3000:kill', /^This run/],
  ['a step’s own button is not named', '500:kill;700:heal;3000:kill', /^This run/],
])('%s', (_, acts, expected) => {
  expect(play(acts, { steps: [kill], conclude: () => false }, 5000).progress.conclusion).toMatch(expected)
})

test('a moderate load is a stray if a step sets the load', () => {
  expect(play('500:arrivalRate=6;900:arrivalRate=4;5000:arrivalRate=10', { steps: [raise] }).strays().hasStrays).toBe(
    true,
  )
})

test.each([
  ['Opened', /0 \(as of 00:02\.\d\)\.$/],
  ['x'.repeat(130), /x 0\.$/],
])('a lesson with a total is dated if there is room (%#)', (words, expected) => {
  const conclude = (_: Observation, { growth }: Observation) => `${words} ${growth('machine.opens')}.`
  expect(play('1000:arrivalRate=10', { steps: [raise], conclude }, 3000).progress.conclusion).toMatch(expected)
})

test.each([
  ['rests short of its value', '1000:kill;3000:arrivalRate=6', true],
  ['is still moving', '1000:kill;6000:arrivalRate=6', undefined],
  ['was moved before its step', '500:arrivalRate=6;1000:kill', undefined],
  ['was taken back', '1000:kill;3000:arrivalRate=10;3500:arrivalRate=4', undefined],
])('the hint tells whether a slider fell short if it %s', (_, acts, expected) => {
  expect(play(acts, { steps: [kill, raise] }, 7000).progress.isShort).toBe(expected)
})

test.each([
  [6, false],
  [9, true],
])('a starting load of %d is a stray: %s', (arrivalRate, expected) => {
  expect(play('1000:kill', { steps: [kill] }, 3000, { arrivalRate }).strays().hasStrays).toBe(expected)
})
