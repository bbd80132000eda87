import type { AnyLab } from '../../../../contract/lab.ts'
import { setParam, triggerAction } from '../../../state/run/run.ts'
import { selectExperiment } from '../../../state/session/experiment.ts'
import { useSession } from '../../../state/session/session.ts'
import { Emphasis } from '../../../ui/Emphasis.tsx'
import { useAfterRelease } from '../../../ui/use-after-release.ts'
import { describeDesignHint } from './design-hint.ts'
import { describeHint } from './hint.ts'
import { useHintStage } from './store.ts'

function makeGesture(): void {
  const gesture = selectExperiment(useSession.getState())?.gesture
  if (!gesture) return
  if ('press' in gesture) void triggerAction(gesture.press)
  else setParam(gesture.set, gesture.to)
}

/** The experiment's present step, or its conclusion and what to try next. A lab without an experiment shows `fallback`. */
export function PlayHint({ lab, fallback }: { readonly lab: AnyLab; readonly fallback: string | undefined }) {
  const stage = useHintStage()
  const text =
    useAfterRelease(useSession((session) => describeHint(stage, lab, session) ?? describeDesignHint(lab, session))) ??
    fallback
  const conclusion = useAfterRelease(useSession((session) => selectExperiment(session)?.conclusion))
  const hasSteps = useSession((session) => stage === 'experiment' && selectExperiment(session) !== undefined)
  const isWaiting = useSession((session) => selectExperiment(session)?.gesture === undefined)
  if (!text) return null
  return (
    <div className="play-hint" data-steps={hasSteps || undefined}>
      <div aria-live="polite">
        {conclusion && (
          <p className="play-conclusion">
            <Emphasis text={conclusion} />
          </p>
        )}
        <p id="play-hint-text">
          <Emphasis text={text} />
        </p>
      </div>
      {hasSteps && (
        <button
          type="button"
          className="button"
          aria-describedby="play-hint-text"
          aria-disabled={isWaiting}
          data-marked={!isWaiting || undefined}
          onClick={makeGesture}
        >
          Do it
        </button>
      )}
    </div>
  )
}
