import type { AnyLab } from '../../../../contract/lab.ts'
import { labsWithBreakingPoints } from '../../../../labs/breaking-point-catalog.ts'
import { showResultsTab } from '../../../state/page/panels.ts'
import { openLesson } from '../../../state/routing/lab-tabs.ts'
import { useSessionItems } from '../../../state/session/session.ts'
import { suggestNext } from '../summary/hint.ts'
import { followSuggestion } from '../summary/take-step.ts'

/** Where the user can go from the answer. After a miss, the first button leads to the walkthrough. */
export function AnswerButtons({ lab }: { readonly lab: AnyLab }) {
  const suggestion = useSessionItems((session) => suggestNext('without', lab, session, true))
  return (
    <>
      {suggestion && (
        <button type="button" className="button primary" onClick={() => followSuggestion(suggestion)}>
          {suggestion.label}
        </button>
      )}
      {labsWithBreakingPoints.includes(lab.id) && (
        <button type="button" className="button" onClick={() => showResultsTab('breaking-points')}>
          Breaking points
        </button>
      )}
      <button type="button" className="button" onClick={() => openLesson(lab)}>
        Open lesson
      </button>
    </>
  )
}
