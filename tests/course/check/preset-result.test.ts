import { expect, test } from 'vitest'
import { runPreset } from '../../../src/course/check/preset-result.ts'
import { circuitBreaker } from '../../../src/labs/circuit-breaker/lab.ts'
import { presetScenario } from '../../../src/scenario/scenario.ts'
import { startRun } from '../../contract/running.ts'

test('a preset stops right after the event that meets its pause condition', () => {
  const { position: pausePoint } = runPreset(circuitBreaker, 'outage') ?? {}
  const run = startRun(circuitBreaker, presetScenario(circuitBreaker, 'outage'))
  const closed = () => run.tally.counts[circuitBreaker.partRegistry.names.indexOf('machine.closes')]
  run.advance({ time: Infinity, event: (pausePoint?.event ?? 0) - 1 })
  expect(closed()).toBe(0)
  run.advance({ time: Infinity, event: pausePoint?.event ?? 0 })
  expect(closed()).toBe(1)
  expect(run.position).toEqual(pausePoint)
})

test('the baseline has the same traffic without the mechanism', () => {
  const { here, against } = runPreset(circuitBreaker, 'outage') ?? {}
  expect(against?.['calls']).toBe(here?.['calls'])
  expect(against?.['opens']).toBe(0)
  expect(against?.['failed']).toBeGreaterThan(10 * (here?.['failed'] ?? 0))
})

test('a preset without a pause point has no result', () => {
  expect(runPreset(circuitBreaker, 'reference')).toBeUndefined()
})
