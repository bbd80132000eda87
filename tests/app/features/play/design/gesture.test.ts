import { expect, test } from 'vitest'
import {
  type Box,
  boxAt,
  distance,
  findHandles,
  gapBetween,
  type Scene,
  sketchArrow,
} from '../../../../../src/app/features/play/design/drawing/geometry.ts'
import { endGesture, moveGesture, startGesture } from '../../../../../src/app/features/play/design/drawing/gesture.ts'
import { placePopover } from '../../../../../src/app/features/play/design/drawing/placement.ts'

const box = (x: number, y: number, width = 100, height = 40): Box => ({ x, y, width, height })
const a = box(100, 180)
const b = box(400, 180)
const c = box(700, 180)
const arrow = { index: 0, points: sketchArrow(a, b), label: box(270, 160, 60, 80) }
const scene: Scene = {
  bounds: box(0, 0, 900, 400),
  nodes: [
    { name: 'Outer', box: box(680, 140, 140, 100), isComposite: true },
    ...Object.entries({ A: a, B: b, C: c }).map(([name, each]) => ({ name, box: each, isComposite: false })),
  ],
  arrows: [arrow],
}

type Path = readonly (readonly [x: number, y: number])[]

function trace(path: Path, isTouch = false) {
  const [first, ...rest] = path.map(([x, y]) => ({ x, y }))
  const started = startGesture(scene, first!, isTouch)
  return (
    started &&
    endGesture(
      scene,
      rest.reduce((gesture, point) => moveGesture(scene, gesture, point), started),
    )
  )
}

const press = (element: object) => ({ kind: 'press', element })
const connect = (from: string, to: string | undefined) => ({ kind: 'connect', from, to })

// biome-ignore format: one gesture per line
test.each<readonly [string, Path, object | undefined]>([
  ['a drag between states connects them', [[150, 200], [450, 200]], connect('A', 'B')],
  ['a drop just beside a state still hits it', [[150, 200], [450, 230]], connect('A', 'B')],
  ['a drag out of a state and back is a loop', [[150, 200], [150, 260], [150, 210]], connect('A', 'A')],
  ['a drag to empty space asks for a new state', [[150, 200], [150, 330]], connect('A', undefined)],
  ['a near miss asks for nothing', [[150, 200], [450, 250]], undefined],
  ['a drop outside the canvas asks for nothing', [[150, 200], [150, 450]], undefined],
  ['a movement inside a state is a press', [[110, 200], [190, 200]], press({ kind: 'node', name: 'A' })],
  ['a substate comes before its parent', [[750, 200], [750, 150]], connect('C', 'Outer')],
  ['a label is part of its arrow', [[300, 165]], press({ kind: 'arrow', index: 0 })],
  ['the head of an arrow moves', [[385, 200], [750, 200]], { kind: 'move', index: 0, end: 'to', node: 'C' }],
  ['its tail moves', [[215, 200], [750, 200]], { kind: 'move', index: 0, end: 'from', node: 'C' }],
  ['an end that is dropped on nothing stays', [[385, 200], [385, 330]], undefined],
  ['empty space is left to pan the diagram', [[50, 50], [450, 200]], undefined],
])('%s', (_, path, intent) => expect(trace(path)).toEqual(intent))

test('a finger can miss an arrow by more than a mouse', () => {
  expect(trace([[360, 218]])).toBeUndefined()
  expect(trace([[360, 218]], true)).toEqual(press({ kind: 'arrow', index: 0 }))
})

test('the handle at an arrow’s head leaves its 10 px arrowhead visible', () => {
  expect(distance(findHandles(arrow)[1]!, arrow.points.at(-1)!)).toBeGreaterThanOrEqual(15)
})

test('the sketch of a second arrow between two states bends away from the first', () => {
  expect(distance(sketchArrow(a, b, true)[12]!, arrow.points[12]!)).toBeGreaterThan(40)
})

const subject = { boxes: [a, b], arrow, sketch: undefined }

test('a popover lies inside the canvas, beside its arrow, and covers neither that nor its ends', () => {
  const size = { width: 372, height: 120 }
  const placed = { ...placePopover(scene, subject, size)!, ...size }
  const gaps = [a, b, arrow.label, ...arrow.points.map(boxAt)].map((each) => gapBetween(each, placed))
  expect(Math.min(...gaps)).toBeGreaterThan(0)
  expect(Math.min(...gaps)).toBeLessThan(30)
  expect(Math.min(placed.x, placed.y, 900 - placed.x - size.width, 400 - placed.y - size.height)).toBeGreaterThan(0)
})

test('a popover stays where it is while it fits, and has no place if it would cover its arrow', () => {
  expect(placePopover(scene, subject, { width: 372, height: 120 }, { x: 20, y: 270 })).toEqual({ x: 20, y: 270 })
  expect(placePopover(scene, subject, { width: 500, height: 200 })).toBeUndefined()
})

test('a popover leaves its place, and reaches past the canvas, rather than hide another state', () => {
  const other = { name: 'D', box: box(300, 250), isComposite: false }
  const crowded = { ...scene, bounds: box(0, 0, 540, 400), nodes: [...scene.nodes, other] }
  const size = { width: 500, height: 150 }
  const placed = placePopover(crowded, subject, size, { x: 20, y: 260 }, 26)!
  expect(gapBetween(other.box, { ...placed, ...size })).toBeGreaterThan(0)
  expect(placed.y).toBeLessThan(4)
})

test('an arrow whose label reaches almost to its head still has both handles, beside the label', () => {
  const label = box(270, 160, 120, 80)
  const gaps = findHandles({ ...arrow, label }).map((handle) => gapBetween(label, boxAt(handle)))
  expect(gaps.map((gap) => gap > 0)).toEqual([true, true])
})
