import type { AnyLab } from '../../../../contract/lab.ts'
import type { ParamValues } from '../../../../contract/param.ts'
import { decorateDiagram } from '../../../diagram/decorate.ts'
import { setEdgeLabel } from '../../../diagram/edge-graphics.ts'
import { type DiagramLayout, type PrerenderedDrawing, selectPrerendered } from '../../../diagram/layouts.ts'
import { formatEdgeLabels, getDiagramDefinition, getDrawingName, type LabDiagram } from '../../../diagram/source.ts'
import { findOverviewDiagram, listLabelSettings, listUnusedEdges } from './diagram-facts.ts'

/** The parts of a drawing that show only a run, a selection or the focus. */
const LIVE_PARTS =
  '.d-hit, .d-ring, .d-gap, .d-stop, .d-cross, .d-count, .d-note, .d-fill, .d-overlay, .d-time, .d-header-note'

/** What a poster needs from the checkout. */
export interface DiagramFiles {
  readDrawings(name: string): readonly PrerenderedDrawing[]
  /** The rules for a drawing and its tones. */
  readonly styles: string
}

function drawLayout(
  lab: AnyLab,
  diagram: LabDiagram,
  params: ParamValues,
  layout: DiagramLayout,
  parent: Element,
): void {
  parent.insertAdjacentHTML('beforeend', layout.svg)
  const svg = parent.lastElementChild as SVGSVGElement
  const { lines, missing } = decorateDiagram(svg, getDiagramDefinition(lab, diagram), layout)
  if (missing.length > 0) throw new Error(`The drawing of ${lab.id} lacks ${missing.join(', ')}.`)
  const labels = formatEdgeLabels(lab, diagram, params)
  const settings = listLabelSettings(lab, params, diagram)
  for (const line of lines) {
    const label = labels[line.labelKey]
    if (label !== undefined) setEdgeLabel(line, line.labelKey, label)
  }
  for (const part of svg.querySelectorAll(LIVE_PARTS)) part.remove()
  for (const element of [svg, ...svg.querySelectorAll('*')].reverse()) {
    for (const name of element.getAttributeNames()) if (/^(data-|xmlns)/.test(name)) element.removeAttribute(name)
    if (element.localName === 'g' && !element.firstChild) element.remove()
  }
  for (const { label, labelKey } of lines)
    if (settings[labelKey]) label?.group.setAttribute('data-settings', settings[labelKey].join(' '))
  svg.setAttribute('class', 'd-drawing')
  svg.setAttribute('data-layout', layout.layout)
}

/** Keeps the rules of a flat style sheet that name only classes of the markup, and no interaction. */
function selectRules(styles: string, markup: string): string {
  const classes = new Set([...markup.matchAll(/class="([^"]*)"/g)].flatMap(([, names = '']) => names.split(' ')))
  const applies = (selector: string): boolean => {
    const required = selector.replace(/:(is|not|where)\(.*\)/, '')
    const listed = /:(?:is|where)\(([^()]*)\)/.exec(selector)?.[1]?.split(',') ?? ['']
    const isUsed = (text: string) => [...text.matchAll(/\.([\w-]+)/g)].every(([, name = '']) => classes.has(name))
    return !/:hover|:focus|\[/.test(selector) && isUsed(required) && listed.some(isUsed)
  }
  const rules = styles.replace(/\/\*.*?\*\//gs, '').matchAll(/([^{}]+)(\{[^{}]*\})/g)
  return [...rules]
    .flatMap(([rule, selectors = '']) => (selectors.split(',\n').some(applies) ? rule : []))
    .join('')
    .replace(/\s*\n\s*/g, '')
}

/** Draws the Overview's diagram for these settings in each of its layouts, with no state marked. It needs a DOM. */
export function drawStaticDiagram(
  lab: AnyLab,
  params: ParamValues,
  { readDrawings, styles }: DiagramFiles,
  diagram = findOverviewDiagram(lab, params),
): string {
  const variant = { compact: true, omit: listUnusedEdges(diagram, params) }
  const layouts = selectPrerendered(readDrawings(getDrawingName(lab, diagram)), lab, diagram, variant)
  // A new lab has no drawing until `npm run regenerate` has run.
  if (layouts.length === 0) return ''
  const element = document.createElement('div')
  for (const layout of layouts) drawLayout(lab, diagram, params, layout, element)
  const markup = element.innerHTML.replace(/(\.\d)\d{6,}/g, '$1').replace(/><\/(path|rect|circle|polygon)>/g, '/>')
  element.innerHTML = ''
  element.className = 'poster-diagram'
  element.setAttribute('role', 'img')
  element.setAttribute('aria-label', getDiagramDefinition(lab, diagram).title)
  // A host's Content Security Policy may forbid a `style` element.
  element.setAttribute('data-styles', selectRules(styles, markup))
  return element.outerHTML.replace(/<\/div>$/, (end) => markup + end)
}
