import { describe, expect, test } from 'vitest'
import { emphasizeChain, emphasizeNeighbours } from '../../../../../src/app/features/builder/system/graph/emphasis.ts'
import {
  type Box,
  centreOf,
  contains,
  type Direction,
  FONT_SIZE,
  type GraphLayout,
  inflate,
  overlap,
  samplePoints,
} from '../../../../../src/app/features/builder/system/graph/geometry.ts'
import {
  layOutGraph,
  toTopology,
  withNodeAt,
} from '../../../../../src/app/features/builder/system/graph/layout/index.ts'
import { placeLabels } from '../../../../../src/app/features/builder/system/graph/layout/labels.ts'
import { graphToMermaid } from '../../../../../src/app/features/builder/system/graph/mermaid.ts'
import { fitTitle, shortenTitles } from '../../../../../src/app/features/builder/system/graph/short-titles.ts'
import { describeNode, fitLabel, labelSize } from '../../../../../src/app/features/builder/system/graph/status.ts'
import { textWidth, truncate } from '../../../../../src/app/features/builder/system/graph/text-width.ts'
import {
  fittedArea,
  fitViewport,
  isInView,
  resolutionAt,
  zoomRange,
} from '../../../../../src/app/features/builder/system/graph/viewport.ts'
import { parseSystem } from '../../../../../src/system/format/parse.ts'
import { type GraphData, readIdleGraph } from '../../../../../src/system/view-data.ts'
import { compile, Run } from '../../../../system/run.ts'

/** The graph's area in a window of 1366 × 768 and on a phone. */
const frames = { right: { width: 724, height: 475 }, down: { width: 390, height: 540 } }

function graphOf(spec: string, time = 0): GraphData {
  const { lab, simulation } = new Run(compile(spec)).until(time)
  return lab.views![0]!.read(simulation.world, simulation.params, simulation.now) as GraphData
}

const idleGraphOf = (spec: string): GraphData => readIdleGraph(parseSystem(spec).spec!)

function systemOf(count: number, calleesOf: (index: number) => readonly number[]): string {
  const services = Array.from({ length: count }, (_, index) => {
    const callees = [...new Set(calleesOf(index))].filter((callee) => callee > index && callee < count)
    return `  service-${index}: { route: { ${callees.map((callee) => `service-${callee}: {}`).join()} } }`.replace(
      'route: {  }',
      '',
    )
  })
  return `traffic: { to: service-0, rate: 5 }\nservices:\n${services.join('\n')}`
}

const tree = (count: number, branching: number): string =>
  systemOf(count, (index) => Array.from({ length: branching }, (_, child) => branching * index + child + 1))

/** A gateway that calls every other service, above services that share their dependencies. */
const mesh = (count: number): string =>
  systemOf(count, (index) =>
    index === 0
      ? Array.from({ length: count / 2 }, (_, half) => 2 * half + 1)
      : [index + 7, index + 5 + ((index * 7) % 13)],
  )

const cyclic = `traffic: { to: a, operation: x, rate: 5 }
services:
  a: { operations: { x: { calls: { y: { to: a, operation: y }, b: {} } }, y: {} } }
  b: { publishes: [jobs] }
  c: { calls: { a: { operation: y } } }
  alone: {}
queues:
  jobs: { consumer: c }`

const layOut = (spec: string, direction: Direction = 'right'): GraphLayout =>
  layOutGraph(toTopology(idleGraphOf(spec)), direction)

const findOverlaps = (boxes: readonly Box[]): readonly Box[] =>
  boxes.filter((box) => boxes.some((other) => other !== box && overlap(box, other)))

function findArrowsThroughNodes({ nodes, routes }: GraphLayout): readonly string[] {
  const boxes = [...nodes.values()].map((box) => inflate(box, -1))
  return [...routes.values()]
    .filter(({ curves }) => samplePoints(curves, 6).some((point) => boxes.some((box) => contains(box, point))))
    .map(({ id }) => id)
}

