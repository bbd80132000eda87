import { createMermaid, type InitializeConfig, type LaidOut, type Prepared } from 'mermaid/slim'
import { lineHeight } from '../ui/svg-element.ts'
import type { LayoutName } from './drawing-options.ts'
import { mermaidConfig } from './mermaid-config.ts'
import { measureText } from './text-metrics.ts'

/** A source text that Mermaid has parsed. */
export interface MermaidDiagram {
  readonly prepared: Prepared
  /** Runs Mermaid's own layout. */
  layOut(): { readonly laidOut: LaidOut; readonly svg: string }
}

/** Gives Mermaid the page's text measurements, so that it reserves the space that a label takes when drawn. */
const measurer: NonNullable<InitializeConfig['measurer']> = {
  id: 'page',
  width: (text) => measureText(text),
  metrics: () => ({ ascent: lineHeight, descent: 0, lineHeight }),
}

/** The most recent layout. Mermaid passes it only to plugins, so the `read-layout` plugin saves it here. */
let latest: LaidOut | undefined

const mermaid = createMermaid()
const registered = mermaid.registerPlugins([
  { id: 'flowchart', loader: async () => (await import('@mermaid-js/diagram-flowchart')).flowchart },
  { id: 'sequence', loader: async () => (await import('@mermaid-js/diagram-sequence')).sequence },
  { id: 'state', loader: async () => (await import('@mermaid-js/diagram-state')).state },
  {
    id: 'read-layout',
    postLayout(laidOut: LaidOut): LaidOut {
      latest = laidOut
      return laidOut
    },
  },
])

/** Loads the source's type of diagram, and parses it. Rejects if the text does not parse. */
export async function parseDiagram(source: string, layout: LayoutName): Promise<MermaidDiagram> {
  await registered
  const options = { config: { ...mermaidConfig(source, layout), measurer } }
  return {
    prepared: await mermaid.prepare(source, options),
    layOut() {
      const { svg } = mermaid.renderSync(source, options)
      return { laidOut: latest!, svg }
    },
  }
}
