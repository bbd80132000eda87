import { expect, test } from 'vitest'
import { circuitBreaker as lab } from '../../src/labs/circuit-breaker/lab.ts'
import { parseActs, serializeActs } from '../../src/scenario/act-text.ts'
import { presetScenario, type Scenario } from '../../src/scenario/scenario.ts'
import { listSchedule, withChangedLine, withoutLine } from '../../src/scenario/schedule.ts'
import { drawSequence } from '../gestures.ts'
import { SEED } from '../sample.ts'

const play = (acts: string) => ({ ...presetScenario(lab, 'play'), acts: parseActs(acts) }) as Scenario
const DRAG = '5000:connectionErrors=0.6;5700:connectionErrors=1;6400:connectionErrors=0.9;7100:connectionErrors=0'

test('a drag out and back is two lines', () => {
  const shown = listSchedule(lab, play(DRAG)).map(({ act }) => act)
  expect(serializeActs(shown)).toBe('5000:connectionErrors=1;6400:connectionErrors=0')
})

test('every act of a hand is in exactly one line', () => {
  for (let seed = SEED; seed < SEED + 300; seed += 1) {
    const { scenario } = drawSequence(lab, seed, seed % 2 === 0)
    const listed = listSchedule(lab, scenario).flatMap(({ acts }) => acts)
    expect(
      listed.sort((a, b) => a - b),
      serializeActs(scenario.acts),
    ).toEqual([...scenario.acts.keys()])
  }
})

test.each([
  [DRAG, 0, ''],
  [DRAG, 1, '5000:connectionErrors=0.6;5700:connectionErrors=1'],
  ['1000:connectionErrors=1;2000:kill;3000:heal', 1, '1000:connectionErrors=1;3000:heal'],
  ['1000:arrivalRate=90;6000:arrivalRate=1', 1, '1000:arrivalRate=90;6000:arrivalRate=4'],
])('%s without line %i is “%s”', (acts, line, left) => {
  expect(serializeActs(withoutLine(lab, play(acts), listSchedule(lab, play(acts))[line]!))).toBe(left)
})

test('a moved drag keeps its shape, and a changed one becomes one act', () => {
  const line = listSchedule(lab, play(DRAG))[0]!
  const change = (edit: object) => withChangedLine(play(DRAG), line, { ...line.act, ...edit })
  expect(change({ at: 6000 }).map(({ at }) => at)).toEqual([6000, 6700, 7400, 8100])
  expect(serializeActs(change({ set: { connectionErrors: 0.5 } }))).toBe(
    '5000:connectionErrors=0.5;7100:connectionErrors=0',
  )
})
