import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { thinMessages } from '../../src/view/scene/Messages.tsx'
import { findCrossing } from '../../src/view/scene/Partition.tsx'
import { type Flow, useTraffic } from '../../src/view/scene/traffic.ts'

function Markers({ flow, now, speed }: { flow: Flow; now: number; speed: number }) {
  const place = useTraffic(now, speed, flow.rate, 25)
  return JSON.stringify(place([0, 1000], flow).map(({ at }) => at))
}

/** Returns the markers' positions on a route that takes a second to cross. `times` are newest first. */
function positions(times: readonly number[], now: number, speed = 1, rate = 2): readonly number[] {
  const events = times.map((at, nth) => [0, nth, at] as const)
  return JSON.parse(renderToStaticMarkup(<Markers flow={{ rate, events }} now={now} speed={speed} />))
}

test('each message is placed by virtual time, until it arrives', () => {
  expect(positions([500, 0], 750)).toEqual([0.75, 0.25])
  expect(positions([500, 0], 1250)).toEqual([0.75])
  expect(positions([500, 0], 1000, 2)).toEqual([0.5, 0.25])
})

test('simultaneous messages do not hide each other', () => {
  expect(new Set(positions([0, 0, 0], 500)).size).toBe(3)
})

test('the markers of a large burst have arrived two seconds later', () => {
  expect(positions(Array(100).fill(0), 2000)).toEqual([])
})

test('at a high rate, a marker stands for several messages', () => {
  expect(positions([0], 500, 1, 100)).toHaveLength(4)
})

test('a busy link shows fewer messages at a higher speed, but still each kind', () => {
  const messages = [0, 0, 0, 1, 0, 0].map((kind, nth) => ({ from: 0, to: 1, kind, sentAt: 100 * nth }))
  expect(thinMessages(messages, 0.25)).toEqual(messages)
  expect(thinMessages(messages, 1).map(({ sentAt }) => sentAt)).toEqual([0, 300, 400])
})

test('a message stops at the first partition on its way', () => {
  expect(findCrossing([100, 0], [0, 50], [20, 75])).toBe(0.25)
  expect(findCrossing([30, 0], [30, 50], [20, 75])).toBeUndefined()
})