describe.each(['right', 'down'] as const)('a graph that runs %s', (direction) => {
  const frame = frames[direction]
  const layouts = Object.entries({
    'a chain of 5': tree(5, 1),
    'a tree of 13': tree(13, 3),
    'a mesh of 26': mesh(26),
    'a mesh of 50': mesh(50),
    'a gateway with 99 backends': tree(100, 99),
    'cycles through a queue and an operation': cyclic,
  }).map(([name, spec]) => [name, layOut(spec, direction)] as const)

  test.each(layouts)('has no overlapping nodes or labels, and no arrow through a node: %s', (_, layout) => {
    expect(layout.routes.size).toBe(layout.topology.edges.length)
    expect(
      findOverlaps([...layout.nodes.values(), ...placeLabels(layout, 1.5, fittedArea(layout, frame)).values()]),
    ).toEqual([])
    expect(findArrowsThroughNodes(layout)).toEqual([])
  })

  test.each(layouts)('has no two arrows that share a stretch or an end: %s', (_, { routes }) => {
    const joints = [...routes.values()].flatMap(({ curves }) => [curves[0]![0], ...curves.map((curve) => curve[3])])
    expect(new Set(joints.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`)).size).toBe(joints.length)
  })

  test.each(layouts)('fits whole, with text of at least 11 px at every zoom: %s', (_, layout) => {
    const fitted = fitViewport(layout.bounds, frame)
    expect([...layout.nodes.values()].filter((box) => !isInView(box, fitted, frame))).toEqual([])
    const { min, max } = zoomRange(layout, frame)
    for (const zoom of [min, fitted.zoom, 1, max])
      expect((FONT_SIZE * zoom) / resolutionAt(layout, zoom)).toBeGreaterThan(10.999)
  })

  test('draws a chain of five services in one line', () => {
    const centres = [...layouts[0]![1].nodes.values()].map(centreOf)
    expect(new Set(centres.map(({ x, y }) => (direction === 'right' ? y : x))).size).toBe(1)
  })

  test.each(layouts.slice(1, 4))('uses most of its frame in both dimensions: %s', (_, { bounds }) => {
    const { zoom } = fitViewport(bounds, frame)
    expect((bounds.width * zoom) / frame.width).toBeGreaterThan(0.7)
    expect((bounds.height * zoom) / frame.height).toBeGreaterThan(0.7)
  })
})

test('arrows go around a node that is moved into their way, and follow one that is moved behind its caller', () => {
  const layout = layOut(tree(4, 3))
  const caller = layout.nodes.get('service-0')!
  const callee = layout.nodes.get('service-2')!
  const far = withNodeAt(layout, 'service-2', { ...callee, x: callee.x + 400 })
  expect(findArrowsThroughNodes(withNodeAt(far, 'service-1', { ...callee, x: callee.x + 170 }))).toEqual([])
  for (const at of [
    { x: caller.x - 400, y: caller.y },
    { x: caller.x, y: caller.y + 300 },
  ])
    expect(findArrowsThroughNodes(withNodeAt(layout, 'service-2', { ...callee, ...at }))).toEqual([])
})

test('a node or call is emphasised with its callers and callees, and a chain with the arrows along it', () => {
  const data = idleGraphOf(cyclic)
  const nodesOf = (subject: string) => Object.fromEntries(emphasizeNeighbours(data, subject)!.nodes)
  expect(nodesOf('a')).toEqual({ traffic: 'caller', c: 'caller', a: 'subject', b: 'callee' })
  expect(nodesOf('jobs')).toEqual({ b: 'caller', jobs: 'subject', c: 'callee' })
  expect(nodesOf('c.calls.a')).toEqual({ c: 'caller', a: 'callee' })
  expect([...emphasizeChain(data, ['b', 'jobs', 'c'])!.calls.keys()]).toEqual(['b>jobs', 'jobs>c'])
})

test('a title that does not fit loses a common prefix and “service”, unless that would make it ambiguous', () => {
  const short = shortenTitles(['ts-order-service', 'ts-order-mongo', 'ts-user-service', 'ts-user'])
  expect([...short.values()]).toEqual(['order', 'order-mongo', 'ts-user-service', 'ts-user'])
  expect(fitTitle('ts-order-mongo', 'order-mongo', 200, 2)).toEqual(['ts-order-mongo'])
  expect(fitTitle('ts-order-mongo', 'order-mongo', 50, 2)).toEqual(['order-', 'mongo'])
  expect(fitTitle('recommendation', 'recommendation', 75, 2)).toEqual([expect.stringMatching(/^recom.*….*ion$/)])
})

const failing = `traffic: { to: web, rate: 50, timeout: 1s }
services:
  web: { workers: 8, calls: { database: { timeout: 300ms, retry: { attempts: 3 } } } }
  database: { workers: 2, serviceTime: 10ms }
faults: [{ at: 2s, for: 1m, service: database, slow: 20 }]`

test('a failure changes no layout, and its labels fit their room', () => {
  const data = graphOf(failing, 10_000)
  expect(toTopology(data)).toEqual(toTopology(graphOf(failing)))
  const call = data.calls.find(({ from }) => from === 'web')!
  const room = labelSize(call)
  const lines = fitLabel(call, room)
  expect(lines.join()).toMatch(/\d+% retries/)
  expect(Math.max(...lines.map((line) => textWidth(line)))).toBeLessThanOrEqual(room.width + 4)
})

test('descriptions and the Mermaid export name the cause and what its victim waits for', () => {
  const data = graphOf(failing, 10_000)
  expect(data.services.map(describeNode)).toEqual([
    expect.stringMatching(/^waiting for database/),
    expect.stringMatching(/^Cause: /),
  ])
  expect(graphToMermaid(data)).toMatch(/n2\[\("database.*Cause. slow/)
})

test('truncated names keep their distinguishing ends', () => {
  const names = ['recommendation-service-1', 'recommendation-service-2'].map((name) => truncate(name, 80))
  expect(new Set(names).size).toBe(2)
  expect(Math.max(...names.map((name) => textWidth(name)))).toBeLessThanOrEqual(80)
})

test.each(['right', 'down'] as const)('every call of a short chain that runs %s has a label', (direction) => {
  const layout = layOut(tree(4, 1), direction)
  const resolution = resolutionAt(layout, fitViewport(layout.bounds, frames[direction]).zoom)
  expect([...placeLabels(layout, resolution, fittedArea(layout, frames[direction])).keys()]).toEqual([
    ...layout.routes.keys(),
  ])
})

test.each([
  ['in order', 'calls: { b: { timeout: 500ms }, c: {} }', ['1st · 0/s', 'timeout 500 ms'], ['2nd · 0/s', 'no timeout']],
  ['at once', 'parallel: true, calls: [b, c]', ['parallel · 0/s', 'no timeout'], ['parallel · 0/s', 'no timeout']],
  [
    'in stages',
    'parallel: true, calls: { b: { stage: 2 }, c: {} }',
    ['2nd · 0/s', 'no timeout'],
    ['1st · 0/s', 'no timeout'],
  ],
])('beside a selection, calls that are made %s show their place and timeout', (_, calls, ...expected) => {
  const graph = graphOf(`traffic: { to: a, rate: 1, timeout: 3s }\nservices: { a: { ${calls} }, b: {}, c: {} }`)
  const labels = (withSettings: boolean) => graph.calls.map((call) => fitLabel(call, labelSize(call), withSettings))
  expect(labels(true)).toEqual([['0/s', 'timeout', '3 s'], ...expected])
  expect(labels(false)).toEqual([['0/s'], ['0/s'], ['0/s']])
})
