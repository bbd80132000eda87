import { DESIGN } from '../../contract/design/design-slot.ts'
import type { AnyLab } from '../../contract/lab.ts'
import { isCrowded, type LineLengths, type MermaidSource } from '../../machine/mermaid.ts'
import { getFirstDrawingUrl } from '../ui/first-picture.ts'
import { LAYOUTS, type LayoutName } from './drawing-options.ts'
import type { RenderedSvg } from './graph-markup.ts'
import { restoreRepeatedSvgs } from './repeated-svg.ts'
import {
  type DiagramVariant,
  diagramSource,
  getDiagramDefinition,
  getDrawingName,
  type LabDiagram,
  variantKey,
} from './source.ts'
import { loadDiagramFont } from './text-metrics.ts'

/** An entry of a file in `public/drawings`. */
export interface PrerenderedDrawing extends RenderedSvg {
  /** The `variantKey` at the time of rendering. It no longer matches once the diagram has changed. */
  readonly key: string
  readonly omit: readonly string[]
  readonly layout: LayoutName
  /** Hash of all rendering inputs, which lets `npm run regenerate` skip unchanged drawings. */
  readonly inputHash: string
}

/** One arrangement of a diagram, ready to be mounted. */
export interface DiagramLayout extends RenderedSvg {
  readonly layout: LayoutName
  /** Replaces the line lengths of `layout`. */
  readonly wrap?: LineLengths
  /** The Mermaid source from which the SVG was rendered. */
  readonly drawing: MermaidSource
  /** The subset of `drawing` to display. Other nodes and edges are removed from the SVG. */
  readonly visible: MermaidSource
}

/** In a narrower window, in pixels, a diagram that is rendered in the page also gets a layout with short lines. */
const NARROW_WINDOW = 480

/** Caches an async function by its arguments. Failures are not cached. */
function memoize<Args extends string[], T>(load: (...args: Args) => Promise<T>): (...args: Args) => Promise<T> {
  const cache = new Map<string, Promise<T>>()
  return (...args) => {
    const key = args.join()
    const result = cache.get(key) ?? load(...args)
    cache.set(key, result)
    result.catch(() => cache.delete(key))
    return result
  }
}

const fetchDrawings = memoize(async (url: string) =>
  restoreRepeatedSvgs<PrerenderedDrawing>(await (await fetch(url)).json()),
)
const renderInPage = memoize(async (source: string, layout: LayoutName) => {
  const { renderSvg } = await import('./draw.ts')
  return renderSvg(source, layout)
})

/** Returns the layouts of the smallest up-to-date prerendered drawing that contains all the required transitions. */
export function selectPrerendered(
  drawings: readonly PrerenderedDrawing[],
  lab: AnyLab,
  diagram: LabDiagram,
  variant: DiagramVariant,
): DiagramLayout[] {
  const match = drawings
    .filter(({ omit }) => omit.every((part) => variant.omit.includes(part) && !variant.reserved?.includes(part)))
    .sort((a, b) => b.omit.length - a.omit.length)
    .find(({ key, omit }) => key === variantKey(lab, diagram, { ...variant, omit }))
  if (!match) return []
  const options = { ...variant, mergeParallel: isCrowded(getDiagramDefinition(lab, diagram), match.omit) }
  const drawing = diagramSource(lab, diagram, { ...options, omit: match.omit })
  const visible = diagramSource(lab, diagram, options)
  return drawings.filter(({ key }) => key === match.key).map((entry) => ({ ...entry, drawing, visible }))
}

const fetchOrNone = async (url: string | undefined): Promise<readonly PrerenderedDrawing[]> =>
  url ? fetchDrawings(url).catch(() => []) : []

/** Reads the drawings that come with Play's first picture, while that is pending. */
export const fetchFirstDrawings = (): Promise<readonly PrerenderedDrawing[]> => fetchOrNone(getFirstDrawingUrl())

async function fetchAllDrawings(lab: AnyLab, diagram: LabDiagram): Promise<readonly PrerenderedDrawing[]> {
  const { drawingUrls } = await import('./drawing-urls.ts')
  return fetchOrNone(drawingUrls[getDrawingName(lab, diagram)])
}

/**
 * Loads pre-rendered layouts for Play's first picture, without waiting for the font. A link may need other arrows
 * than Play opens with.
 */
export async function loadFirstLayouts(
  lab: AnyLab,
  diagram: LabDiagram,
  variant: DiagramVariant,
): Promise<readonly DiagramLayout[]> {
  if (!getFirstDrawingUrl()) return []
  const opening = selectPrerendered(await fetchFirstDrawings(), lab, diagram, variant)
  return opening.length > 0 ? opening : selectPrerendered(await fetchAllDrawings(lab, diagram), lab, diagram, variant)
}

/**
 * Loads the layouts of a variant. Without a pre-rendered drawing, as for a user's design, Mermaid renders them in the
 * page and reserves space for `notes`.
 */
export async function loadLayouts(
  lab: AnyLab,
  diagram: LabDiagram,
  variant: DiagramVariant,
  notes: Readonly<Record<string, string>>,
): Promise<readonly DiagramLayout[]> {
  const [drawings] = await Promise.all([fetchAllDrawings(lab, diagram), loadDiagramFont()])
  const layouts = selectPrerendered(drawings, lab, diagram, variant)
  if (layouts.length > 0) return layouts
  const names: LayoutName[] =
    getDiagramDefinition(lab, diagram).kind === 'sequence'
      ? ['tall', 'narrow']
      : ['wide', 'tall', ...(innerWidth < NARROW_WINDOW ? (['narrow'] as const) : [])]
  for (const layout of names) {
    // The labels of a user's state machine are sentences, which short lines would turn into columns.
    const hasSentences = diagram.key === DESIGN && getDiagramDefinition(lab, diagram).kind === 'machine'
    const { wrap } = LAYOUTS[hasSentences && layout === 'wide' ? 'tall' : layout]
    const drawing = diagramSource(lab, diagram, {
      ...variant,
      ...LAYOUTS[layout],
      wrap,
      samples: [{ notes }],
    })
    layouts.push({ ...(await renderInPage(drawing.text, layout)), layout, wrap, drawing, visible: drawing })
  }
  return layouts
}
