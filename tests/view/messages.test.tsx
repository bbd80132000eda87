import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { findPace, Messages } from '../../src/view/scene/Messages.tsx'

const message = { key: 1, from: [0, 0], to: [100, 0], sentAt: 0, arrivesAt: 10 } as const

const isDrawnAfter = (now: number, speed: number): boolean =>
  renderToStaticMarkup(<Messages messages={[message]} now={now} speed={speed} />).includes('class="sign"')

test('pausing fast playback removes the messages that arrived seconds ago', () => {
  expect(isDrawnAfter(2000, findPace(10, true))).toBe(true)
  expect(isDrawnAfter(2000, findPace(10, false))).toBe(false)
  expect(isDrawnAfter(100, findPace(10, false))).toBe(true)
})
