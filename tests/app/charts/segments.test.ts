import fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  layoutFlags,
  layoutStateSegments,
  overlapsFlag,
  transientSegments,
  transitionPositions,
} from '../../../src/app/charts/segments.ts'
import { stateAt } from '../../../src/app/state/page/spans.ts'
import type { Tone } from '../../../src/machine/part.ts'
import type { StateSpan } from '../../../src/worker/protocol.ts'

const spans: readonly StateSpan[] = [
  { from: 0, event: 0, state: 'closed' },
  { from: 400, event: 9, state: 'open' },
  { from: 800, event: 20, state: 'halfOpen' },
]
const tones: Readonly<Record<string, Tone>> = { closed: 'fine', open: 'refused', halfOpen: 'caution' }
const tone = (state: string): Tone => tones[state] ?? 'plain'
const all = { from: 0, to: 1000 }

test('a strip ends at the furthest time played', () => {
  expect(layoutStateSegments(spans, 900, all, 100, tone)).toEqual([
    { x: 0, width: 40, state: 'closed' },
    { x: 40, width: 40, state: 'open' },
    { x: 80, width: 10, state: 'halfOpen' },
  ])
})

test('a strip starts with the state that was active at the start of its range', () => {
  expect(layoutStateSegments(spans, 900, { from: 500, to: 700 }, 100, tone)).toEqual([
    { x: 0, width: 100, state: 'open' },
  ])
})

test('a warning state with no duration gets a visible segment once it has been played', () => {
  const instant = [...spans, { from: 800, event: 20, state: 'closed' }]
  expect(transientSegments(instant, 900, all, 100, tone)).toEqual([{ x: 78, width: 4, state: 'halfOpen' }])
  expect(transientSegments(instant, 700, all, 100, tone)).toEqual([])
  expect(transientSegments(spans, 900, all, 100, tone)).toEqual([])
})

test('nothing is drawn before anything was played', () => {
  expect(layoutStateSegments(spans, 0, all, 100, tone)).toEqual([])
})

test('subpixel states merge into the most severe one', () => {
  const flapping = Array.from({ length: 100 }, (_, i) => ({ from: i, event: i, state: i % 2 ? 'open' : 'closed' }))
  expect(layoutStateSegments(flapping, 100, { from: 0, to: 1000 }, 50, tone)).toEqual([
    { x: 0, width: 5, state: 'open' },
  ])
})

test('segments are contiguous, and the width limits their number', () => {
  const lengths = fc.array(fc.integer({ min: 1, max: 400 }), { minLength: 1, maxLength: 300 })
  fc.assert(
    fc.property(lengths, fc.integer({ min: 10, max: 900 }), (steps, width) => {
      let from = 0
      const run = steps.map((length, event) => {
        const span = { from, event, state: ['closed', 'open', 'halfOpen'][event % 3] as string }
        from += length
        return span
      })
      const drawn = layoutStateSegments(run, from, { from: 0, to: from }, width, tone)
      let right = 0
      expect(drawn.length).toBeLessThanOrEqual(2 * width + 1)
      for (const segment of drawn) {
        expect(segment.x).toBeCloseTo(right, 6)
        right = segment.x + segment.width
      }
      expect(right).toBeCloseTo(width, 6)
    }),
  )
})

test('the state at a time comes from the latest span that has started', () => {
  expect(stateAt(spans, 399)).toBe('closed')
  expect(stateAt(spans, 400)).toBe('open')
  expect(stateAt([], 400)).toBeUndefined()
})

test('transition ticks stay within the played range and do not overlap', () => {
  expect(transitionPositions(spans, 500, all, 100)).toEqual([40])
  const dense = Array.from({ length: 50 }, (_, i) => ({ from: 1 + i, event: i, state: 'open' }))
  expect(transitionPositions(dense, 100, { from: 0, to: 100 }, 100).length).toBe(17)
})

test('a flag label goes left, goes right or is omitted', () => {
  const flags = [
    { at: 10, text: 'backend down' },
    { at: 900, text: 'heal' },
    { at: 910, text: 'reset' },
  ]
  expect(layoutFlags(flags, all, 500).map(({ side }) => side)).toEqual(['right', 'left', 'none'])
})

test('a pause point’s bold label needs more room than an action’s', () => {
  const side = (isPausePoint: boolean) =>
    layoutFlags([{ at: 150, text: 'key moment', isPausePoint }], all, 500)[0]?.side
  expect([side(false), side(true)]).toEqual(['left', 'right'])
})

test('flag labels avoid the timeline handle', () => {
  const side = (handle: number) => layoutFlags([{ at: 500, text: 'backend down' }], all, 500, handle)[0]?.side
  expect(side(400)).toBe('left')
  expect(side(220)).toBe('right')
  expect(side(250)).toBe('right')
})

test('flags outside the time range are omitted', () => {
  expect(layoutFlags([{ at: 10, text: 'burst' }], { from: 20, to: 40 }, 500)).toEqual([])
})

test('the extent of a flag includes its label', () => {
  const [flag] = layoutFlags([{ at: 500, text: 'backend down' }], all, 500)
  if (!flag) throw new Error('the flag is in the view')
  expect(overlapsFlag(flag, 200, 230)).toBe(true)
  expect(overlapsFlag(flag, 270, 300)).toBe(false)
})

test('flags are laid out in time order', () => {
  const flags = [100, 200, 900].map((at) => ({ at, text: 'backend down' }))
  expect(layoutFlags(flags.toReversed(), all, 500)).toEqual(layoutFlags(flags, all, 500))
})
