// @vitest-environment happy-dom
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { expect, test, vi } from 'vitest'
import Tooltip from '../../../src/app/ui/Tooltip.tsx'

test('a tooltip follows the hint of its element', async () => {
  const button = document.body.appendChild(document.createElement('button'))
  const host = document.body.appendChild(document.createElement('div'))
  const root = createRoot(host)
  flushSync(() => root.render(<Tooltip />))
  button.dataset['hint'] = 'Stops the backend'
  button.dispatchEvent(new Event('pointerover', { bubbles: true }))
  await vi.waitFor(() => expect(host.textContent).toBe('Stops the backend'), 10_000)
  button.dataset['hint'] = 'Restores the backend'
  await vi.waitFor(() => expect(host.textContent).toBe('Restores the backend'), 10_000)
  root.unmount()
})

test('an element that appears under the pointer after a press has no tooltip until the pointer comes back', () => {
  vi.useFakeTimers()
  const pressed = document.body.appendChild(document.createElement('button'))
  const successor = document.body.appendChild(document.createElement('button'))
  const host = document.body.appendChild(document.createElement('div'))
  const root = createRoot(host)
  flushSync(() => root.render(<Tooltip />))
  successor.dataset['hint'] = 'Replays both runs'
  const point = (element: Element, type: string, clientX: number) => {
    element.dispatchEvent(new MouseEvent(type, { bubbles: true, clientX }))
    flushSync(() => vi.runAllTimers())
  }
  point(pressed, 'pointerdown', 100)
  point(successor, 'pointerover', 101)
  expect(host.textContent).toBe('')
  point(document.body, 'pointerover', 200)
  point(successor, 'pointerover', 101)
  expect(host.textContent).toBe('Replays both runs')
  root.unmount()
  vi.useRealTimers()
})
