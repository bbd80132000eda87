// @vitest-environment happy-dom
import { expect, onTestFinished, test } from 'vitest'
import type { DiagramGraphics } from '../../../src/app/diagram/decorate.ts'
import { createLiveDrawing } from '../../../src/app/diagram/live.ts'
import { releaseDisplayClock, stepDisplayClock } from '../../../src/app/ui/display-clock.ts'
import { breaker } from '../../machine/samples.ts'

/** A drawing of two states without arrows. */
function drawStates(): DiagramGraphics {
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg')
  const addGroup = () => svg.appendChild(document.createElementNS('http://www.w3.org/2000/svg', 'g'))
  const nodes = ['closed', 'open'].map((key) => {
    const group = addGroup()
    return [key, { key, group, setNote: (text: string) => group.replaceChildren(text) }] as const
  })
  const empty = { lines: [], branches: [], missing: [], edges: new Map(), contents: new Map() }
  return { ...empty, svg, width: 0, height: 0, nodes: new Map(nodes), overlay: addGroup() }
}

test('the highlighted state has its own note, although states change faster than highlights may', () => {
  const graphics = drawStates()
  const summary = document.createElement('p')
  const drawing = createLiveDrawing(
    graphics,
    { definition: breaker, offset: 0, labels: () => ({}), summary, prefersReducedMotion: () => true },
    { diagram: 'main', playing: true, speed: 1, atCursor: [], breakpoints: [], tracked: [] } as never,
    () => undefined,
  )
  onTestFinished(() => {
    drawing.dispose()
    releaseDisplayClock()
  })
  const highlighted = ['closed', 'open', 'closed', 'open', 'open'].map((state) => {
    stepDisplayClock(100)
    const highlight = { main: { current: [state], notes: { [state]: state } } }
    drawing.show({ highlight, position: { time: 0 }, params: {}, counts: [], lastEvent: [], lastTime: [] } as never)
    return graphics.svg.querySelector('.d-current')?.textContent
  })
  expect(highlighted).toEqual(['closed', 'closed', 'closed', 'closed', 'open'])
})
