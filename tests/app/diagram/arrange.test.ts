import { expect, test } from 'vitest'
import { arrange } from '../../../src/app/diagram/prerender/arrange.ts'
import { contains, distance, hasKink, samplePath } from '../../../src/app/diagram/prerender/geometry.ts'
import type { Graph } from '../../../src/app/diagram/prerender/graph.ts'

const ROOM = { width: 1000, height: 400 }
const breaker: Graph = {
  direction: 'LR',
  nodes: ['a', 'b', 'c'].map((id) => ({ id, outline: 'box', width: 100, height: 44 })),
  edges: ['ab', 'bc', 'cb', 'ca', 'aa'].map((id) => ({
    id,
    from: id.charAt(0),
    to: id.charAt(1),
    label: { width: 90, height: 24 },
  })),
}

test('the usual path runs along one line, and each label is near only its own arrow', () => {
  const { nodes, routes } = arrange(breaker, [], ROOM)
  expect(new Set(nodes.map(({ y }) => Math.round(y))).size).toBe(1)
  expect(routes).toHaveLength(5)
  for (const route of routes) {
    const label = route.labelling.boxes[0]!
    expect(routes.filter(({ line }) => line.points.some((point) => contains(label, point, 9)))).toEqual([route])
    expect(routes.filter(({ line }) => distance(line.tip, route.line.tip) < 12)).toEqual([route])
  }
})

test('declared rows set the order, unless they lack a node', () => {
  const [a, b, c] = arrange(
    breaker,
    [
      ['a', 'b'],
      ['.', 'c'],
    ],
    ROOM,
  ).nodes
  expect([b!.y, b!.x]).toEqual([a!.y, c!.x])
  expect(c!.y).toBeGreaterThan(b!.y)
  expect(arrange(breaker, [['b', 'a']], ROOM).nodes).toEqual(arrange(breaker, [], ROOM).nodes)
})

test('a short sidestep is a kink, but a long one and a U-turn are not', () => {
  const sidestep = (y: number, x: number) =>
    samplePath({ start: { x: 0, y: 0 }, segments: [[{ x: 50, y: 0 }], [{ x: 50, y }], [{ x, y }]] })
  expect([sidestep(20, 100), sidestep(60, 100), sidestep(20, 0)].map((points) => hasKink(points))).toEqual([
    true,
    false,
    false,
  ])
})
