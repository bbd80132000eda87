import { ChevronRight } from 'lucide-react'
import { canGrade } from '../../../contract/challenge-params.ts'
import { labOf } from '../../../contract/derive.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { Challenge } from '../../../contract/lesson.ts'
import type { ParamValues } from '../../../contract/param.ts'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { challengeScenario } from '../../state/challenge-scenario.ts'
import { selectLabProgress, useProgress } from '../../state/progress.ts'
import { openScenario } from '../../state/run.ts'
import { formatJobProgress } from '../../state/use-job.ts'
import { LoadError } from '../../ui/LoadError.tsx'
import { DesignLinks } from '../sequence/SequenceMenu.tsx'
import { CustomGoals } from '../sweep/CustomGoals.tsx'
import { TrialResults } from '../sweep/TrialResults.tsx'
import { CheckedSettings, FixedSettings, Goals, Readings, SystemNote } from './ChallengeDetails.tsx'
import { ChallengeVerdict } from './ChallengeVerdict.tsx'
import { CounterexampleSearches } from './CounterexampleSearch.tsx'
import { selectChallenge, useSelectedChallenge } from './selection.ts'
import { showSolution } from './solution.ts'
import { type Check, currentSettings, findShownSeed, useCheck } from './use-check.ts'

type AnyChallenge = Challenge<Record<string, never>>

/** The Challenges tab: tuning exercises graded over several seeds, custom goals and counterexample searches. */
export default function Challenges({ lab }: { readonly lab: AnyLab }) {
  const challenges: readonly AnyChallenge[] = lab.challenges.toSorted(
    (a, b) => Number(canGrade(lab, b)) - Number(canGrade(lab, a)),
  )
  const selected = useSelectedChallenge(lab)
  return (
    <div className="challenges">
      {challenges.map((challenge) => (
        <ChallengeCard
          key={challenge.key}
          lab={lab.derive ? labOf(lab, challenge.fixed as ParamValues) : lab}
          challenge={challenge}
          open={challenge.key === selected?.key}
        />
      ))}
      {lab.designSlot && <DesignChallenges lab={lab} />}
      <CustomGoals lab={lab} />
      <CounterexampleSearches lab={lab} />
    </div>
  )
}

function DesignChallenges({ lab }: { readonly lab: AnyLab }) {
  return (
    <article className="card" aria-label="Design it yourself">
      <h3>Design it yourself</h3>
      <p className="note">Replace this lab’s mechanism with your own state machine.</p>
      <DesignLinks lab={lab.id} />
    </article>
  )
}

interface CardProps {
  readonly lab: AnyLab
  readonly challenge: AnyChallenge
}

function ChallengeCard({ lab, challenge, open }: CardProps & { readonly open: boolean }) {
  const check = useCheck(lab, challenge)
  const { job, results, complete, settings } = check
  const solved = useProgress((state) => selectLabProgress(state, lab.id).solved[challenge.key])
  return (
    <article className="card" aria-label={challenge.title} data-open={open}>
      <h3>
        <button
          type="button"
          className="disclosure"
          aria-expanded={open}
          onClick={() => selectChallenge(challenge.key)}
        >
          <ChevronRight size={15} strokeWidth={1.75} aria-hidden />
          {challenge.title}
        </button>
        {solved && (
          <span className="badge" data-tone="fine">
            <ToneShape tone="fine" />
            Solved
          </span>
        )}
      </h3>
      <p className="note">
        {challenge.text}
        {challenge.seeds.length > 1 &&
          ` Meet the goal in ${challenge.seeds.length} runs, each with its own seed (sequence of random numbers).`}
      </p>
      <SystemNote challenge={challenge} />
      <Hints lab={lab} challenge={challenge} solved={solved} />
      <FixedSettings lab={lab} challenge={challenge} />
      {results.length > 0 && (
        <div className="challenge-results">
          {complete && settings && <CheckedSettings lab={lab} challenge={challenge} settings={settings} />}
          {complete && <Readings lab={lab} challenge={challenge} results={results} />}
          {challenge.goals.map((goal) => (
            <TrialResults
              key={goal.probe}
              lab={lab}
              goal={goal}
              seedResults={results}
              showLabel={challenge.goals.length > 1}
            />
          ))}
        </div>
      )}
      {job.failure !== undefined && <LoadError what="The check" failure={job.failure} onRetry={job.retry} />}
      <CheckPanel lab={lab} challenge={challenge} check={check} />
    </article>
  )
}

/** The goal, the verdict and the buttons, which stay in view while the rest of the card scrolls. */
function CheckPanel({ lab, challenge, check }: CardProps & { readonly check: Check }) {
  const { job, results, complete, outdated, settings } = check
  const seed = findShownSeed(challenge, results)
  const isSolved = complete && results.every(({ passed }) => passed)
  const openSeed = async (): Promise<void> =>
    openScenario(challengeScenario(lab, challenge, await currentSettings(lab, challenge), seed), true)
  return (
    <div className="challenge-check">
      <Goals lab={lab} challenge={challenge} shown={results.find((result) => complete && result.seed === seed)} />
      <div role="status">
        {complete && <ChallengeVerdict lab={lab} challenge={challenge} results={results} settings={settings} />}
        {job.running && <p className="note">{formatJobProgress(job)}</p>}
        {outdated && !job.running && <p className="note">Your settings have changed since the last check.</p>}
      </div>
      <div className="card-buttons">
        <button
          type="button"
          className={job.running || isSolved ? 'button' : 'button primary'}
          onClick={job.running ? job.cancel : () => void check.start()}
        >
          {job.running ? 'Cancel' : settings && job.progress ? 'Check again' : 'Check my settings'}
        </button>
        <button
          type="button"
          className="button"
          data-hint="Plays this challenge with your settings. Each seed is a different random run."
          onClick={() => void openSeed()}
        >
          Watch seed {seed}
        </button>
      </div>
    </div>
  )
}

interface HintsProps extends CardProps {
  readonly solved: ParamValues | undefined
}

function Hints({ lab, challenge, solved }: HintsProps) {
  return (
    <>
      {solved && (
        <button type="button" className="button small" onClick={() => showSolution(lab, challenge, solved)}>
          Load your solution
        </button>
      )}
      <details className="hint-details">
        <summary>Hint</summary>
        <p className="note">{challenge.hint}</p>
        <button type="button" className="button small" onClick={() => showSolution(lab, challenge)}>
          Show solution
        </button>
      </details>
    </>
  )
}
