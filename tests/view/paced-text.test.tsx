// @vitest-environment happy-dom
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { afterEach, expect, test } from 'vitest'
import { letChartsLag, PlaybackSpeedContext } from '../../src/view/motion.ts'
import { SystemLayout } from '../../src/view/system/Boxes.tsx'

afterEach(() => letChartsLag(false))

test.each([
  ['follows every step of a fast device', false, '0123456789'],
  ['follows every eighth step of a slow device, and a pause', true, '0000000089'],
])('a picture’s text alternative %s', (_, isSlow, expected) => {
  letChartsLag(isSlow)
  const element = document.createElement('div')
  const root = createRoot(element)
  const texts = [...Array<number>(9).fill(1), 0].map((speed, step) => {
    flushSync(() =>
      root.render(
        <PlaybackSpeedContext value={speed}>
          <SystemLayout summary={String(step)}>{null}</SystemLayout>
        </PlaybackSpeedContext>,
      ),
    )
    return element.textContent
  })
  root.unmount()
  expect(texts.join('')).toBe(expected)
})
