import { expect, test } from 'vitest'
import type { AnyLab } from '../../src/contract/lab.ts'
import { loadLabs } from '../../src/labs/catalog.ts'
import type { DiagramDefinition } from '../../src/machine/mermaid.ts'
import type { Tone } from '../../src/machine/part.ts'

interface Named {
  readonly label: string
  readonly tone?: Tone | undefined
}

/** A rejection has the colour of a failure, with hatching. */
const colourOf = (tone: Tone): Tone => (tone === 'refused' ? 'failed' : tone)

const listStates = ({ partRegistry }: AnyLab): readonly Named[] =>
  Object.values<DiagramDefinition>(partRegistry.diagrams).flatMap((diagram): readonly Named[] => {
    if (diagram.kind === 'machine') return Object.values(diagram.states)
    return diagram.kind === 'flow' ? Object.values(diagram.nodes) : []
  })

test.each(await loadLabs())('$id gives a name one colour in its diagrams, metrics and bars', (lab) => {
  // The colours of lines also tell strategies and nodes apart.
  const bars = lab.charts.flatMap(({ kind, series }) => (kind === 'bars' ? series : []))
  const colours = new Map<string, Tone>()
  for (const { label, tone = 'plain' } of [...listStates(lab), ...lab.metrics, ...bars]) {
    if (tone === 'plain') continue
    const name = label.toLowerCase()
    if (!colours.has(name)) colours.set(name, colourOf(tone))
    expect(colourOf(tone), label).toBe(colours.get(name))
  }
})
