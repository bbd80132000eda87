import { diffArrays } from 'diff'

const CONTEXT_LINES = 2

/** A `gap` stands for omitted unchanged lines. */
export interface DiffLine {
  readonly kind: 'unchanged' | 'removed' | 'added' | 'gap'
  readonly text: string
}

/** Added comments are shown because they can hold warnings and required steps. Other comments are omitted. */
export function diffLines(before: string, after: string): readonly DiffLine[] {
  const split = (file: string): string[] => file.split('\n').filter((line) => line.trim() !== '')
  const lines = diffArrays(split(before), split(after))
    .flatMap(({ added, removed, value }) =>
      value.map((text): DiffLine => ({ kind: added ? 'added' : removed ? 'removed' : 'unchanged', text })),
    )
    .filter(({ kind, text }) => kind === 'added' || !/^\s*(#|\/\/)/.test(text))
  const shown = lines.map((_, i) =>
    lines.slice(Math.max(0, i - CONTEXT_LINES), i + CONTEXT_LINES + 1).some(({ kind }) => kind !== 'unchanged'),
  )
  const indent = Math.min(...lines.filter((_, i) => shown[i]).map(({ text }) => text.search(/\S/)))
  return lines.flatMap(({ kind, text }, i): DiffLine[] =>
    shown[i] ? [{ kind, text: text.slice(indent) }] : shown[i - 1] ? [{ kind: 'gap', text: '…' }] : [],
  )
}
