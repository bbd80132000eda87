import type { DiffLine } from './diff-lines.ts'
import './diff.css'

const tags = { unchanged: 'span', gap: 'span', removed: 'del', added: 'ins' } as const

/** The changed lines of a file. `label` names the change. */
export function Diff({ lines, label }: { readonly lines: readonly DiffLine[]; readonly label: string }) {
  const rows = lines.map(({ kind, text }, index) => ({ Tag: tags[kind], text, index }))
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable text must be reachable by keyboard
    <section className="code diff" tabIndex={0} aria-label={`Changed lines for ${label}`}>
      <code>
        {rows.map(({ Tag, text, index }) => (
          <Tag key={index}>{text}</Tag>
        ))}
      </code>
    </section>
  )
}
