import type { CompletionContext, CompletionResult } from '@codemirror/autocomplete'
import { type Diagnostic, linter } from '@codemirror/lint'
import { Compartment, EditorState, type Extension, type Transaction } from '@codemirror/state'
import { Decoration, EditorView, keymap, MatchDecorator } from '@codemirror/view'
import { applyQuickFix, type DesignSlot, planVersionMarker } from '../../../../contract/design/design-slot.ts'
import { unwrapDiagram } from '../../../../contract/design/fenced-diagrams.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { selectDesignReport } from '../../../state/session/reference.ts'
import { useSession } from '../../../state/session/session.ts'
import { editorSetup, highlightMatches, onUserUpdate, programmatic } from '../../../ui/code-mirror.ts'

export interface EditorProps {
  readonly designSlot: DesignSlot<AnyLab>
  readonly text: string
  /** Source line of the transition selected in the diagram. */
  readonly marked: number | undefined
  /** `isPasted` is true if a whole diagram was pasted. */
  readonly onChange: (text: string, isPasted?: boolean) => void
  readonly onRun: (text: string) => void
  /** Called when the caret moves. */
  readonly onLine: (line: number) => void
}

/** Handle to a mounted CodeMirror editor. */
export interface CodeEditor {
  /** Replaces the text as a single undo step. */
  setText(text: string): void
  /** Switches to a design slot's keywords and label, preserving the text, caret and undo history. */
  setSlot(designSlot: DesignSlot<AnyLab>, label: string): void
  mark(line: number | undefined): void
  destroy(): void
}

const severities = { stops: 'error', 'left out': 'warning', note: 'info' } as const

function diagnostics({ state: { doc } }: EditorView, { onChange, designSlot }: EditorProps): Diagnostic[] {
  const text = doc.toString()
  const problems = designSlot.review(text).diagnostics.filter(({ runsAs }) => runsAs === undefined)
  return problems.map((diagnostic) => {
    const from = doc.line(diagnostic.line).from + diagnostic.column
    const apply = (view: EditorView): void => {
      if (view.state.doc.eq(doc)) onChange(applyQuickFix(text, diagnostic))
    }
    const actions = diagnostic.fix ? [{ name: diagnostic.fix.label, apply }] : []
    return {
      from,
      to: from + diagnostic.length,
      severity: diagnostic.isWarning ? 'warning' : severities[diagnostic.severity],
      message: diagnostic.message,
      actions,
    }
  })
}

/** Returns the kinds of terms that can continue a partly typed rule. */
function expected(rule: string): readonly string[] {
  if (/\[[^\]]*$|\bafter [^/]*$|\/.*=[^,]*$/.test(rule)) return ['reading', 'slider']
  return rule.includes('/') ? ['answer'] : ['event']
}

function completions(context: CompletionContext, { designSlot }: EditorProps): CompletionResult | null {
  const rule = context.matchBefore(/:.*/)
  const word = context.matchBefore(/\b[a-z]\w*/i)
  if (!rule || (!word && !context.explicit)) return null
  const values = selectDesignReport(useSession.getState())?.values
  const words = designSlot.words.filter(({ kind }) => expected(rule.text).includes(kind))
  // Offer nothing after a complete term, so that Enter starts a new line.
  if (!context.explicit && words.some(({ text }) => rule.text.endsWith(text))) return null
  const typed = /\b(?!and |or |not |after )[a-z](?:(?! and | or )[\w ])*$/i.exec(rule.text)?.[0] ?? ''
  const options = words.map(({ text, description }) => ({
    label: text,
    info: description,
    ...(values?.[text] && { detail: `now ${values[text]}` }),
  }))
  return { from: context.pos - typed.length, options }
}

/** Highlights the lab's events and decisions. */
function keywords({ words }: DesignSlot<AnyLab>): Extension {
  const names = words.filter(({ kind }) => kind === 'event' || kind === 'answer').map(({ text }) => text)
  const matcher = new MatchDecorator({
    regexp: new RegExp(`(?<=[:/,] ?)(after|entry|exit|${names.join('|')})\\b`, 'g'),
    decoration: Decoration.mark({ class: 'design-keyword' }),
  })
  return highlightMatches(matcher)
}

const HEADER = /^\s*(stateDiagram|flowchart|graph)\b/m

function isPastedDiagram(transaction: Transaction): boolean {
  let hasHeader = false
  transaction.changes.iterChanges((_from, _to, _start, _end, inserted) => {
    hasHeader ||= HEADER.test(inserted.toString())
  })
  return hasHeader && transaction.isUserEvent('input.paste')
}

/** Adds the version marker when a paste brings a new diagram, or when the user starts again from an empty editor. */
const markNewText = EditorState.transactionFilter.of((transaction) => {
  if (!transaction.isUserEvent('input') || transaction.newDoc.length === 0) return transaction
  let isNew = false
  transaction.changes.iterChanges((from, to, _start, _end, inserted) => {
    isNew ||= HEADER.test(inserted.toString()) || (from === 0 && to === transaction.startState.doc.length)
  })
  const changes = isNew ? planVersionMarker(transaction.newDoc.toString()) : undefined
  return changes ? [transaction, { changes, sequential: true }] : transaction
})

/** Mounts an editor in `parent`, focused if `caret` is set. */
export function createEditor(parent: HTMLElement, props: () => EditorProps, caret?: number): CodeEditor {
  const run = ({ state }: EditorView): boolean => {
    props().onRun(state.doc.toString())
    return true
  }
  const slotConfig = new Compartment()
  const view = new EditorView({
    parent,
    doc: props().text,
    selection: { anchor: caret ?? 0 },
    extensions: [
      EditorView.clipboardInputFilter.of(unwrapDiagram),
      markNewText,
      slotConfig.of([]),
      linter((linted) => diagnostics(linted, props()), { delay: 150 }),
      keymap.of([{ key: 'Mod-Enter', run }]),
      editorSetup((context) => completions(context, props())),
      onUserUpdate(({ docChanged, selectionSet, state, transactions }) => {
        if (docChanged) props().onChange(state.doc.toString(), transactions.some(isPastedDiagram))
        else if (selectionSet) props().onLine(state.doc.lineAt(state.selection.main.head).number)
      }),
    ],
  })
  if (caret !== undefined) view.focus()
  return {
    setText(text) {
      const { doc } = view.state
      if (text !== doc.toString())
        view.dispatch({ changes: { from: 0, to: doc.length, insert: text }, annotations: programmatic.of(true) })
    },
    setSlot(designSlot, label) {
      view.dispatch({
        effects: slotConfig.reconfigure([
          keywords(designSlot),
          EditorView.contentAttributes.of({ 'aria-label': label }),
        ]),
      })
    },
    mark(line) {
      const { doc } = view.state
      if (line === undefined || line > doc.lines || view.hasFocus) return
      view.dispatch({
        selection: { anchor: doc.line(line).to },
        scrollIntoView: true,
        annotations: programmatic.of(true),
      })
    },
    destroy: () => view.destroy(),
  }
}
