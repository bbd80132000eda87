import type { AnyLab } from '../../../../contract/lab.ts'
import type { Params } from '../../../../contract/param.ts'
import type { Exporter, LabTools } from '../../../../contract/tools.ts'
import { openDialog } from '../../../state/page/dialogs.ts'
import { useLabTools } from '../../../state/session/lab-tools.ts'
import { useLoaded } from '../../../ui/use-loaded.ts'
import { LessonText } from './LessonText.tsx'

const lessons = import.meta.glob<string>('../../../../labs/*/about.md', { import: 'default' })

/** Production notes, theory and model limits. */
export default function ReadMore({ lab }: { readonly lab: AnyLab }) {
  const html = useLoaded(lessons[`../../../../labs/${lab.id}/about.md`])
  const tools = useLabTools(lab)
  return (
    <>
      <section className="panel-section">{html && <LessonText html={html} lab={lab.id} />}</section>
      <TheoryLinks tools={tools} />
      <ModelLimits sentences={lab.omissions} />
      <ExportLinks targets={tools?.exporters ?? []} />
    </>
  )
}

function TheoryLinks({ tools }: { readonly tools: LabTools | undefined }) {
  const results = useLoaded(tools?.loadTheory) ?? []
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

function ExportLinks({ targets }: { readonly targets: readonly Exporter<Params>[] }) {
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
