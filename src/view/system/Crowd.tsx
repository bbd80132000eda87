import { memo, useRef } from 'react'
import type { Tone } from '../../machine/part.ts'
import { useSize } from '../use-width.ts'
import './pieces.css'

interface CrowdProps {
  readonly count: number
  /** The count that fills the space. If fewer figures fit, each stands for several people. */
  readonly capacity: number
  readonly tone?: Tone | undefined
}

/** The space for one figure, in pixels. */
const WIDTH = 13
const HEIGHT = 16
const FIGURE = 'm2.5 3a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0m-2.5 10v-2a5 4.5 0 0 1 10 0v2z'

/** People who are waiting, piled up from the bottom. Hidden from screen readers, so show the count as text. */
export const Crowd = memo(function Crowd({ capacity, count, tone }: CrowdProps) {
  const box = useRef<HTMLDivElement>(null)
  const [width, height] = useSize(box)
  const columns = Math.floor(width / WIDTH)
  const places = columns * Math.floor(height / HEIGHT)
  const figures = Array.from(
    { length: Math.min(places, count, Math.ceil((count * places) / capacity)) },
    (_, i) => `M${(i % columns) * WIDTH} ${height + 2 - (Math.floor(i / columns) + 1) * HEIGHT}${FIGURE}`,
  )
  return (
    <div ref={box} className="crowd" data-tone={tone}>
      <svg width={width} height={height} aria-hidden="true">
        <path d={figures.join('')} />
      </svg>
    </div>
  )
})
