import type { AnyLab } from '../../../../contract/lab.ts'
import { showResultsTab } from '../../../state/page/panels.ts'
import { useBandDrag } from '../../../state/run/band-drag.ts'
import { pause, zoomTo } from '../../../state/run/playback.ts'
import { setParam, triggerAction } from '../../../state/run/run.ts'
import { startTuning } from '../../../state/run/tuning.ts'
import { openWalkthrough } from '../../../state/run/walkthrough/open.ts'
import { selectExperiment } from '../../../state/session/experiment.ts'
import { useSession, useSessionItems } from '../../../state/session/session.ts'
import { Emphasis } from '../../../ui/Emphasis.tsx'
import { describeDesignHint } from './design-hint.ts'
import { describeHint, type Suggestion, suggestNext } from './hint.ts'
import { useHintStage } from './store.ts'

function makeGesture(): void {
  const gesture = selectExperiment(useSession.getState())?.gesture
  if (!gesture) return
  if ('press' in gesture) void triggerAction(gesture.press)
  else setParam(gesture.set, gesture.to)
}

/** Pauses, and zooms the charts to the period of the conclusion, with a tenth of it on each side. */
function frameConclusion(): void {
  const period = selectExperiment(useSession.getState())?.period
  if (!period) return
  const margin = (period.end - period.start) / 10
  pause()
  zoomTo({ from: Math.max(0, period.start - margin), to: period.end + margin })
  showResultsTab('charts')
}

function pointAtBands(): void {
  useSession.setState({ whole: true, zoomed: false })
  pause()
  showResultsTab('charts')
  useBandDrag.setState({ isKnown: true, isPointedAt: true })
}

/** Opens the walkthrough of the conclusion's incident, after which the hint moves on. */
function showIncident(beat: number | 'without'): void {
  const period = selectExperiment(useSession.getState())?.period
  useHintStage.setState('tune', true)
  void openWalkthrough({ beat, ...(period && { incident: String(period.end) }) })
}

function follow(suggestion: Suggestion): void {
  if (suggestion.kind === 'tune')
    document
      .querySelector<HTMLElement>(
        `[data-param="${suggestion.setting}"] :is([type="range"], [role="switch"], input:checked, select)`,
      )
      ?.focus()
  else if (suggestion.kind === 'without') showIncident('without')
  else if (suggestion.kind === 'walkthrough') showIncident(0)
  else if (suggestion.kind === 'edit') pointAtBands()
  else startTuning()
}

/**
 * A box of fixed size with the lab's question and the experiment's present step, or with its conclusion and a button
 * for what to try next. A lab without an experiment shows `fallback`.
 */
export function PlayHint({ lab, fallback }: { readonly lab: AnyLab; readonly fallback: string | undefined }) {
  const stage = useHintStage()
  const knowsEditing = useBandDrag(({ isKnown }) => isKnown)
  const text =
    useSession((session) => describeHint(stage, lab, session) ?? describeDesignHint(lab, session)) ?? fallback
  const next = useSessionItems((session) => suggestNext(stage, lab, session, knowsEditing))
  const hasSteps = useSession((session) => stage === 'experiment' && selectExperiment(session) !== undefined)
  const isWaiting = useSession((session) => selectExperiment(session)?.gesture === undefined)
  const isRestoring = useSession((session) => selectExperiment(session)?.isRestoring)
  const showsConclusion = useSession((session) => selectExperiment(session)?.period !== undefined) && next !== undefined
  const stepLabel = isRestoring ? 'Restore' : 'Do it'
  return (
    <div className="play-hint" data-steps={hasSteps || undefined} data-next={next?.kind}>
      <h3 className={next || isRestoring ? 'unseen' : 'headline'}>{lab.question}</h3>
      <p id="play-hint-text" className={next && 'play-conclusion'} aria-live="polite">
        {showsConclusion ? (
          <button
            type="button"
            className="play-hint-frame"
            title="Show this period in the charts"
            onClick={frameConclusion}
          >
            <Emphasis text={text ?? ''} />
          </button>
        ) : (
          <Emphasis text={text ?? ''} />
        )}
      </p>
      {(next || hasSteps) && (
        <button
          type="button"
          className={next || isRestoring ? 'button' : 'button hint-step'}
          aria-describedby={next ? undefined : 'play-hint-text'}
          aria-disabled={!next && isWaiting}
          data-marked={!isWaiting || undefined}
          onClick={next ? () => follow(next) : makeGesture}
        >
          {next?.label ?? stepLabel}
        </button>
      )}
    </div>
  )
}
