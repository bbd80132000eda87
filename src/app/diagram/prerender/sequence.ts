import { lineHeight, setTextLines, svgElement } from '../../ui/svg-element.ts'
import type { RenderedSvg } from '../draw.ts'
import { messageTexts } from '../parts.ts'
import { measureText, wrapToWidth } from '../text-metrics.ts'

/** In drawing units: below each row, and between a label and its arrow or a title and its border. */
const GAP = 7
/** How far an arrow reaches below its start. */
const ARROW_DEPTH = { straight: 5, toSelf: 25 }

/** A message, the header of a branch or the end of a frame. */
interface Row {
  /** Where Mermaid put it. */
  readonly y: number
  /** Moves the row's top, and returns its height. */
  place(top: number): number
}

const read = (element: Element | null | undefined, name: string): number => Number(element?.getAttribute(name))

function moveLine(line: Element, y: number): void {
  for (const end of ['y1', 'y2']) line.setAttribute(end, String(y))
}

/** A participant's message to itself is a path, and any other is a line. */
function toMessageRow(arrow: SVGElement): Row {
  const path = arrow.getAttribute('d')
  const y = path ? Number(/,([\d.]+)/.exec(path)?.[1]) : read(arrow, 'y1')
  const labelHeight = messageTexts(arrow).length * lineHeight + GAP
  return {
    y,
    place(top) {
      const shift = (_: string, old: string): string => `,${Number(old) - y + top + labelHeight}`
      if (path) arrow.setAttribute('d', path.replace(/,([\d.]+)/g, shift))
      else moveLine(arrow, top + labelHeight)
      return labelHeight + (path ? ARROW_DEPTH.toSelf : ARROW_DEPTH.straight)
    },
  }
}

/** Gives each branch a header across its frame, so that no lifeline runs through its condition. */
function toFrameRows(frame: Element): readonly Row[] {
  const lines = [...frame.querySelectorAll('.loopLine')]
  const [first, right, bottom, left, ...dividers] = lines
  const kind = frame.querySelector('.labelText')?.textContent ?? ''
  const titles = [...frame.querySelectorAll('.loopText, .sectionTitle')].map(({ textContent }) => textContent)
  const conditions = titles.join(' ').match(/(?<=\[)[^\]]*/g) ?? []
  const x = read(left, 'x1')
  const width = read(right, 'x1') - x
  frame.replaceChildren(...lines)
  const placeHeader = (index: number, line: Element, y: number): number => {
    const keyword = index > 0 && kind === 'alt' ? 'else' : kind
    const indent = 2 * GAP + measureText(keyword, 600)
    const condition = wrapToWidth(conditions[index] ?? '', width - indent - GAP)
    const height = condition.length * lineHeight + GAP
    const name = svgElement('text', { class: 'd-head-name' })
    const title = svgElement('text', { class: 'd-condition' })
    setTextLines(name, [keyword], x + GAP, y + height / 2)
    setTextLines(title, condition, x + indent, y + height / 2)
    frame.prepend(svgElement('rect', { class: 'labelBox', x, y, width, height }), name, title)
    moveLine(line, y)
    return height
  }
  const placeEnd = (y: number): number => {
    moveLine(bottom!, y)
    for (const side of [left!, right!]) {
      side.setAttribute('y1', String(read(first, 'y1')))
      side.setAttribute('y2', String(y))
    }
    return 0
  }
  return [
    ...[first!, ...dividers].map((line, i): Row => ({ y: read(line, 'y1'), place: (y) => placeHeader(i, line, y) })),
    { y: read(bottom, 'y1'), place: placeEnd },
  ]
}

/** Stacks the rows of a sequence diagram closely. Mermaid has no layout plugins for this kind of diagram. */
export function stackSequence({ svg: markup, width }: RenderedSvg): RenderedSvg {
  const svg = new DOMParser().parseFromString(markup, 'image/svg+xml').querySelector('svg')!
  const rows = [
    ...[...svg.querySelectorAll<SVGElement>('[data-et="message"]')].map(toMessageRow),
    ...[...svg.querySelectorAll('[data-et="control-structure"]')].flatMap(toFrameRows),
  ]
  let top = read(svg.querySelector('.actor-line'), 'y1') + GAP
  for (const row of rows.toSorted((a, b) => a.y - b.y)) top += row.place(top) + GAP
  const view = svg.viewBox.baseVal
  view.height = top - view.y
  return { svg: new XMLSerializer().serializeToString(svg), width, height: view.height }
}
