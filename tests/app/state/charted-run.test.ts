// @vitest-environment happy-dom
import { afterEach, expect, test } from 'vitest'
import { createStore } from 'zustand'
import { followRun } from '../../../src/app/state/session/charted-run.ts'
import { type Session, useSession } from '../../../src/app/state/session/session.ts'
import { letChartsLag } from '../../../src/view/motion.ts'
import type { Frame, FrameDetail } from '../../../src/worker/protocol.ts'

afterEach(() => letChartsLag(false))

/**
 * Plays a step with samples, two without, adds an undo step, and then pauses. Returns the frame that the charts show
 * after each.
 */
function listChartedFrames(): readonly (number | undefined)[] {
  const run = createStore<Session>(() => ({ ...useSession.getInitialState(), playing: true }))
  const charts = followRun(run)
  const step = (id: number) => ({ frame: { id } as Frame })
  return [{ ...step(1), detail: {} as FrameDetail }, step(2), step(3), { past: [] }, { playing: false }].map(
    (change) => {
      run.setState(change)
      return charts.getState().frame?.id
    },
  )
}

test('the charts follow every step of a fast device', () => {
  expect(listChartedFrames()).toEqual([1, 2, 3, 3, 3])
})

test('lagging charts skip a press and the steps without samples, and catch up at a pause', () => {
  letChartsLag(true)
  expect(listChartedFrames()).toEqual([1, 1, 1, 1, 3])
})
