import { type ReactNode, useRef } from 'react'
import { useFrequentFrames } from './motion.ts'
import { SpokenList } from './spoken/SpokenList.tsx'
import { useSize } from './use-width.ts'
import './plot.css'

/** Renders content for the available size in pixels. */
type PlotRenderer = (width: number, height: number) => ReactNode

interface PlotProps {
  /** Minimum height. Inside a card, the plot fills the remaining space. */
  readonly height: number
  /** Set if the plot changes in steps, or so slowly that the usual playback steps show it smoothly. */
  readonly isSteady?: boolean
  /** Tells screen readers what is drawn. Build it with the functions in `spoken/`. */
  readonly describe: () => readonly string[]
  readonly children: PlotRenderer
  /** Content layered over the SVG, such as drag handles. */
  readonly overlay?: PlotRenderer | undefined
}

/** An SVG that fills its container. Screen readers get its description instead. */
export function Plot({ children, describe, height: min, isSteady = false, overlay }: PlotProps) {
  useFrequentFrames(!isSteady)
  const container = useRef<HTMLDivElement>(null)
  const [width, height] = useSize(container)
  return (
    <div className="plot" ref={container} style={{ minHeight: min }}>
      <SpokenList write={describe} />
      {width > 0 && (
        <svg width={width} height={height} aria-hidden>
          {children(width, height)}
        </svg>
      )}
      {width > 0 && overlay?.(width, height)}
    </div>
  )
}
