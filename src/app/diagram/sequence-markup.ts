import type { sequence } from '@mermaid-js/diagram-sequence'
import { labelLines } from '../../machine/mermaid-text.ts'
import { lineHeight, roundToTenth, setTextLines, svgElement } from '../ui/svg-element.ts'
import { formatPoint, type RenderedSvg, roundedElement, serializeSvg } from './graph-markup.ts'
import { SEQUENCE_MARGIN } from './mermaid-config.ts'
import { measureText, wrapToWidth } from './text-metrics.ts'

export type SequenceModel = Parameters<typeof sequence.layout>[0]
export type SequenceLayout = ReturnType<typeof sequence.layout>
type Statement = SequenceModel['statements'][number]

/** In drawing units: below each row, and between a label and its arrow or a title and its border. */
const GAP = 7
/** How far an arrow reaches below its start. */
const ARROW_DEPTH = { straight: 5, toSelf: 25 }
/** The width, in drawing units and without the margin, of the loop for a participant's message to itself. */
const LOOP_WIDTH = 40

/** The rows written so far. A row is a message, the header of a branch or the end of a frame. */
interface Stack {
  readonly layout: SequenceLayout
  readonly frames: SVGElement[]
  readonly messages: SVGElement[]
  top: number
  rowCount: number
}

/** Appends a row to a sequence diagram. Its id is its index, as in the Mermaid source that `toMermaid` writes. */
function addRow(stack: Stack, height: number): { readonly id: string; readonly top: number } {
  const row = { id: `i${stack.rowCount}`, top: stack.top }
  stack.top += height + GAP
  stack.rowCount += 1
  return row
}

function writeMessage(stack: Stack, { ast, text }: Extract<Statement, { kind: 'message' }>): void {
  const { startX, stopX, self } = stack.layout.messages.find((message) => message.ast === ast)!
  const lines = labelLines(text)
  const labelHeight = lines.length * lineHeight + GAP
  const { id, top } = addRow(stack, labelHeight + (self ? ARROW_DEPTH.toSelf : ARROW_DEPTH.straight))
  const y = top + labelHeight
  const at = (x: number, drop = 0): string => formatPoint({ x, y: y + drop })
  const d = `M${at(startX)}${self ? `C${at(self.right, -10)} ${at(self.right, 30)} ${at(startX, 20)}` : `L${at(stopX)}`}`
  stack.messages.push(
    ...lines.map(() => roundedElement('text', { class: 'messageText', x: (startX + stopX) / 2 })),
    svgElement('path', { 'data-et': 'message', 'data-id': id, d }),
  )
}

/** Gives each branch a header across its frame, so that no lifeline runs through its condition. */
function writeFrame(stack: Stack, { ast, fragment, sections }: Extract<Statement, { kind: 'fragment' }>): void {
  const { x, width } = stack.layout.fragments.find((frame) => frame.ast === ast)!
  const headers: SVGElement[] = []
  const [first = 0, ...dividers] = sections.map(({ label, statements }, index) => {
    const keyword = index > 0 && fragment === 'alt' ? 'else' : fragment
    const indent = 2 * GAP + measureText(keyword, 600)
    const condition = wrapToWidth(labelLines(label).join(' '), width - indent - GAP)
    const height = condition.length * lineHeight + GAP
    const { top } = addRow(stack, height)
    const name = svgElement('text', { class: 'd-head-name' })
    const title = svgElement('text', { class: 'd-condition' })
    setTextLines(name, [keyword], roundToTenth(x + GAP), top + height / 2)
    setTextLines(title, condition, roundToTenth(x + indent), top + height / 2)
    headers.push(roundedElement('rect', { class: 'labelBox', x, y: top, width, height }), name, title)
    writeStatements(stack, statements)
    return top
  })
  const { id, top: last } = addRow(stack, 0)
  const across = (y: number): SVGElement =>
    roundedElement('line', { class: 'loopLine', x1: x, y1: y, x2: x + width, y2: y })
  const down = (side: number): SVGElement =>
    roundedElement('line', { class: 'loopLine', x1: side, y1: first, x2: side, y2: last })
  const borders = [across(first), down(x + width), across(last), down(x), ...dividers.map(across)]
  stack.frames.push(svgElement('g', { 'data-et': 'control-structure', 'data-id': id }, ...headers, ...borders))
}

function writeStatements(stack: Stack, statements: readonly Statement[]): void {
  for (const statement of statements) {
    if (statement.kind === 'message') writeMessage(stack, statement)
    else if (statement.kind === 'fragment') writeFrame(stack, statement)
  }
}

/**
 * Finds a sequence diagram's right edge. Mermaid's own bounds are too wide, because they include the control points of
 * a self-message's curve.
 */
const findRightEdge = ({ participants, fragments, messages }: SequenceLayout): number =>
  Math.max(
    ...[...participants, ...fragments, ...messages.flatMap(({ label }) => label ?? [])].map(
      ({ x, width }) => x + width,
    ),
    ...messages.flatMap(({ self, startX }) => (self ? startX + LOOP_WIDTH : [])),
  )

/** Writes a sequence diagram in the columns that Mermaid has laid out, and stacks its rows more closely. */
export function writeSequence({ statements }: SequenceModel, layout: SequenceLayout): RenderedSvg {
  const top = (layout.participants[0]?.lifeline.y1 ?? 0) + GAP
  const stack: Stack = { layout, frames: [], messages: [], top, rowCount: 0 }
  writeStatements(stack, statements)
  const columns = layout.participants.flatMap(({ id, lifeline, x, top: y, width, height }) => [
    roundedElement('line', { class: 'actor-line', x1: lifeline.x, y1: lifeline.y1, x2: lifeline.x, y2: stack.top }),
    svgElement('g', { 'data-et': 'participant', 'data-id': id }, roundedElement('rect', { x, y, width, height })),
  ])
  const { x, y } = layout.bounds
  const viewBox = { x, y, width: findRightEdge(layout) + SEQUENCE_MARGIN - x, height: stack.top - y }
  return serializeSvg(viewBox, [...columns, ...stack.frames, ...stack.messages])
}
