import { showResultsTab } from '../../../state/page/panels.ts'
import { explainSentence } from '../../../state/run/inspection.ts'

/** Opens Why for the step or the caption. */
export function openWhy(): void {
  showResultsTab('why')
  explainSentence()
}

/** Explains the sentence beside it. */
export function WhyButton() {
  return (
    <button
      type="button"
      className="button"
      data-picture="out"
      data-hint="Pause and explain this sentence"
      onClick={openWhy}
    >
      Why?
    </button>
  )
}
