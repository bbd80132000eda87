import '@fontsource-variable/inter'
import { type RenderedSvg, renderSvg } from '../draw.ts'
import type { LayoutName } from '../drawing-options.ts'
import type { LayoutHints } from './hints.ts'
import { createLayoutPlugin } from './layout-plugin.ts'
import { stackSequence } from './sequence.ts'

export interface CheckedSvg extends RenderedSvg {
  /** The arrows that cover or touch something. */
  readonly defects: readonly string[]
}

/** Browser entry point of `npm run regenerate`. */
export async function prerender(source: string, layout: LayoutName, hints: LayoutHints): Promise<CheckedSvg> {
  const defects: string[] = []
  const plugin = createLayoutPlugin(hints, (arrow) => defects.push(arrow))
  const drawing = await renderSvg(source, plugin, layout)
  if (source.startsWith('sequenceDiagram')) return { ...stackSequence(drawing), defects }
  return { ...(source.startsWith('stateDiagram') ? trimMargin(drawing) : drawing), defects }
}

/** Mermaid has no setting for a state diagram's margin, which is this much wider than a flowchart's. */
const EXCESS_MARGIN = 4

function trimMargin({ svg, width, height }: RenderedSvg): RenderedSvg {
  const size = { width: width - 2 * EXCESS_MARGIN, height: height - 2 * EXCESS_MARGIN }
  const inset = (coordinate: string): string => (Number(coordinate) + EXCESS_MARGIN).toFixed(1)
  const viewBox = (_: string, x: string, y: string): string =>
    `viewBox="${inset(x)} ${inset(y)} ${size.width} ${size.height}"`
  return { ...size, svg: svg.replace(/viewBox="(\S+) (\S+) [^"]*"/, viewBox) }
}
