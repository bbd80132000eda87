import { formatCount, formatPercent, formatQuantity, type Unit } from '../../../../../base/units.ts'
import { MAX_DIFFERENCE, MIN_REQUESTS } from '../../../../../system/format/observed-limits.ts'
import type { ObservedData } from '../../../../../system/view-data.ts'
import { ToneShape } from '../../../../../view/ToneShape.tsx'
import { differs } from './observed-verdict.ts'

const figures = [
  ['rate', 'Rate', '/s'],
  ['median', 'Median', 'ms'],
  ['p95', 'p95', 'ms'],
] as const

const verdicts: Readonly<Record<ObservedData['verdict'], string>> = {
  tooFew: `too few to judge (needs ${MIN_REQUESTS})`,
  mismatch: `differs by over ${formatPercent(MAX_DIFFERENCE)}`,
  incomplete: 'some figures are unknown',
  close: `within ${formatPercent(MAX_DIFFERENCE)}`,
}

const format = (value: number | undefined, unit: Unit): string =>
  value === undefined || Number.isNaN(value) ? 'unknown' : formatQuantity(Number(value.toPrecision(3)), unit)

function formatDifference(ratio: number): string {
  const percent = Math.round(100 * ratio)
  return `${percent > 0 ? '+' : percent < 0 ? '−' : ''}${Math.abs(percent)}%`
}

interface ObservedTableProps {
  readonly rows: readonly ObservedData[]
  readonly onSelect: () => void
}

/** The observed and simulated figures of each entry operation, busiest first. */
export function ObservedTable({ onSelect, rows }: ObservedTableProps) {
  return (
    <div className="table-scroll">
      <table className="rows system-observed" aria-label="Observed and simulated figures">
        <thead>
          <tr>
            {['Entry operation', ...figures.map(([, label]) => label)].map((label) => (
              <th key={label} scope="col">
                {label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows
            .toSorted((a, b) => (b.observed.rate ?? 0) - (a.observed.rate ?? 0))
            .map((row) => (
              <ObservedRow key={row.key} row={row} onSelect={onSelect} />
            ))}
        </tbody>
      </table>
    </div>
  )
}

function ObservedRow({ onSelect, row }: Pick<ObservedTableProps, 'onSelect'> & { readonly row: ObservedData }) {
  const { differences, mismatches, observed, requests, simulated, title, verdict } = row
  return (
    <tr>
      <th scope="row">
        <button type="button" onClick={onSelect}>
          {title}
        </button>{' '}
        <small>
          {differs(row) && <ToneShape tone="caution" />}{' '}
          {observed.mismatch
            ? `At import: ${observed.mismatch}`
            : `${formatCount(requests, 'requests')}: ${verdicts[verdict]}`}
        </small>
      </th>
      {figures.map(([key, , unit]) => (
        <td key={key} data-mismatch={mismatches.includes(key)}>
          <span>{format(observed[key], unit)}</span> <span>→ {format(simulated[key], unit)}</span>{' '}
          {Number.isFinite(differences[key]) && (
            <small>
              {mismatches.includes(key) && <ToneShape tone="caution" />} {formatDifference(differences[key])}
            </small>
          )}
        </td>
      ))}
    </tr>
  )
}
