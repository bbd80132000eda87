import './drawing.css'
import { type RefObject, useEffect, useId, useMemo, useRef, useState } from 'react'
import type { ReadingRow } from '../../../../../contract/design/design-reading.ts'
import { DESIGN } from '../../../../../contract/design/design-slot.ts'
import type { AnyLab } from '../../../../../contract/lab.ts'
import type { DiagramEditor } from '../../../../diagram/diagram-props.ts'
import type { DiagramHeights } from '../../../../diagram/fit.ts'
import { LiveDiagram } from '../../../../diagram/LiveDiagram.tsx'
import { toRem } from '../../../../ui/text-scale.ts'
import { useSteadyLayout } from '../layout/use-steady-layout.ts'
import { listConcerned } from './drafts.ts'
import { EnlargeButton } from './EnlargeButton.tsx'
import { applyIntent, removeElement } from './edits.ts'
import { createDesignFrames } from './frames.ts'
import type { Scene } from './geometry.ts'
import type { Intent } from './gesture.ts'
import { Legend } from './Legend.tsx'
import { findBox, Overlay } from './Overlay.tsx'
import { Popover } from './Popover.tsx'
import { findSubject } from './placement.ts'
import type { Editor } from './use-editor.ts'
import { useGesture } from './use-gesture.ts'
import { findFocusable, toElement, useScene } from './use-scene.ts'

interface Props {
  readonly lab: AnyLab
  /** The source to draw, which can run. It lags behind the editor's while that is typed or has an error. */
  readonly text: string
  readonly editor: Editor
  /** False if the drawing has other elements than the source, so that it cannot be edited. */
  readonly isEditable: boolean
  readonly expected: string | undefined
  /** Set if the layout need not leave room for edits, as beside the table. */
  readonly isCompact: boolean
  /** The rows that the table asks about. */
  readonly asked: readonly ReadingRow[]
}

/** Returns the focus to the edited element, unless the user has put it somewhere else in the meantime. */
function useFocusReturn(canvas: RefObject<HTMLElement | null>, scene: Scene | undefined, { design, focus }: Editor) {
  const handled = useRef<Editor['focus']>(undefined)
  useEffect(() => {
    const root = canvas.current
    if (!root || !design || !focus || handled.current === focus) return
    const isLost = document.activeElement === document.body || root.contains(document.activeElement)
    if (scene) handled.current = focus
    if (isLost) (scene ? findFocusable(root, design.parts, focus.element) : root)?.focus({ preventScroll: true })
  }, [canvas, scene, design, focus])
}

/**
 * Returns the elements to mark. A drawing that is larger than its pane scrolls to the first that the table asks about.
 */
function useMarks(
  canvas: RefObject<HTMLElement | null>,
  scene: Scene | undefined,
  { asked, editor: { design } }: Props,
) {
  const list = (marks: readonly Parameters<typeof listConcerned>[1][]) =>
    design ? marks.flatMap((each) => listConcerned(design.parts, each)) : []
  const questioned = list(asked.map(({ line, part }) => ({ line, parts: [part], severity: 'note' })))
  const { x, y } = (scene && questioned[0] && findBox(scene, questioned[0])) ?? {}
  useEffect(() => {
    const pane = canvas.current?.parentElement
    if (pane && x !== undefined && y !== undefined) pane.scrollTo(x - pane.clientWidth / 2, y - pane.clientHeight / 2)
  }, [canvas, x, y])
  const all = [...list(design?.slot.review(design.text).diagnostics ?? []), ...questioned]
  return [...new Map(all.map((element) => [JSON.stringify(element), element])).values()]
}

