import { expect, test } from 'vitest'
import { findLatestStep } from '../../../../../src/app/features/play/code/latest-step.ts'
import type { AnyLab } from '../../../../../src/contract/lab.ts'
import type { Solution } from '../../../../../src/contract/solution.ts'
import { circuitBreaker } from '../../../../../src/labs/circuit-breaker/lab.ts'
import { distributedLock } from '../../../../../src/labs/distributed-lock/lab.ts'
import { presetScenario } from '../../../../../src/scenario/scenario.ts'
import type { Frame } from '../../../../../src/worker/protocol.ts'
import { runnerOf } from '../../../../labs/runner.ts'

/** Plays a lab's first preset and returns the step that its Code tab highlights. */
function stepAt(lab: AnyLab, time: number, notableAfter?: number) {
  const { params, acts, seed } = presetScenario(lab)
  const { counts, lastEvent, lastTime } = runnerOf(lab, lab.model).play(time, params, acts, seed).tally
  return findLatestStep(
    lab,
    lab.solutions![0] as Solution,
    { params, counts, lastEvent, lastTime } as Frame,
    notableAfter,
  )
}

test('nothing is highlighted before the code has run', () => {
  expect(stepAt(circuitBreaker, 0)).toBeUndefined()
})

test('a paused run shows the latest request, and playback shows the state change that it would hide', () => {
  const latest = stepAt(circuitBreaker, 10_000)!
  const notable = stepAt(circuitBreaker, 10_000, 0)!
  expect(latest.anchors).toContain('return fallback()')
  expect(notable.title).toBe('Closed → Open')
  expect(notable.time).toBeLessThan(latest.time)
  expect(stepAt(circuitBreaker, 10_000, notable.event)).toEqual(latest)
})

test('transitions in one event are named as a path', () => {
  expect(stepAt(distributedLock, 1500, 0)?.title).toBe('Acquired → Released → Available → Acquired')
})
