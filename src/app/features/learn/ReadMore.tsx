import { useEffect, useState } from 'react'
import type { AnyLab } from '../../../contract/lab.ts'
import type { Exporter } from '../../../contract/lesson.ts'
import type { Theory } from '../../../contract/theory.ts'
import { openDialog } from '../../state/page/dialogs.ts'
import { LessonText } from './LessonText.tsx'

const lessons = import.meta.glob<string>('../../../labs/*/lesson.md', { import: 'default' })

/** Returns undefined while loading. Throws load errors to the enclosing error boundary. */
function useLesson(id: string): string | undefined {
  const [html, setHtml] = useState<string>()
  const [failure, setFailure] = useState<Error>()
  useEffect(() => {
    let current = true
    const load = lessons[`../../../labs/${id}/lesson.md`]
    setHtml(undefined)
    load?.().then(
      (text) => current && setHtml(text),
      (reason: Error) => current && setFailure(reason),
    )
    return () => {
      current = false
    }
  }, [id])
  if (failure) throw failure
  return html
}

/** Production notes, theory and model limits. */
export default function ReadMore({ lab }: { readonly lab: AnyLab }) {
  const html = useLesson(lab.id)
  return (
    <>
      <section className="panel-section">{html && <LessonText html={html} />}</section>
      <TheoryLinks lab={lab} />
      <ModelLimits sentences={lab.omissions} />
      <ExportLinks targets={lab.exporters} />
    </>
  )
}

function TheoryLinks({ lab }: { readonly lab: AnyLab }) {
  const results: readonly Theory[] = lab.theory
  if (results.length === 0) return null
  return (
    <section className="panel-section">
      <h3>Theory</h3>
      <p className="note">Compare the simulation with published theoretical results.</p>
      <div className="chips">
        {results.map(({ key, title }) => (
          <button
            key={key}
            type="button"
            className="button small"
            onClick={() => openDialog({ shown: 'theory', law: key })}
          >
            {title}
          </button>
        ))}
      </div>
    </section>
  )
}

function ModelLimits({ sentences }: { readonly sentences: readonly string[] }) {
  if (sentences.length === 0) return null
  return (
    <section className="panel-section">
      <h3>Model limits</h3>
      <ul className="sentences">
        {sentences.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
    </section>
  )
}

function ExportLinks({ targets }: { readonly targets: readonly Exporter<never>[] }) {
  if (targets.length === 0) return null
  return (
    <section className="panel-section">
      <h3>Export configuration</h3>
      <div className="chips">
        {targets.map(({ key, label }) => (
          <button
            key={key}
            type="button"
            className="button small"
            onClick={() => openDialog({ shown: 'export', target: key })}
          >
            {label}
          </button>
        ))}
      </div>
    </section>
  )
}
