import type { CompletionContext, CompletionResult } from '@codemirror/autocomplete'
import { type Diagnostic, linter } from '@codemirror/lint'
import type { ChangeSpec, Text } from '@codemirror/state'
import { Decoration, EditorView, MatchDecorator } from '@codemirror/view'
import type { SpecDiagnostic } from '../../../../../contract/system/lab.ts'
import { parseSystem } from '../../../../../system/format/parse.ts'
import { listWarnings } from '../../../../../system/format/warnings/index.ts'
import { editorSetup, highlightMatches, onUserUpdate, programmatic } from '../../../../ui/code-mirror.ts'
import { listCompletions } from './completion.ts'

/** Handle to a mounted YAML editor. */
export interface YamlEditor {
  /** Replaces the text. The caret and scroll position stay unless they are in the part that changed. */
  setText(text: string): void
  /** Moves the caret to an offset and scrolls to it. */
  reveal(offset: number): void
  /** Focuses the position of a diagnostic. */
  focus(diagnostic: SpecDiagnostic): void
  destroy(): void
}

function offsetOf(doc: Text, { line, column }: SpecDiagnostic): number {
  const { from, to } = doc.line(Math.min(Math.max(1, line), doc.lines))
  return Math.min(to, from + Math.max(0, column - 1))
}

function diagnostics({ state }: EditorView): Diagnostic[] {
  const text = state.doc.toString()
  const { diagnostics: errors, spec } = parseSystem(text)
  return (spec ? listWarnings(text, spec) : errors).map((diagnostic) => {
    const from = offsetOf(state.doc, diagnostic)
    return {
      from,
      to: state.wordAt(from)?.to ?? from,
      severity: spec ? 'warning' : 'error',
      message: diagnostic.message,
    }
  })
}

function completions(context: CompletionContext): CompletionResult | null {
  const word = context.matchBefore(/[\p{L}\p{N}_-]+/u)
  if (!word && !context.explicit) return null
  const from = word?.from ?? context.pos
  const options = listCompletions(context.state.doc.toString(), from)
  // Offer nothing after a complete value, so that Enter starts a new line.
  return options.some(({ apply }) => apply === word?.text) ? null : { from, options }
}

const tokens = new MatchDecorator({
  regexp: /(?<=^|\s)#.*|[^\s{}[\],:#]+(?=:(?:\s|$))/g,
  decoration: ([text]) => Decoration.mark({ class: text.startsWith('#') ? 'yaml-comment' : 'yaml-key' }),
})

/** The smallest single replacement that turns one text into another. */
function changeBetween(before: string, after: string): ChangeSpec {
  const shortest = Math.min(before.length, after.length)
  let from = 0
  let kept = 0
  while (from < shortest && before[from] === after[from]) from += 1
  while (from + kept < shortest && before.at(-1 - kept) === after.at(-1 - kept)) kept += 1
  return { from, to: before.length - kept, insert: after.slice(from, after.length - kept) }
}

/** Mounts an editor in `parent`. */
export function createYamlEditor(parent: HTMLElement, onChange: (text: string) => void, doc: string): YamlEditor {
  const view = new EditorView({
    parent,
    doc,
    extensions: [
      editorSetup(completions),
      highlightMatches(tokens),
      linter(diagnostics, { delay: 400 }),
      // Keeps the caret clear of the list of errors that may appear below the editor.
      EditorView.scrollMargins.of(() => ({ bottom: 100 })),
      EditorView.contentAttributes.of({ 'aria-label': 'System as YAML' }),
      onUserUpdate(({ docChanged, state }) => {
        if (docChanged) onChange(state.doc.toString())
      }),
    ],
  })
  return {
    setText(text) {
      const before = view.state.doc.toString()
      const after = view.state.toText(text).toString()
      if (after !== before) view.dispatch({ changes: changeBetween(before, after), annotations: programmatic.of(true) })
    },
    reveal(offset) {
      const anchor = Math.min(offset, view.state.doc.length)
      view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { yMargin: 80 }) })
    },
    focus(diagnostic) {
      this.reveal(offsetOf(view.state.doc, diagnostic))
      view.focus()
    },
    destroy: () => view.destroy(),
  }
}
