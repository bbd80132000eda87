import './comparison-table.css'
import { useRef } from 'react'
import { capitalize, formatEventTime } from '../../../../base/units.ts'
import { listComparisonRows } from '../../../../contract/display/comparison-table.ts'
import { selectEnding } from '../../../state/run/compare.ts'
import { type ComparisonState, selectOtherName, useComparison } from '../../../state/session/other-run.ts'
import { useSession } from '../../../state/session/session.ts'

function describeTable(
  { downside, resolved, result }: ComparisonState,
  told: readonly string[] | undefined,
  showsAll: boolean,
) {
  if (!resolved || !result) return undefined
  const { account, other, own, time, unfinished } = result
  const quoted = [...(told ?? account.figures), ...(downside ? [downside] : [])]
  const rows = listComparisonRows(resolved.lab, own, other, quoted, { isFault: resolved.isFault, showsAll })
  // A running clock would lay the table out again in every frame.
  const period = useSession.getState().playing ? 'So far' : `Up to ${formatEventTime(time)}`
  if (resolved.since === 0) return { rows, period, note: unfinished }
  const note = `The totals restart at the change of strategy. ${unfinished}`
  return { rows, period: `Since ${formatEventTime(resolved.since)}`, note }
}

/** The lab's figures for both runs at the cursor. It has every figure that a sentence about the two runs quotes. */
export default function ComparisonTable({ showsAll = false }: { readonly showsAll?: boolean | undefined }) {
  const ending = useSession(selectEnding)
  const name = useComparison(selectOtherName) ?? 'other run'
  const current = describeTable(useComparison(), ending?.figures, showsAll)
  // While the other run catches up, the last figures stay, dimmed, so that nothing moves during a drag.
  const last = useRef(current)
  last.current = current ?? last.current
  const table = last.current
  return (
    <div className="comparison-table" aria-busy={!current}>
      <table aria-label="Both runs">
        <thead>
          <tr>
            <th scope="col">{table?.period ?? 'Figure'}</th>
            <th scope="col">Your run</th>
            <th scope="col">{capitalize(name)}</th>
            <th scope="col">
              <span className="unseen">Difference</span>
            </th>
          </tr>
        </thead>
        <tbody translate="no">
          {table?.rows.map(({ difference, key, label, other, own, verdict }) => (
            <tr key={key}>
              <th scope="row" translate="yes">
                {label}
              </th>
              <td>{own}</td>
              <td>{other}</td>
              <td data-verdict={verdict}>
                {difference}
                {verdict && <span className="unseen">, {verdict}</span>}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <p>{table ? table.note : 'Comparing the two runs…'}</p>
    </div>
  )
}
