import { expect, type Locator, type Page } from '@playwright/test'
import type { Param } from '../src/contract/param.ts'
import { type MermaidSource, toMermaid } from '../src/machine/mermaid.ts'
import { catalog, openView } from './page.ts'

export type Lab = (typeof catalog)[number]
export type Diagram = Lab['diagrams'][number]

/** Every diagram that has a tab. `kinds` has one of each kind, because Mermaid uses a different renderer for each. */
export const diagrams = catalog.flatMap((lab) =>
  lab.diagrams.filter(({ key }) => !lab.layout.statusOnly?.includes(key)).map((diagram: Diagram) => ({ lab, diagram })),
)
export const kinds = new Map(
  diagrams.map((entry) => [entry.lab.partRegistry.diagrams[entry.diagram.key].kind as string, entry]),
)

/** Returns the Mermaid source of a diagram under the lab's first preset. */
export function declared(lab: Lab, diagram: Diagram, oneLoop = false): MermaidSource {
  const params = Object.entries(lab.params as Readonly<Record<string, Param>>)
  const values = {
    ...Object.fromEntries(params.map(([name, param]) => [name, param.default])),
    ...lab.presets[0]?.params,
  }
  const omit = [
    ...(diagram.omits?.(values as never, () => false) ?? []),
    ...(diagram.unselected?.(values as never) ?? []),
  ]
  return toMermaid(lab.partRegistry.diagrams[diagram.key], { omit, mergeSelfLoops: oneLoop })
}

/** Opens a diagram's tab and waits until it is rendered. */
export async function show(page: Page, diagram: Diagram): Promise<Locator> {
  await openView(page, diagram.tab)
  const root = page.locator(`[data-diagram="${diagram.key}"]`)
  await expect(root.locator('svg.d-drawing')).toBeVisible({ timeout: 20_000 })
  return root
}

/** Returns the keys of the parts or states in a rendered diagram. */
export const keysIn = (root: Locator, name: 'part' | 'state'): Promise<string[]> =>
  root
    .locator(`[data-${name}]`)
    .evaluateAll((elements, key) => [...new Set(elements.map((one) => (one as SVGElement).dataset[key] ?? ''))], name)
