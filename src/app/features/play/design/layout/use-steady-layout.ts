import { useMemo, useRef } from 'react'
import { DESIGN } from '../../../../../contract/design/design-slot.ts'
import { getDiagram } from '../../../../../contract/display/diagram.ts'
import type { AnyLab } from '../../../../../contract/lab.ts'
import type { DiagramEditor } from '../../../../diagram/diagram-props.ts'
import { renderSvg } from '../../../../diagram/draw.ts'
import { createFixedLayout } from '../../../../diagram/fixed-layout.ts'
import type { DiagramLayout } from '../../../../diagram/layouts.ts'
import { diagramSource, formatEdgeLabels, getDefaultParams } from '../../../../diagram/source.ts'
import { loadDiagramFont } from '../../../../diagram/text-metrics.ts'
import { arrange, type DrawnDesign, SHEETS } from './arrange.ts'
import { type Places, placeNodes } from './places.ts'

/** Collects what the layout needs to know of a design. `lab` has it installed. */
export function describeDrawn(lab: AnyLab, parts: DrawnDesign['parts'], notes: DrawnDesign['notes']): DrawnDesign {
  const diagram = lab.diagrams.find(({ key }) => key === DESIGN)!
  const labels = formatEdgeLabels(lab, diagram, getDefaultParams(lab))
  return {
    parts,
    notes,
    labels,
    definition: getDiagram(lab, DESIGN) as DrawnDesign['definition'],
    source: diagramSource(lab, diagram),
  }
}

/**
 * Lays out each version of a design with its boxes where they were in the one before. They start where they suit the
 * design `expected`, which leaves room for the arrows that are still to be drawn.
 */
export function useSteadyLayout(
  lab: AnyLab,
  text: string,
  review: NonNullable<AnyLab['designSlot']>['review'],
  expected = '',
): DiagramEditor['layOut'] {
  const latest = useRef<Places>(undefined)
  const planned = useMemo(() => {
    const parts = expected === '' ? undefined : review(expected).parts
    return parts && placeNodes(parts)
  }, [review, expected])
  return async (notes) => {
    const { parts } = review(text)
    const places = parts && placeNodes(parts, latest.current, planned)
    if (!places) return undefined
    latest.current = places
    await loadDiagramFont(text)
    const design = describeDrawn(lab, parts, notes)
    const { definition, source } = design
    if ((definition.kind === 'flow') !== (parts.kind === 'flowchart')) return undefined
    const layouts: DiagramLayout[] = []
    for (const layout of ['wide', 'tall'] as const) {
      const arrangement = arrange(design, places, layout)
      if (!arrangement && layout === (innerWidth > innerHeight ? 'wide' : 'tall')) return undefined
      const svg = arrangement && (await renderSvg(source.text, layout, createFixedLayout(arrangement)))
      if (svg)
        layouts.push({ ...svg, layout, wrap: SHEETS[definition.kind][layout].wrap, drawing: source, visible: source })
    }
    return layouts
  }
}
