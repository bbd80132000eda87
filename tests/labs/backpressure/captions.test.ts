import { expect, test } from 'vitest'
import { selectCaption } from '../../../src/contract/caption.ts'
import { createRunState } from '../../../src/experiment/run-state.ts'
import { backpressure } from '../../../src/labs/backpressure/lab.ts'
import type { PressureParams } from '../../../src/labs/backpressure/params/index.ts'
import { watchPlay } from '../watch-play.ts'
import { play } from './run.ts'

test.each<readonly [string, Partial<PressureParams>]>([
  ['Credit is the bottleneck', { reaction: 'credit', prefetch: 1, feedbackDelay: 500 }],
  [
    'The concurrency limit keeps consumers idle',
    { limiter: 'fixed', initialLimit: 1, consumers: 16, serviceTime: 100, offered: 14 },
  ],
  ['unbounded', { bounded: false, offered: 300, reaction: 'ignore' }],
])('the caption names the limiting factor: %s', (words, set) => {
  const caption = (input: Partial<PressureParams>) =>
    selectCaption(backpressure, createRunState(backpressure, play(8000, input) as never) as never).text
  expect(caption(set)).toContain(words)
  expect(caption({})).not.toContain(words)
})

test('the caption says why the producers are still paused when backpressure ends', () => {
  const at = watchPlay(backpressure, { slowdown: 7.5 })
  let second = 0
  while (second < 30 && at(second).count('machine.relaxes') === 0) second += 0.1
  expect(at(second).caption.text).toContain('switches on and off, and producers now send 0 per second')
})
