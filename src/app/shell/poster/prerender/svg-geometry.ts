import { between, distance, type Point, type Segment, samplePath } from '../../../diagram/prerender/geometry.ts'

/** The advance of narrow and wide letters, and of all others, in Inter at 16 px and weight 600. */
const LETTER_WIDTHS: readonly (readonly [letters: RegExp, width: number])[] = [
  [/[ ijlI.,:;'’!|]/, 4.2],
  [/[ftr()/1-]/, 6.3],
  [/[mwMW%]/, 14.2],
  [/[A-Z]/, 11],
]
const USUAL_ADVANCE = 9.5

const readNumbers = (text: string | null): number[] => (text?.match(/-?[\d.]+(?:e-?\d+)?/g) ?? []).map(Number)

function readPoints(text: string | null): Point[] {
  const numbers = readNumbers(text)
  return numbers.flatMap((x, index) => (index % 2 === 0 ? { x, y: numbers[index + 1]! } : []))
}

/** Samples an arrow, which consists of absolute lines and cubic curves. */
function sampleArrow(path: Element): Point[] {
  const [first, ...commands] = path.getAttribute('d')!.split(/(?=[A-Za-z])/)
  const unknown = commands.find((command) => !/^[LC]/.test(command))
  if (unknown) throw new Error(`An arrow has the path command “${unknown}”. Add it to svg-geometry.ts.`)
  const segments = commands.map((command) => readPoints(command) as unknown as Segment)
  return [...samplePath({ start: readPoints(first!)[0]!, segments }), segments.at(-1)!.at(-1)!]
}

const listSteps = (points: readonly Point[]): number[] => points.slice(1).map((to, i) => distance(points[i]!, to))

function getTotalLength(this: Element): number {
  return listSteps(sampleArrow(this)).reduce((sum, step) => sum + step, 0)
}

function getPointAtLength(this: Element, length: number): Point {
  const points = sampleArrow(this)
  let left = length
  for (const [index, step] of listSteps(points).entries()) {
    if (left < step) return between(points[index]!, points[index + 1]!, left / step)
    left -= step
  }
  return points.at(-1)!
}

/** Implements `getBBox` for rendering without a browser. It supports a rectangle, a polygon and a cylinder. */
function getBBox(this: Element): Pick<DOMRect, 'x' | 'y' | 'width' | 'height'> {
  if (this.localName === 'polygon') {
    const points = readPoints(this.getAttribute('points'))
    const xs = points.map(({ x }) => x)
    const ys = points.map(({ y }) => y)
    const x = Math.min(...xs)
    const y = Math.min(...ys)
    return { x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y }
  }
  if (this.localName === 'path') {
    const [, lid = 0, radius = 0, ...rest] = readNumbers(this.getAttribute('d'))
    return { x: 0, y: 0, width: 2 * radius, height: 2 * lid - rest.at(-1)! }
  }
  const read = (name: string): number => Number(this.getAttribute(name))
  return { x: read('x'), y: read('y'), width: read('width'), height: read('height') }
}

const measureText = (text: string) => ({
  width: [...text].reduce(
    (sum, letter) => sum + (LETTER_WIDTHS.find(([set]) => set.test(letter))?.[1] ?? USUAL_ADVANCE),
    0,
  ),
})

/** Gives a DOM without layout the measurements that `decorateDiagram` takes. The widths of text are estimates. */
export function addGeometry(): void {
  const create = (name: string) => Object.getPrototypeOf(document.createElementNS('http://www.w3.org/2000/svg', name))
  Object.assign(create('path'), { getTotalLength, getPointAtLength })
  for (const name of ['path', 'polygon', 'rect']) Object.assign(create(name), { getBBox })
  Object.assign(Object.getPrototypeOf(document.createElement('canvas')), { getContext: () => ({ measureText }) })
}
