import { runAnimationFrom } from '../../view/motion.ts'
import { svgElement } from '../ui/svg-element.ts'

/** Distance between the sampled points of an edge, in drawing units. */
const SAMPLE_DISTANCE = 10
/** Wall-clock time to travel one edge. A path of several edges takes twice as long. */
const DOT_TRAVEL_MS = 600

/** Moves the dot along consecutive edges, from `elapsed` wall-clock milliseconds after they were taken. */
type MoveDot = (lines: readonly SVGPathElement[], elapsed: number) => void

/** Adds the dot that travels along the latest transition to a diagram's top layer. */
export function createTransitionDot(overlay: SVGGElement): MoveDot {
  const tracks = new WeakMap<SVGPathElement, Keyframe[]>()
  const disc = svgElement('circle', { class: 'd-token' })
  overlay.append(disc)
  const trackOf = (line: SVGPathElement): Keyframe[] => {
    if (!tracks.has(line)) tracks.set(line, measure(line))
    return tracks.get(line)!
  }
  let route: readonly SVGPathElement[] = []
  let animation: Animation | undefined
  return (lines, elapsed) => {
    const duration = DOT_TRAVEL_MS * Math.min(2, lines.length)
    if (lines.length !== route.length || lines.some((line, index) => line !== route[index])) {
      animation?.cancel()
      animation = undefined
      route = lines
    }
    // After a rewind, an edge that has not been taken yet has no finite time.
    if (lines.length === 0 || !Number.isFinite(elapsed) || elapsed >= duration) return
    animation ??= disc.animate(lines.flatMap(trackOf), duration)
    runAnimationFrom(animation, elapsed)
  }
}

/** Samples an edge in root coordinates. Dagre gives composite states their own coordinate system. */
function measure(line: SVGPathElement): Keyframe[] {
  const [x, y] = originOf(line)
  return Array.from({ length: Math.max(2, line.getTotalLength() / SAMPLE_DISTANCE) }, (_, step) => {
    const point = line.getPointAtLength(step * SAMPLE_DISTANCE)
    return { transform: `translate(${point.x + x}px, ${point.y + y}px)`, opacity: 1 }
  })
}

/** Sums the translations of an element's ancestors. Reading attributes avoids forcing layout. */
function originOf(element: Element): readonly [number, number] {
  let x = 0
  let y = 0
  for (let group = element.parentElement; group; group = group.parentElement) {
    const [dx = 0, dy = 0] =
      group
        .getAttribute('transform')
        ?.match(/-?[\d.]+/g)
        ?.map(Number) ?? []
    x += dx
    y += dy
  }
  return [x, y]
}
