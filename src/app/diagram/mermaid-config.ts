import type { MermaidConfig } from 'mermaid/slim'
import { FONT_SIZE, type LayoutName } from './drawing-options.ts'

/** The empty space to the left and right of a sequence diagram, in drawing units. */
export const SEQUENCE_MARGIN = 8

/** Returns Mermaid's layout configuration. Colours come from `drawing.css`. */
export function mermaidConfig(source: string, layout: LayoutName) {
  // Labels are already wrapped. They are drawn on top of their edges, so leave enough space for the line to show.
  const spacing = { wrappingWidth: 600, nodeSpacing: 32, rankSpacing: 60 }
  const participants = source.match(/^ {2}participant .*/gm) ?? []
  const participantLines = Math.max(1, ...participants.map((line) => line.split('<br/>').length))
  // Three participants leave width to spare on a phone.
  const phoneMargin = participants.length === 3 ? 80 : 12
  return {
    // Mermaid's colours are not used, but its theme also sets the padding of shapes.
    theme: 'base',
    curve: 'basis',
    securityLevel: 'strict',
    themeVariables: { fontSize: `${FONT_SIZE}px` },
    state: { ...spacing, minNodeWidth: 120 },
    // Without `inheritDir`, Mermaid rotates a subgraph that has no edge to the outside.
    flowchart: {
      ...spacing,
      minNodeWidth: 40,
      padding: 11,
      diagramPadding: 4,
      inheritDir: true,
      groupTitlePosition: 'top-left',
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
      boxMargin: 8,
      boxTextMargin: 5,
      diagramMarginX: SEQUENCE_MARGIN,
      diagramMarginY: 5,
      labelBoxWidth: 44,
    },
  } as const satisfies MermaidConfig
}
