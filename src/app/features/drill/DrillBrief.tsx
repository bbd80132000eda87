import { Siren } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { formatTimestamp } from '../../../base/units.ts'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { LoadError } from '../../ui/LoadError.tsx'
import type { Drill, DrillStep } from './use-drill.ts'

export interface DrillProps {
  readonly drill: Drill
}

const steps: Readonly<Record<DrillStep, { readonly title: string; readonly text: string }>> = {
  origin: {
    title: 'Where did the trouble start?',
    text: 'Compare the alert with the time before it. Select the service, call or clients that changed first.',
  },
  culprit: {
    title: 'What made it an outage?',
    text: 'A well-configured system would have survived this. Select the service, call or queue whose settings let it do harm.',
  },
  fix: {
    title: 'Fix the system',
    text: 'The same trouble will return. Change the settings so that users no longer notice it.',
  },
  debrief: { title: 'Debrief', text: '' },
}

/** The alert and the current question. */
export function DrillBrief({ drill: { exercise, isShared, step } }: DrillProps) {
  const heading = useRef<HTMLHeadingElement>(null)
  const { title, text } = steps[step]
  const number = Object.keys(steps).indexOf(step) + 1
  // biome-ignore lint/correctness/useExhaustiveDependencies: each step starts at its question
  useEffect(() => {
    scrollTo(0, 0)
    heading.current?.closest('.task-text')?.scrollTo(0, 0)
    heading.current?.focus({ preventScroll: true })
  }, [step])
  return (
    <div className="task-brief">
      {isShared && <p className="note">This answer came with the link. Changes to it are not saved.</p>}
      <p className="drill-alert" data-tone="failed">
        <Siren size={18} strokeWidth={1.75} aria-hidden />
        <span>
          <b>Alert at {formatTimestamp(exercise.alert.at).replace(/\.0+$/, '')}.</b> {exercise.alert.text}
        </span>
      </p>
      <h2 ref={heading} className="headline" tabIndex={-1}>
        <small>Step {number} of 4</small> {title}
      </h2>
      {text && <p>{text}</p>}
    </div>
  )
}

const reveal = (element: HTMLElement | null): void => element?.scrollIntoView({ block: 'nearest' })

export function DrillHints({ drill: { exercise, hints, step } }: DrillProps) {
  return (
    <div className="task-hints" aria-live="polite">
      {(step === 'debrief' ? [] : exercise.hints[step]).slice(0, hints).map((hint, index) => (
        <p key={hint} ref={reveal}>
          <strong>Hint {index + 1}.</strong> {hint}
        </p>
      ))}
    </div>
  )
}

interface DrillCheckProps extends DrillProps {
  /** The selected scope, or the system's text while it is being fixed. */
  readonly subject: string | undefined
  readonly label: string
}

const nextLabels = { origin: 'Next: What made it an outage?', culprit: 'Next: Fix the system', fix: 'Next: Debrief' }

/** The verdict, and the one action that comes next. That button stays in place, so that it keeps the focus. */
export function DrillCheck({ drill, label, subject }: DrillCheckProps) {
  const { exercise, hints, job, step, verdict } = drill
  if (step === 'debrief') return null
  // A place that was right stays the answer, whatever is selected afterwards.
  const shown = verdict && (verdict.subject === subject || (verdict.isRight && step !== 'fix')) ? verdict : undefined
  const tone = shown?.isRight ? 'fine' : 'failed'
  const hasHint = hints < exercise.hints[step].length
  const act = (): void => {
    if (shown?.isRight) drill.next()
    else if (job.running) job.cancel()
    else if (subject !== undefined) drill.check(subject)
  }
  return (
    <div className="task-check">
      <div className="task-status" role="status">
        {shown && (
          <div className="task-verdict" data-tone={tone}>
            <strong>
              <ToneShape tone={tone} /> {!shown.isRight ? 'Not yet' : step === 'fix' ? 'Solved' : 'Right'}
            </strong>
            <p>{shown.text}</p>
          </div>
        )}
        {job.running && <p className="task-running">Checking…</p>}
      </div>
      {job.failure !== undefined && <LoadError what="The check" failure={job.failure} onRetry={job.retry} />}
      <div className="task-actions">
        <button
          type="button"
          className="button primary"
          aria-disabled={subject === undefined && !shown?.isRight && !job.running}
          onClick={act}
        >
          {shown?.isRight ? nextLabels[step] : job.running ? 'Cancel' : label}
        </button>
        {!shown?.isRight && (
          <button
            type="button"
            className="button"
            onClick={drill.isSolved ? drill.next : hasHint ? drill.showHint : drill.giveUp}
          >
            {drill.isSolved ? 'Open debrief' : !hasHint ? 'Give up' : hints === 0 ? 'Show hint' : 'Next hint'}
          </button>
        )}
      </div>
    </div>
  )
}
