import { expect, test } from 'vitest'
import { circuitBreaker as lab } from '../../src/labs/circuit-breaker/lab.ts'
import { parseActs, serializeActs } from '../../src/scenario/act-text.ts'
import { presetScenario, type Scenario } from '../../src/scenario/scenario.ts'
import { listSchedule } from '../../src/scenario/schedule.ts'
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
