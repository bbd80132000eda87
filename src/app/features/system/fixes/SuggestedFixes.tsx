import './fixes.css'
import { Wrench } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { formatTimeRemaining } from '../../../../base/time-remaining.ts'
import { formatCount } from '../../../../base/units.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { isSameScenario } from '../../../../scenario/step-move.ts'
import type { FixReport } from '../../../../system/analysis/fixes/report.ts'
import { describeFixMethod, summarizeFixes } from '../../../../system/analysis/fixes/text.ts'
import { useFixSearch } from '../../../state/fix-search.ts'
import { useLesson } from '../../../state/lesson.ts'
import { selectLearningTab } from '../../../state/panels.ts'
import { pause } from '../../../state/playback.ts'
import { usePreferences } from '../../../state/preferences.ts'
import { useSession } from '../../../state/session.ts'
import { LoadError } from '../../../ui/LoadError.tsx'
import { useSelectedChallenge } from '../../challenges/selection.ts'
import { getCurrentRun, useSystemText } from '../system-text.ts'
import { FixCard } from './FixCard.tsx'

/** The first runs include the start of the workers, so the time left is estimated only after this many. */
const FIRST_ESTIMATE = 8

/** The challenge that the user is working on, if it applies to this system. */
function useOpenChallenge(lab: AnyLab): AnyLab['challenges'][number] | undefined {
  const isOpen = usePreferences(selectLearningTab) === 'challenges'
  const challenge = useSelectedChallenge(lab)
  return isOpen ? challenge : undefined
}

function describeSearch(report: FixReport | undefined, isRunning: boolean): string {
  if (!isRunning && report?.stage !== 'done') return `Cancelled after ${formatCount(report?.completed ?? 0, 'runs')}.`
  return report ? summarizeFixes(report) : 'Starting the search.'
}

/** Searches for changes that help the system through the current scenario's faults, and lists them as they arrive. */
export function SuggestedFixes({ lab }: { readonly lab: AnyLab }) {
  const search = useFixSearch()
  const challenge = useOpenChallenge(lab)
  const text = useSystemText(lab)
  const scenario = useSession((state) => getCurrentRun(state)?.scenario)
  const isCurrent = scenario !== undefined && search.scenario !== undefined && isSameScenario(scenario, search.scenario)
  const isRunning = isCurrent && search.running
  const report = isCurrent ? search.report : undefined
  const section = useRef<HTMLElement>(null)
  const button = useRef<HTMLButtonElement>(null)
  useEffect(() => () => useFixSearch.getState().cancel(), [])
  useEffect(() => {
    if (!isCurrent) useFixSearch.getState().cancel()
  }, [isCurrent])
  // The lesson's last step sends the user to this button, which the step's card pushes out of view.
  useEffect(() => {
    const { active } = useLesson.getState()
    if (active?.reached && active.step === active.lesson.steps.at(-1))
      section.current?.scrollIntoView({ block: 'nearest' })
  }, [])
  const hasFixes = (report?.fixes.length ?? 0) > 0
  useEffect(() => {
    if (isRunning) section.current?.scrollIntoView({ block: hasFixes ? 'start' : 'nearest' })
  }, [isRunning, hasFixes])
  const start = (): void => {
    if (!scenario) return
    pause()
    search.start(lab, scenario, challenge && { fixed: Object.keys(challenge.fixed ?? {}) })
  }
  return (
    <section ref={section} className="control-group suggested-fixes" aria-label="Suggested fixes">
      {isCurrent && <h3>Suggested fixes</h3>}
      <div className="builder-tools">
        <button
          ref={button}
          type="button"
          className="button"
          data-hint="Tries settings and standard remedies against this run’s faults, and judges each by simulation"
          onClick={isRunning ? search.cancel : start}
        >
          {!isRunning && <Wrench size={14} aria-hidden />}
          {isRunning ? 'Cancel' : challenge ? 'Suggest fixes (shows the solution)' : 'Suggest fixes'}
        </button>
      </div>
      {isRunning && <progress aria-label="Search for fixes" max={report?.total || 1} value={report?.completed ?? 0} />}
      {isRunning && report && report.completed >= FIRST_ESTIMATE && (
        <p className="note">
          {report.completed} of at most {report.total} runs,{' '}
          {formatTimeRemaining(search.elapsed, report.completed / report.total)}
        </p>
      )}
      <p className="note" role="status" aria-busy={isRunning}>
        {isCurrent && search.failure === undefined && describeSearch(report, isRunning)}
      </p>
      {isCurrent && search.failure !== undefined && (
        <LoadError what="The search" failure={search.failure} onRetry={start} />
      )}
      {report?.notices.map((notice) => (
        <p key={notice} className="control-warning">
          {notice}
        </p>
      ))}
      {report?.fixes.map((fix) => (
        <FixCard key={fix.label} fix={fix} report={report} text={text} onApplied={() => button.current?.focus()} />
      ))}
      {report && hasFixes && <p className="note">{describeFixMethod(report)}</p>}
    </section>
  )
}
