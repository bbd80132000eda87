import { expect, test } from 'vitest'
import { selectCaption } from '../../../src/contract/caption.ts'
import { labOf } from '../../../src/contract/derive.ts'
import type { PlannedAct } from '../../../src/contract/preset.ts'
import { createRunState } from '../../../src/experiment/run-state.ts'
import { backpressure } from '../../../src/labs/backpressure/lab.ts'
import { overdue } from '../../../src/labs/backpressure/overdue.ts'
import type { PressureParams } from '../../../src/labs/backpressure/params/index.ts'
import { readQueueView } from '../../../src/labs/backpressure/view/data.ts'
import { runnerOf } from '../runner.ts'

const { play } = runnerOf(backpressure, backpressure.model)

function show(until: number, set: Partial<PressureParams>, acts: readonly PlannedAct[] = []) {
  const run = play(until, set, acts)
  const { text } = selectCaption(backpressure, createRunState(backpressure, run as never) as never)
  return { ...readQueueView(run.world, run.params, run.now), caption: text }
}

test('a burst that has no credit is held back at the producers', () => {
  const view = show(1001, { reaction: 'credit', prefetch: 20 }, [{ at: 1000, do: 'burst', with: { items: 200 } }])
  expect(view).toMatchObject({ credit: 0, maxCredit: 80, lost: 0 })
  expect(view.heldBack).toBeGreaterThanOrEqual(120)
})

test('too little credit starves the consumer', () => {
  expect(show(5000, { reaction: 'credit', prefetch: 2 }).isStarved).toBe(true)
  expect(show(5000, { reaction: 'credit', prefetch: 20 }).isStarved).toBe(false)
})

test('without backpressure, old items are late and the caption mentions no signal', () => {
  const view = show(12_000, { reaction: 'ignore', arrivals: 'even' }, [{ at: 0, do: 'stop' }])
  expect(view).toMatchObject({ depth: 100, late: 100, isLosing: true })
  expect(view.caption).toContain(`${view.lost} lost so far`)
  expect(view.caption).not.toMatch(/backpressure|signal/i)
})

test('the items that are drawn as late are those that the metrics call overdue', () => {
  const { now, params, world } = play(60_000, { reaction: 'ignore', capacity: 1000 }, [{ at: 2000, do: 'slow' }])
  const { late } = readQueueView(world, params, now)
  expect(late).toBeGreaterThan(0)
  expect(late).toBe(overdue.count(world, params, now))
})

test('items that a buffer turns away are not drawn as lost by the queue', () => {
  const view = show(5000, {
    system: 'outbound',
    answers: true,
    obeys: false,
    reaction: 'ignore',
    offered: 60,
    networkRate: 20,
  })
  expect(view).toMatchObject({ lost: 0, isLosing: false })
  expect(view.lostAtBuffers).toBeGreaterThan(0)
})

test('the thresholds of a user’s diagram are marked, unless they depend on another reading', () => {
  const design = `stateDiagram-v2
    [*] --> Accepting
    Accepting --> Pressuring : [size > 45]
    Pressuring --> Accepting : [size < capacity / 10]
    Pressuring --> Rejecting : [size >= 85]
    Rejecting --> Pressuring : [size < 85]
    Rejecting --> Accepting : [size > lost]`
  const lab = labOf(backpressure, { design }) as typeof backpressure
  const run = runnerOf(lab, lab.model).play(0, { capacity: 100 })
  expect(readQueueView(run.world, run.params, run.now).ownMarks).toEqual([
    { size: 10, label: '< 10' },
    { size: 46, label: '> 45' },
    { size: 85, label: '≥ 85' },
  ])
})

test.each([
  ['[size > 45]\n%% my high watermark', true],
  ['[size > high mark]', false],
  ['Above the high watermark', false],
])('a diagram with the condition %j ignores the watermarks: %s', (condition, ignoresMarks) => {
  const design = `stateDiagram-v2\n[*] --> Accepting\nAccepting --> Pressuring : ${condition}`
  const lab = labOf(backpressure, { design }) as typeof backpressure
  const run = runnerOf(lab, lab.model).play(0)
  expect(readQueueView(run.world, run.params, run.now)).toMatchObject({ ignoresMarks })
})