/** Delete removes the focused element. Undo and Redo keep the focus on the canvas, because the drawing is replaced. */
function handleKey(event: React.KeyboardEvent<HTMLElement>, editor: Editor, isDrawn: boolean): void {
  const { design } = editor
  const { part, state } = (event.target as SVGElement).dataset
  const key = event.key.toLowerCase()
  if ((event.ctrlKey || event.metaKey) && (key === 'z' || key === 'y')) {
    event.currentTarget.focus()
    editor[key === 'y' || event.shiftKey ? 'redo' : 'undo']?.()
  } else if ((key === 'delete' || key === 'backspace') && design && isDrawn) {
    const element = toElement(design.parts, part ? { kind: 'part', key: part } : { kind: 'state', key: state ?? '' })
    if (element) editor.apply(removeElement(design, element))
  } else return
  event.preventDefault()
  event.stopPropagation()
}

/** Returns the lab with a design installed, and the source of that design's frames. */
function useInstalled({ designSlot }: AnyLab, text: string) {
  const { install } = designSlot!
  const installed = useMemo(() => install(text), [install, text])
  return [installed, useMemo(() => createDesignFrames(installed, text), [installed, text])] as const
}

/** A design's live diagram, on which states, boxes and arrows are drawn and edited. */
export function Canvas(props: Props) {
  const { lab, text, editor, isEditable, isCompact, expected } = props
  const [installed, subscribe] = useInstalled(lab, text)
  const canvas = useRef<HTMLDivElement>(null)
  const help = useId()
  const [drawn, setDrawn] = useState<{ readonly lab: AnyLab }>()
  const [heights, setHeights] = useState<DiagramHeights>({ min: 0, preferred: 0 })
  const design = isEditable && editor.design?.text === text ? editor.design : undefined
  const scene = useScene(canvas, design?.parts, drawn?.lab === installed ? drawn : undefined)
  const act = (intent: Intent): void => design && scene && editor.apply(applyIntent(design, intent))
  const { gesture, hovered, handlers } = useGesture(canvas, scene, act)
  const { draft } = editor
  const subject = useMemo(() => scene && design && draft && findSubject(scene, design, draft), [scene, design, draft])
  useFocusReturn(canvas, scene, editor)
  const warned = useMarks(canvas, scene, props)
  const definition = installed.partRegistry.diagrams[DESIGN]
  const layOutSteadily = useSteadyLayout(installed, text, lab.designSlot!.review, expected)
  const diagramEditor: DiagramEditor = {
    layOut: isCompact ? () => Promise.resolve(undefined) : layOutSteadily,
    onDrawn: (shown) => setDrawn({ lab: shown }),
    pick(target) {
      const element = design && toElement(design.parts, target)
      if (element) act({ kind: 'press', element })
    },
  }
  return (
    <>
      {/* biome-ignore lint/a11y/useSemanticElements: this groups graphics, not form fields */}
      <div
        ref={canvas}
        className="design-canvas"
        role="group"
        aria-label="Diagram editor"
        aria-describedby={help}
        aria-busy={design !== undefined && !scene}
        tabIndex={-1}
        style={
          {
            '--legible-height': toRem(heights.min),
            '--legible-width': toRem(heights.minWidth ?? 0),
          } as React.CSSProperties
        }
        data-grip={gesture?.isDragging ? 'dragging' : hovered?.kind}
        data-direction={definition?.kind === 'flow' ? definition.direction : undefined}
        onKeyDown={(event) => handleKey(event, editor, scene !== undefined)}
        {...handlers}
      >
        <LiveDiagram
          lab={installed}
          name={DESIGN}
          editor={diagramEditor}
          subscribe={subscribe}
          onHeights={setHeights}
        />
        {scene && design && (
          <Overlay
            scene={scene}
            gesture={gesture}
            hovered={hovered}
            subject={subject}
            parts={design.parts}
            warned={warned}
          />
        )}
        <p id={help} className="design-keys">
          Arrow keys move, Enter edits or adds an arrow, and Delete removes.
        </p>
      </div>
      <EnlargeButton canvas={canvas} heights={heights} />
      <Legend lab={installed} subscribe={subscribe} />
      {editor.design && draft && (
        <Popover
          key={editor.opened}
          editor={editor}
          draft={draft}
          scene={scene}
          subject={subject}
          design={editor.design}
        />
      )}
    </>
  )
}
