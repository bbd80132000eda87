import type { MermaidConfig } from 'mermaid'
import { FONT_SIZE, type LayoutName } from './drawing-options.ts'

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
