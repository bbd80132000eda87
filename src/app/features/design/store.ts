import { DESIGN, type DesignSlot, designOf, withVersionMarker } from '../../../contract/design-slot.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { isCode } from '../../../contract/param.ts'
import { type Scenario, withDesign, withSettings } from '../../../scenario/scenario.ts'
import { selectLabProgress, updateProgress, useProgress } from '../../state/progress.ts'
import { useReferenceRun } from '../../state/reference.ts'
import { reportReplacedSettings } from '../../state/replaced-settings.ts'
import { openScenario } from '../../state/run.ts'
import { SecondaryRun } from '../../state/secondary-run.ts'
import { showNotice, useSession } from '../../state/session.ts'
import { currentScenario } from '../../state/simulation-connection.ts'

/**
 * Returns the overrides that run the built-in mechanism instead of the user's design, under the same required settings.
 */
export function referenceSettings(): Scenario['params'] {
  const { frame, lab } = useSession.getState()
  const lacking = Object.entries(lab?.designSlot?.needs ?? {}).filter(
    ([name, value]) => frame?.scenario.params[name] !== value,
  )
  return { ...Object.fromEntries(lacking), [DESIGN]: '' }
}

/** Runs the built-in mechanism alongside the user's design. Returns a function that stops it. */
export function startReferenceRun(): () => void {
  const follower = new SecondaryRun(useReferenceRun, {
    name: 'The reference run',
    vary: (scenario) => withSettings(scenario, referenceSettings()),
    ended(failure) {
      if (failure !== undefined) showNotice('The reference run failed, so its metrics are not shown.', [failure])
    },
  })
  return () => follower.close()
}

/**
 * Returns the editor's text and its setter. Drafts are persisted, but a design opened by a link or by undo is shown
 * instead.
 */
export function useDesignDraft({ id, designSlot }: AnyLab): readonly [string, (text: string) => void] {
  const running = useSession((state) => state.design)
  const text = useProgress((state) => {
    const { draft = withVersionMarker(designSlot?.empty ?? ''), draftOver } = selectLabProgress(state, id)
    return running === '' || isCode(running) || running === draftOver ? draft : running
  })
  return [text, (draft) => updateProgress(id, { draft, draftOver: useSession.getState().design })]
}

/** Restarts the run with this design and the same seed and actions. An empty string restores the reference. */
export function runDesign(text: string): void {
  const { lab, preset } = useSession.getState()
  const scenario = currentScenario()
  if (!scenario || !lab) return
  if (text !== '' && !isCode(text) && text !== designOf(scenario.params))
    updateProgress(scenario.lab, { draft: text, draftOver: text })
  reportReplacedSettings(lab, scenario.params, text)
  openScenario(withDesign(lab, scenario, text), true, { preset })
}

/**
 * Selects another component to design, and stops the running design. Saves `text` as the previous component's draft.
 */
export function chooseDesignSlot(lab: AnyLab, designSlot: DesignSlot<AnyLab>, text: string): void {
  const drafts = {
    ...selectLabProgress(useProgress.getState(), lab.id).drafts,
    [designSlot.selectedBy(text).title]: text,
  }
  updateProgress(lab.id, {
    drafts,
    draft: drafts[designSlot.title] ?? withVersionMarker(designSlot.empty),
    draftOver: '',
  })
  if (lab.main === DESIGN) runDesign('')
}
