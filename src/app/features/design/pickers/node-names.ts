import type { DesignParts } from '../../../../contract/design-parts.ts'
import { labelLines } from '../../../../machine/mermaid-text.ts'

/** Returns the first line of a state's or node's label, with its name if another one starts with the same line. */
export function nameNode({ nodes }: DesignParts, name: string): string {
  const titles = nodes.map(({ label }) => labelLines(label)[0])
  const title = titles[nodes.findIndex((node) => node.name === name)] || name
  return titles.indexOf(title) === titles.lastIndexOf(title) ? title : `${title} (${name})`
}
