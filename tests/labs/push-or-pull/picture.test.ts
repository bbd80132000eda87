import { expect, test } from 'vitest'
import { pushOrPull as lab } from '../../../src/labs/push-or-pull/lab.ts'
import type { FleetViewData } from '../../../src/labs/push-or-pull/view/data.ts'
import { runnerOf } from '../runner.ts'

const { play } = runnerOf(lab, lab.model)
const read = ({ now, params, world }: ReturnType<typeof play>) =>
  lab.views![0]!.read(world, params, now) as FleetViewData

test('the commands drawn as lost are those of the agents that stay out of sync', () => {
  const { messages, summary } = read(play(1000, { agents: 20, loss: 0.4, lifetime: 0 }, [{ at: 100, do: 'more' }]))
  expect(summary.signs).toMatch(/ox|xo/)
  expect(messages.map(({ isLost }) => (isLost ? 'x' : 'o')).join('')).toBe(summary.signs)
})

test.each([
  ['pull', 'push'],
  ['watch', 'push'],
  ['push', 'pull'],
] as const)('%s is drawn beside %s, and only push leaves dead workers for good', (way, other) => {
  const fleet = read(play(20_000, { agents: 20, changes: 0, loss: 0, lifetime: 20_000, way }))
  expect(fleet.beside.way).toBe(other)
  for (const { summary, way: drawn } of [fleet, fleet.beside])
    expect(summary.signs.includes('x')).toBe(drawn === 'push')
})

test('a partition cuts half of the links that stand for a large fleet', () => {
  const { links, messages } = read(
    play(1000, { agents: 200, loss: 0 }, [
      { at: 50, do: 'cut' },
      { at: 100, do: 'more' },
    ]),
  )
  expect(links.filter(({ isCut }) => isCut)).toHaveLength(5)
  expect(messages.map(({ isLost }) => isLost)).toEqual(links.map(({ isCut }) => isCut))
})

test('the timeline, which follows the controller, does not call a drifting fleet healthy', () => {
  expect(lab.partRegistry.diagrams.controller.states.there.tone).not.toBe('fine')
})
