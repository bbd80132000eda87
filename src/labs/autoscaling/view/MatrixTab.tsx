import { formatNumber, formatPercent, formatTimestamp } from '../../../base/units.ts'
import type { ScalingOutcome } from '../../../engines/autoscaling/scaler.ts'
import { matrixRowLabels } from '../diagrams/decision-highlight.ts'
import type { DecisionTable, PastDecision, TableRow } from './data/matrix.ts'
import './view.css'

const signed = (change: number): string => (change > 0 ? `+${change}` : change < 0 ? `−${-change}` : 'hold')

const verdicts: Readonly<Record<ScalingOutcome, string>> = {
  applied: 'applied',
  held: 'no change',
  skipped: 'skipped, cooldown',
  ignored: 'metrics ignored',
  bounded: 'at the limit',
  corrected: 'corrected to limits',
}

const describeResult = ({ current, desired, outcome }: PastDecision): string =>
  desired === current ? verdicts[outcome] : `${current} → ${desired}`

/** Shows the decision matrix with the matching row highlighted, followed by recent evaluations. */
export default function MatrixTable({ data }: { readonly data: unknown }) {
  const { isActive, live, past, rows } = data as DecisionTable
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard
    <div className="scaling-matrix" tabIndex={0}>
      <table className="scaling-rows">
        <caption>
          {isActive
            ? 'Decision matrix. The first matching row applies.'
            : 'Decision matrix. This run uses another policy, so no row applies.'}
        </caption>
        <thead>
          <tr>
            <th scope="col">CPU</th>
            <th scope="col">Memory</th>
            <th scope="col">Requests per instance</th>
            <th scope="col">Action</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <Row key={row.key} row={row} live={isActive && row.key === live} now={past[0]} />
          ))}
        </tbody>
      </table>
      {isActive && <Past past={past} />}
    </div>
  )
}

interface RowProps {
  readonly row: TableRow
  readonly live: boolean
  readonly now: PastDecision | undefined
}

/** A matrix row. The matching row also shows the current metric values. */
function Row({ row, live, now }: RowProps) {
  const read = (bound: string, value: string): React.ReactNode => (
    <td>
      {bound} {live && now && <b>{value}</b>}
    </td>
  )
  return (
    <tr aria-current={live ? 'true' : undefined}>
      {read(row.cpu, now ? formatPercent(now.cpu) : '')}
      {read(row.memory, now ? formatPercent(now.memory) : '')}
      {read(row.requests, now ? `${formatNumber(Math.round(now.each))}/s` : '')}
      <td className="change">
        {signed(row.change)}
        {live && now && row.change !== 0 && <b>{describeResult(now)}</b>}
      </td>
    </tr>
  )
}

function Past({ past }: { readonly past: readonly PastDecision[] }) {
  if (past.length === 0) return <p className="scaling-none">No evaluations yet.</p>
  return (
    <table className="scaling-past">
      <caption>Recent evaluations</caption>
      <thead>
        <tr>
          <th scope="col">Time</th>
          <th scope="col">CPU</th>
          <th scope="col">Memory</th>
          <th scope="col">Requests</th>
          <th scope="col">Matrix action</th>
          <th scope="col">Instances</th>
          <th scope="col">Outcome</th>
        </tr>
      </thead>
      <tbody>
        {past.map(({ at, cpu, memory, each, row, current, desired, wanted, outcome }) => (
          <tr key={at} data-outcome={outcome}>
            <td>{formatTimestamp(at).slice(0, -4)}</td>
            <td>{formatPercent(cpu)}</td>
            <td>{formatPercent(memory)}</td>
            <td>{Number.isNaN(each) ? '–' : `${formatNumber(Math.round(each))}/s`}</td>
            <td>{row === undefined ? '–' : matrixRowLabels[row]}</td>
            <td>{desired === current ? current : `${current} → ${desired}`}</td>
            <td>{outcome === 'skipped' ? `${verdicts.skipped}: ${wanted} recommended` : verdicts[outcome]}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
