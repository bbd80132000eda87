import { expect, test } from 'vitest'
import { selectCaption } from '../../../src/contract/caption.ts'
import { createRunState } from '../../../src/experiment/run-state.ts'
import { backpressure } from '../../../src/labs/backpressure/lab.ts'
import type { PressureParams } from '../../../src/labs/backpressure/params/index.ts'
import { tellLink } from '../../explain/ask-beats.ts'
import { askWhy, openPlay } from '../../explain/play.ts'
import { readLinkTexts } from '../link-texts.ts'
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

test('an overflow names the held burst that paused producers released', async () => {
  const { beats } = await tellLink(
    '#/backpressure/play?v=1&acts=3600:slowdown=4;8800:burst(items=20);15300:slowdown=1&at=27000',
  )
  const story = beats.map(({ text }) => text).join(' ')
  expect(story).toContain('the producers resumed and released a held burst')
  expect(story).not.toContain('in time')
})

test('once backpressure has ended under overload, the caption keeps saying that it switches on and off', () => {
  const at = watchPlay(backpressure, { offered: 20 })
  const sights = Array.from({ length: 300 }, (_, tenth) => {
    const { caption, count } = at(tenth / 10)
    return count('machine.relaxes') > 0 ? [caption] : []
  }).flat()
  expect(sights.length).toBeGreaterThan(200)
  expect(sights.filter(({ isPast, text }) => isPast || !text.includes('switches on and off'))).toEqual([])
})

test('too little credit is a lasting bottleneck, and Why names its setting', async () => {
  const set = { offered: 500, producers: 1, consumers: 500, serviceTime: 1000, reaction: 'credit', prefetch: 20 }
  const query = Object.entries(set)
    .map((entry) => entry.join('='))
    .join('&')
  const { beats } = await tellLink(`#/backpressure/play?${query}&at=20000`)
  expect(beats.at(-1)).toMatchObject({ title: 'Credit is the bottleneck.', tone: 'caution' })
  expect(askWhy(openPlay(backpressure, [], 20_000, { ...set, cores: 500 })).reasoning!.join(' ')).toMatch(
    /“Credit per producer” is too low/,
  )
})

test('backpressure that ended before the overload began is no cycle', async () => {
  const { caption } = await readLinkTexts('#/backpressure/play?acts=4024:burst(items=20);9727:slowdown=5.5&at=11000')
  expect(caption.kind).toBe('accepting+overload')
})

test('a wait for one long service is no trouble before an action', async () => {
  const { story } = await readLinkTexts(
    '#/backpressure/play?offered=0.083&serviceTime=4800&feedbackDelay=18000&acts=392400:stop&at=600000',
  )
  expect(story).not.toMatch(/before any action/)
})
