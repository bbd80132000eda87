import '@fontsource-variable/inter'
import mermaid from 'mermaid'
import { type RenderedSvg, renderSvg } from '../draw.ts'
import type { LayoutName } from '../drawing-options.ts'
import { render } from './elk-layout.ts'

mermaid.registerLayoutLoaders([{ name: 'side-labels', loader: async () => ({ render }) }])

/** Browser entry point of `npm run regenerate`. */
export const prerender = (source: string, layout: LayoutName): Promise<RenderedSvg> =>
  renderSvg(source, 'side-labels', layout)
