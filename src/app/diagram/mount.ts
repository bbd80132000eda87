import { type DiagramGraphics, decorateDiagram } from './decorate.ts'
import type { LiveDiagramOptions, LiveDiagramSettings } from './diagram-frame.ts'
import { attachInteraction, type DiagramHandlers, nameTargets } from './interaction.ts'
import type { DiagramLayout } from './layouts.ts'
import { createLiveDrawing, type LiveDrawing } from './live.ts'
import { createPanZoom, type PanZoom } from './pan-zoom.ts'

/** A live diagram in the document. */
export interface MountedDiagram {
  readonly graphics: DiagramGraphics
  readonly live: LiveDrawing
  readonly view: PanZoom
  dispose(): void
}

export interface MountOptions extends LiveDiagramOptions {
  readonly settings: LiveDiagramSettings
  /** Undefined for a read-only diagram. */
  readonly interaction: DiagramHandlers | undefined
}

/** Inserts a layout into `frame` and makes it live and interactive. */
export function mountDiagram(frame: HTMLElement, layout: DiagramLayout, options: MountOptions): MountedDiagram {
  const svg = insert(frame, layout.svg)
  svg.dataset['layout'] = layout.layout
  const graphics = decorateDiagram(svg, options.definition, layout)
  const { interaction, definition } = options
  const rename = (labelOf: (part: string, from: string) => string, keepsFocused = false): void =>
    interaction && nameTargets(graphics, interaction, labelOf, keepsFocused)
  rename((part) => definition.partText(part).label ?? '')
  const live = createLiveDrawing(graphics, options, options.settings, rename)
  const view = createPanZoom(frame, svg, graphics, options.definition.kind === 'sequence')
  const release = interaction && attachInteraction(graphics, interaction)
  return {
    graphics,
    live,
    view,
    dispose() {
      live.dispose()
      view.dispose()
      release?.()
      svg.remove()
    },
  }
}

function insert(frame: HTMLElement, text: string): SVGSVGElement {
  const parsed = new DOMParser().parseFromString(text, 'image/svg+xml').documentElement
  const svg = document.importNode(parsed, true) as unknown as SVGSVGElement
  svg.setAttribute('class', 'd-drawing')
  frame.append(svg)
  return svg
}
