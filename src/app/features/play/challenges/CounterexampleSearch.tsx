import { useId, useState } from 'react'
import { formatNumber, formatTimestamp } from '../../../../base/units.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { Params } from '../../../../contract/param.ts'
import type { Search } from '../../../../contract/tools.ts'
import { ToneShape } from '../../../../view/ToneShape.tsx'
import type { JobResult } from '../../../../worker/protocol.ts'
import { formatJobProgress, useBackgroundJob } from '../../../state/jobs/use-job.ts'
import { showResultsTab } from '../../../state/page/panels.ts'
import { explainTransition } from '../../../state/run/inspection.ts'
import { afterPendingCommands } from '../../../state/run/playback.ts'
import { openScenario } from '../../../state/run/run.ts'
import { isMovePending } from '../../../state/run/simulation-connection.ts'
import { useLabTools } from '../../../state/session/lab-tools.ts'
import { useSession } from '../../../state/session/session.ts'
import { LoadError } from '../../../ui/LoadError.tsx'

type AnySearch = Search<Params>
type SearchResult = Extract<JobResult, { readonly kind: 'search' }>
type Counterexample = NonNullable<SearchResult['found']>

const MAX_RUNS = 100_000

/** Randomised searches for safety violations under the user's settings. */
export function CounterexampleSearches({ lab }: { readonly lab: AnyLab }) {
  const searches: readonly AnySearch[] = useLabTools(lab)?.searches ?? []
  return searches.map((search) => <SearchCard key={search.key} lab={lab} search={search} />)
}

interface CardProps {
  readonly lab: AnyLab
  readonly search: AnySearch
}

function SearchCard({ lab, search }: CardProps) {
  const job = useBackgroundJob()
  const id = useId()
  const [runs, setRuns] = useState(search.runs)
  /** The seed changes with each search, so that it explores different runs. */
  const [seed, setSeed] = useState(1)
  const result = job.progress?.result.kind === 'search' ? job.progress.result : undefined
  const searchShownSettings = (): void => {
    const params = useSession.getState().frame?.params ?? {}
    job.start({ kind: 'search', lab: lab.id, search: search.key, params, seed, runs })
    setSeed(seed + 1)
  }
  // A setting that was just changed reaches the frame only with the worker's response.
  const start = (): void => (isMovePending() ? afterPendingCommands(searchShownSettings) : searchShownSettings())
  return (
    <article className="card" aria-label={search.title}>
      <h3>
        <span>{search.title}</span>
        {result?.found && !job.running && (
          <span className="badge" data-tone="failed">
            <ToneShape tone="failed" />
            Violation found
          </span>
        )}
      </h3>
      <p className="note">{search.text}</p>
      <label className="runs-field" htmlFor={id}>
        Number of runs
        <input
          id={id}
          className="field"
          type="number"
          min={1}
          max={MAX_RUNS}
          value={runs}
          disabled={job.running}
          onChange={(event) => setRuns(validRuns(event.target.valueAsNumber, search.runs))}
        />
      </label>
      <div className="card-buttons">
        <button
          type="button"
          className={`button${job.running ? '' : ' primary'}`}
          onClick={job.running ? job.cancel : start}
        >
          {job.running ? 'Cancel' : 'Search with these settings'}
        </button>
        <span className="card-note" role="status">
          {job.running && formatJobProgress(job)}
        </span>
      </div>
      <SearchOutcome lab={lab} search={search} result={result} running={job.running} />
      {job.failure !== undefined && <LoadError what="The search" failure={job.failure} onRetry={job.retry} />}
    </article>
  )
}

const validRuns = (runs: number, fallback: number): number =>
  Number.isFinite(runs) ? Math.min(MAX_RUNS, Math.max(1, Math.round(runs))) : fallback

interface SearchOutcomeProps extends CardProps {
  readonly result: SearchResult | undefined
  readonly running: boolean
}

function SearchOutcome({ lab, search, result, running }: SearchOutcomeProps) {
  if (!result || running) return null
  const { runs, found } = result
  return (
    <div role="status">
      {found ? (
        <FoundRun lab={lab} search={search} runs={runs} found={found} />
      ) : (
        <p className="note">
          No violation found in {formatNumber(runs)} {runs === 1 ? 'run' : 'runs'}. This is not a proof: other runs may
          still contain one.
        </p>
      )}
    </div>
  )
}

interface FoundProps extends CardProps {
  readonly runs: number
  readonly found: Counterexample
}

function FoundRun({ lab, search, runs, found }: FoundProps) {
  const { scenario, position, drawnActs, shrinkRuns } = found
  const acts = scenario.acts.map(
    ({ at, do: name }) => `${lab.acts[name ?? '']?.label ?? name} at ${formatTimestamp(at)}`,
  )
  const after = acts.length > 0 ? `after ${acts.join(', ')}` : 'without any action'
  const open = (): void => {
    openScenario(scenario, false, { position })
    explainTransition(search.part)
    showResultsTab('why')
  }
  return (
    <>
      <p className="note">
        Found in run {formatNumber(runs)}, seed {scenario.seed}, at {formatTimestamp(position.time)}, {after}. Shrinking
        took {formatNumber(shrinkRuns)} more runs and reduced {drawnActs} {drawnActs === 1 ? 'action' : 'actions'} to{' '}
        {acts.length}.
      </p>
      <button type="button" className="button" onClick={open}>
        Open this run
      </button>
    </>
  )
}
