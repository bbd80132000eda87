import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { findFlight, findPace, Messages } from '../../src/view/scene/Messages.tsx'

const message = { key: 1, from: [0, 0], to: [100, 0], sentAt: 0, arrivesAt: 10 } as const

const isDrawnAfter = (now: number, speed: number): boolean =>
  renderToStaticMarkup(<Messages messages={[message]} now={now} speed={speed} />).includes('class="sign"')

test('pausing fast playback removes the messages that arrived seconds ago', () => {
  expect(isDrawnAfter(2000, findPace(10, true))).toBe(true)
  expect(isDrawnAfter(2000, findPace(10, false))).toBe(false)
  expect(isDrawnAfter(100, findPace(10, false))).toBe(true)
})

test.each([0, 1])(
  'a paused picture shows a fast message where it is, and at its receiver once delivered: hop %i',
  (hop) => {
    const placeAt = (now: number) => findFlight({ ...message, hop }, now, 1, 'paused')?.marker.at
    expect([-1, 5, 10, 100].map(placeAt)).toEqual([undefined, 0.5, 0.99, 0.99])
  },
)

test('playback slows a fast message down', () => {
  expect(findFlight(message, 100, 1, 'moving')?.marker.at).toBe(0.25)
})
