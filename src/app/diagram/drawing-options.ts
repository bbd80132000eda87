import type { MermaidConfig } from 'mermaid'
import type { MermaidOptions } from '../../machine/mermaid.ts'

/** The Mermaid version that rendered `public/drawings`. A test compares it with the installed version. */
export const MERMAID_VERSION = '12.3.0'

/** Increase this after changing `minify-svg.ts` or the layout in `prerender/`, so that all drawings are rendered again. */
export const RENDERER_REVISION = 10

/** Text size in drawing units. */
export const FONT_SIZE = 16
export const DIAGRAM_FONT = `${FONT_SIZE}px "Inter Variable", sans-serif`

/** Space between a label's text and its outline, in drawing units. */
export const PILL_PADDING = { x: 6, y: 3 }
/** Room for a guard's present value, next to its label. */
export const PROGRESS_SIZE = { width: 112, height: 18 }

/** The ways to arrange a diagram, in order of preference. The page shows the one that fits with the largest text. */
export const LAYOUTS = {
  wide: { direction: 'LR', wrap: { node: 15, edge: 13 } },
  tall: { direction: 'TB', innerDirection: 'LR', wrap: { node: 28, edge: 22 } },
  flat: { direction: 'TB', innerDirection: 'LR', wrap: { node: 44, edge: 32 } },
  medium: { direction: 'TB', wrap: { node: 18, edge: 15 } },
  narrow: { direction: 'TB', wrap: { node: 11, edge: 9 } },
  closed: { direction: 'TB', innerDirection: 'LR', closedComposites: true, wrap: { node: 28, edge: 11 } },
  folded: { direction: 'TB', wrap: { node: 17, edge: 12 } },
} as const satisfies Record<string, MermaidOptions>

export type LayoutName = keyof typeof LAYOUTS

/** Mermaid's own layout, or the name under which one of our plugins is registered. */
export type LayoutEngine = 'dagre' | 'plugin'

/** Returns Mermaid's layout configuration. Colours come from `drawing.css`. */
export function mermaidConfig(source: string, engine: LayoutEngine, layout: LayoutName) {
  // Labels are already wrapped. Dagre draws them on top of their edges, so leave enough space for the line to show.
  const spacing = { wrappingWidth: 600, minNodeWidth: 40, nodeSpacing: 32, rankSpacing: 60 }
  const participants = source.match(/^ {2}participant .*/gm) ?? []
  const participantLines = Math.max(1, ...participants.map((line) => line.split('<br/>').length))
  // Three participants leave width to spare on a phone.
  const phoneMargin = participants.length === 3 ? 80 : 12
  return {
    startOnLoad: false,
    layout: engine,
    look: 'classic',
    theme: 'base',
    htmlLabels: false,
    securityLevel: 'strict',
    deterministicIds: true,
    fontFamily: '"Inter Variable", sans-serif',
    fontSize: FONT_SIZE,
    themeVariables: { fontSize: `${FONT_SIZE}px` },
    state: { ...spacing, ...(engine === 'dagre' && { minNodeWidth: 120 }) },
    flowchart: {
      ...spacing,
      padding: 11,
      diagramPadding: 4,
      // Dagre leaves no space for a group's title, and rotates a group that no edge leaves.
      ...(engine === 'dagre' && { inheritDir: true, subGraphTitleMargin: { top: 0, bottom: 20 } }),
    },
    sequence: {
      mirrorActors: false,
      width: 80,
      height: 18 * (participantLines + 1),
      // Space the participants across about 720 px, so that the titles of alt and loop blocks fit on one line.
      actorMargin:
        layout === 'medium' || layout === 'narrow'
          ? phoneMargin
          : Math.max(12, 720 / Math.max(3, participants.length) - 100),
      messageMargin: 27,
      boxMargin: 8,
      boxTextMargin: 5,
      diagramMarginX: 8,
      diagramMarginY: 5,
      bottomMarginAdj: 5,
      labelBoxWidth: 44,
      labelBoxHeight: 21,
    },
  } as const satisfies MermaidConfig
}

/** A synchronous 53-bit hash (cyrb53), as 14 hexadecimal digits. */
export function fingerprint(text: string): string {
  let low = 0xdeadbeef
  let high = 0x41c6ce57
  for (let index = 0; index < text.length; index += 1) {
    const unit = text.charCodeAt(index)
    low = Math.imul(low ^ unit, 2654435761)
    high = Math.imul(high ^ unit, 1597334677)
  }
  low = Math.imul(low ^ (low >>> 16), 2246822507) ^ Math.imul(high ^ (high >>> 13), 3266489909)
  high = Math.imul(high ^ (high >>> 16), 2246822507) ^ Math.imul(low ^ (low >>> 13), 3266489909)
  return (4294967296 * (2097151 & high) + (low >>> 0)).toString(16).padStart(14, '0')
}
