import { useLabTools } from '../../../state/session/lab-tools.ts'
import './theory.css'
import { useId } from 'react'
import { formatCount, formatNumber, formatSignificant } from '../../../../base/units.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { Theory, TheoryRow, TheoryVerdict } from '../../../../contract/theory.ts'
import { formatFormulaInputs, TheoryChart, type TheoryPoint } from '../../../charts/TheoryChart.tsx'
import { formatJobProgress, useBackgroundJob } from '../../../state/jobs/use-job.ts'
import { openDialog } from '../../../state/page/dialogs.ts'
import { useSession } from '../../../state/session/session.ts'
import { Dialog } from '../../../ui/Dialog.tsx'
import { LoadError } from '../../../ui/LoadError.tsx'
import { useLoaded } from '../../../ui/use-loaded.ts'

interface TheoryDialogProps {
  readonly lab: AnyLab
  /** Key of the theoretical result to show. */
  readonly law: string
  readonly onClose: () => void
}

/** Compares a lab's theoretical results with simulated measurements. */
export default function TheoryDialog({ lab, law, onClose }: TheoryDialogProps) {
  const theories = useLoaded(useLabTools(lab)?.loadTheory) ?? []
  const theory = theories.find(({ key }) => key === law) ?? theories[0]
  return (
    <Dialog onClose={onClose} title="Theory" shape="wide">
      <fieldset className="chips">
        <legend className="unseen">Theoretical result</legend>
        {theories.map(({ key, title }) => (
          <button
            key={key}
            type="button"
            className="button small"
            aria-pressed={key === theory?.key}
            onClick={() => openDialog({ shown: 'theory', law: key })}
          >
            {title}
          </button>
        ))}
      </fieldset>
      {theory && <TheoryDetails key={theory.key} lab={lab} theory={theory} />}
    </Dialog>
  )
}

function TheoryDetails({ lab, theory }: { readonly lab: AnyLab; readonly theory: Theory }) {
  const seed = useSession((state) => state.frame?.scenario.seed ?? 1)
  const job = useBackgroundJob()
  const points: readonly TheoryPoint[] = job.progress?.result.kind === 'theory' ? job.progress.result.points : []
  return (
    <>
      <p className="law-text">{theory.law}</p>
      <p className="note">
        {theory.source}. {theory.pitfall}
      </p>
      <TheoryChart theory={theory} points={points} />
      <div className="dialog-buttons">
        {job.running ? (
          <button type="button" className="button" onClick={job.cancel}>
            Cancel
          </button>
        ) : (
          <button
            type="button"
            className="button primary"
            onClick={() => job.start({ kind: 'theory', lab: lab.id, law: theory.key, seed })}
          >
            {points.length > 0 ? 'Run again' : 'Run simulation'}
          </button>
        )}
        <span className="card-note" role="status">
          {job.running && formatJobProgress(job)}
          {!job.running && `${formatCount(theory.replications, 'replications')} per point, seed ${seed}`}
        </span>
      </div>
      {job.failure !== undefined && <LoadError what="Measuring" failure={job.failure} onRetry={job.retry} />}
      <TheoryTable theory={theory} points={points} />
    </>
  )
}

/** The table of reference values, with a verdict for each row measured so far. */
export function TheoryTable({ theory, points }: { readonly theory: Theory; readonly points: readonly TheoryPoint[] }) {
  const id = useId()
  if (theory.rows.length === 0) return null
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling table must be reachable by keyboard
    <section className="table-scroll" aria-labelledby={id} tabIndex={0}>
      <table className="rows">
        <caption id={id} className="unseen">
          Published and simulated values
        </caption>
        <thead>
          <tr>
            <th scope="col">Inputs</th>
            <th scope="col">Published</th>
            <th scope="col">Formula</th>
            <th scope="col">Simulated, ± two standard errors</th>
            <th scope="col">Difference</th>
            <th scope="col">Result</th>
          </tr>
        </thead>
        <tbody>
          {theory.rows.map((row, i) => {
            const point = points[i]
            const expected = theory.expected(row.at)
            const reference = row.printed ?? expected
            return (
              <tr key={JSON.stringify(row.at)} data-verdict={point?.verdict}>
                <th scope="row">{formatFormulaInputs(row.at)}</th>
                <td>{row.printed === undefined ? '–' : formatSignificant(row.printed)}</td>
                <td>{formatSignificant(expected)}</td>
                <td>{point ? `${formatSignificant(point.measured)} ± ${formatSignificant(point.error)}` : '–'}</td>
                <td>{point && !row.bounds ? difference(point.measured, reference) : '–'}</td>
                <td>{describeResult(row, point?.verdict)}</td>
              </tr>
            )
          })}
        </tbody>
      </table>
    </section>
  )
}

const VERDICT_LABELS: Readonly<Record<TheoryVerdict, string>> = {
  agrees: 'Agrees',
  bounded: 'Within bounds',
  calibrated: 'Calibrated',
  differs: 'Differs',
  unchecked: 'Not checked',
  fails: 'Outside tolerance',
}

function describeResult(row: TheoryRow, verdict: TheoryVerdict | undefined): string {
  const label = verdict ? VERDICT_LABELS[verdict] : 'Not measured'
  if (row.bounds) return `${label} (${formatSignificant(row.bounds[0])} to ${formatSignificant(row.bounds[1])})`
  const note = row.differs?.reason ?? row.calibrated
  return note ? `${label}. ${note}` : label
}

function difference(simulated: number, reference: number): string {
  if (reference === 0) return formatNumber(simulated)
  const share = (simulated / reference - 1) * 100
  return `${share >= 0 ? '+' : '−'}${Math.abs(share).toFixed(1)}%`
}
