import { expect, test } from 'vitest'
import type { VisibleDiagram } from '../../src/contract/display/visible-parts.ts'
import { circuitBreaker } from '../../src/labs/circuit-breaker/lab.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import type { Frame } from '../../src/worker/protocol.ts'
import { Session } from '../../src/worker/session.ts'

const key = circuitBreaker.main ?? ''
const overview: VisibleDiagram = { key, compact: true }

function openedAt(time: number): (back: boolean, diagram?: VisibleDiagram) => Frame {
  const session = new Session([circuitBreaker], () => 0)
  const scenario = presetScenario(circuitBreaker, 'outage')
  session.handle({ id: 0, kind: 'open', scenario, position: { time, event: Infinity } })
  return (back, diagram = overview) => session.handle({ id: 0, kind: 'transition', back, diagram, budget: Infinity })
}

const stateOf = (frame: Frame): string | undefined => frame.highlight[key]?.current[0]?.split('.')[0]

test('Next transition skips nested transitions unless the diagram draws them', () => {
  const step = openedAt(1000)
  const steps = Array.from({ length: 6 }, () => step(false)).filter(({ moment }) => !moment)
  expect(steps.slice(0, 2).map(stateOf)).toEqual(['open', 'halfOpen'])
  const nested = openedAt(1000)(false, { key, compact: false })
  expect(stateOf(nested)).toBe('closed')
  expect(nested.position.time).toBeLessThan(2000)
})

test.each([true, false])('Previous transition retraces Next transition (compact: %s)', (compact) => {
  const step = openedAt(1000)
  const visit = (back: boolean): unknown => {
    const { position, digest } = step(back, { key, compact })
    return [position, digest]
  }
  // The run opens within a series of repeats, whose first lies before that position.
  visit(false)
  const forward = Array.from({ length: 4 }, () => visit(false))
  expect(Array.from({ length: 3 }, () => visit(true))).toEqual(forward.slice(0, 3).reverse())
})

test('between transitions, Previous transition goes to the latest one', () => {
  const step = openedAt(1000)
  const opening = Array.from({ length: 4 }, () => step(false)).find((frame) => frame.step)!.position
  expect(openedAt(opening.time + 500)(true).position).toEqual(opening)
})

test('without an earlier transition, the position does not change', () => {
  const { position, stop } = openedAt(1000)(true)
  expect(position.time).toBe(1000)
  expect(stop?.what).toContain('No previous transition')
})

test('a path through a flowchart gives the reason of its last deciding arrow', () => {
  const session = new Session([circuitBreaker], () => 0)
  session.handle({ id: 0, kind: 'open', scenario: presetScenario(circuitBreaker, 'stampede') })
  const diagram = { key: 'threads', compact: false }
  const next = () => session.handle({ id: 0, kind: 'transition', back: false, diagram, budget: Infinity }).step
  // Both `walksIn` and `loses` decide, and the lost update comes later.
  const lost = Array.from({ length: 4 }, next).find((step) => step?.arrows.some(({ key }) => key === 'loses'))
  expect(lost?.arrows.map(({ key }) => key)).toContain('walksIn')
  expect(lost?.reason).toContain('undid the update of another thread')
})

test('the frame that describes a step keeps the paused run’s digest', () => {
  const session = new Session([circuitBreaker], () => 0)
  const position = { time: 1000, event: Infinity }
  session.handle({ id: 0, kind: 'open', scenario: presetScenario(circuitBreaker, 'outage'), position })
  const { digest } = session.handle({ id: 0, kind: 'inspect' })
  expect(session.handle({ id: 0, kind: 'step', diagram: overview })).toHaveProperty('digest', digest)
})
