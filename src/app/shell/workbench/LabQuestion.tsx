import type { AnyLab } from '../../../contract/lab.ts'
import { useSession } from '../../state/session/session.ts'

/** The lab's question in the place of Play's hint, until the controls have loaded. */
export function LabQuestion({ lab }: { readonly lab?: AnyLab }) {
  const question = useSession((session) => (lab ?? session.lab)?.question)
  return (
    <div className="scenario-summary hint-box lab-question" data-guided={false}>
      <div className="play-hint">
        <p className="headline">{question}</p>
        <p>Loading…</p>
      </div>
    </div>
  )
}
