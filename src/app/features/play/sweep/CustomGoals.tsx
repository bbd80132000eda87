import { X } from 'lucide-react'
import { formatCount } from '../../../../base/units.ts'
import { serializeCondition } from '../../../../contract/condition.ts'
import { describeGoal } from '../../../../contract/goal-text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { asSystem } from '../../../../contract/system/lab.ts'
import { describeOverlooked } from '../../../../scenario/sweep/overlooked.ts'
import { getSweepRunScenario, groupByCell, isSameSweep } from '../../../../scenario/sweep/sweep.ts'
import { meetsGoals } from '../../../../scenario/sweep/sweep-analysis.ts'
import { createTrialSweep, parseGoals, shortRunWarnings } from '../../../../scenario/sweep/trial.ts'
import { describeUnread } from '../../../../scenario/unread-text.ts'
import { ToneShape } from '../../../../view/ToneShape.tsx'
import { useLocalSweep } from '../../../state/jobs/sweep.ts'
import { listUnread } from '../../../state/page/unread-settings.ts'
import { openSweepRun, useGoalSettings } from '../../../state/run/goal-settings.ts'
import { updateGoalSettings, useSession } from '../../../state/session/session.ts'
import { ConditionForm } from '../inspect/ConditionForm.tsx'
import { GuessNote } from './GuessNote.tsx'
import { SweepProgress } from './SweepProgress.tsx'
import { TrialFields } from './TrialFields.tsx'
import { TrialResults } from './TrialResults.tsx'
import './sweep-form.css'

/** Lists the user's goals, with a form to add one. */
export function GoalList({ lab }: { readonly lab: AnyLab }) {
  const { goals, trial } = useGoalSettings(lab)
  // Also save the seed count and run length, so that a shared link repeats the same check.
  const save = (texts: readonly string[]): void => updateGoalSettings({ goals: [...new Set(texts)], trial })
  return (
    <>
      <ul className="own-goals">
        {parseGoals(lab, goals).map((goal, i) => (
          <li key={goals[i]}>
            {describeGoal(lab, goal)}
            <button
              type="button"
              className="icon-button"
              aria-label={`Remove the goal ${describeGoal(lab, goal)}`}
              onClick={() => save(goals.toSpliced(i, 1))}
            >
              <X size={14} strokeWidth={1.75} aria-hidden />
            </button>
          </li>
        ))}
      </ul>
      <ConditionForm lab={lab} label="Goal" goal onAdd={(text) => save([...goals, text])} />
    </>
  )
}

/** Lets the user define goals for the current scenario and check them on several seeds. */
export function CustomGoals({ lab }: { readonly lab: AnyLab }) {
  const { goals } = useGoalSettings(lab)
  const unread = useSession((session) => listUnread(session).join())
  return (
    <article className="card" aria-label="Your goals">
      <h3>Your goals</h3>
      <p className="note">
        Limits that this scenario must meet at the end of each run. They are saved in links and files.
      </p>
      <GoalList lab={lab} />
      {goals.length > 0 &&
        (unread ? (
          <p role="status">
            The goals cannot be judged: {describeUnread(lab, unread.split(','))}. Change each such setting, or confirm
            it under Breaking points.
          </p>
        ) : (
          <GoalCheck lab={lab} />
        ))}
    </article>
  )
}

function GoalCheck({ lab }: { readonly lab: AnyLab }) {
  const { scenario, trial, goals } = useGoalSettings(lab)
  const sweeping = useLocalSweep()
  const sweep = createTrialSweep(lab, scenario, trial, goals)
  const current = isSameSweep(sweeping.sweep, sweep)
  const refusal = current ? describeOverlooked(lab, sweep, sweeping.results) : undefined
  const [results = []] = current && !refusal ? groupByCell(sweep, sweeping.results) : []
  const missed = results.find((result) => !meetsGoals(result))
  const hasGuesses = (asSystem(lab)?.guesses(scenario.params).length ?? 0) > 0
  const tone = missed ? 'failed' : hasGuesses || asSystem(lab)?.mismatches?.length ? 'caution' : 'fine'
  const seedResults = (goal: number) =>
    results.map((result) => ({
      seed: getSweepRunScenario(sweep, result.run).seed,
      passed: meetsGoals(result),
      goals: result.goals.slice(goal, goal + 1),
    }))
  return (
    <>
      <TrialFields lab={lab} />
      <div className="sweep-line">
        <button type="button" className="button primary" onClick={() => sweeping.start(sweep)}>
          Check goals
        </button>
        {missed && (
          <button type="button" className="button" onClick={() => openSweepRun(sweep, missed.run)}>
            Watch seed {getSweepRunScenario(sweep, missed.run).seed}
          </button>
        )}
        {(current || sweeping.running) && <SweepProgress sweeping={sweeping} />}
      </div>
      <p role="status">
        {results.length > 0 && (
          <span className="badge" data-tone={tone}>
            <ToneShape tone={tone} />
            Met on {results.filter(meetsGoals).length} of {formatCount(results.length, 'seeds')}
            {hasGuesses && ' with guesses'}
          </span>
        )}{' '}
        {refusal ?? missed?.failed} {shortRunWarnings(sweep).join(' ')}
      </p>
      <GuessNote lab={lab} />
      {sweep.goals.map((goal, i) => (
        <TrialResults
          key={serializeCondition(goal)}
          lab={lab}
          goal={goal}
          seedResults={seedResults(i)}
          showLabel={goals.length > 1}
        />
      ))}
    </>
  )
}
