import { sum } from '../../base/math.ts'
import { formatCount, formatQuantity } from '../../base/units.ts'
import type { LabViewProps } from '../../view/lab-view.ts'
import { ToneShape } from '../../view/ToneShape.tsx'
import { ViewFrame } from '../../view/ViewFrame.tsx'
import { type BudgetParams, params as definitions } from './params.ts'
import type { AllocationData, CellAllocation } from './view/data.ts'
import './view/view.css'

const formatRate = (rate: number): string => formatQuantity(Math.round(rate), '/s')

/** Smaller differences between two rates are rounding and noise, and are not labelled. */
const MIN_RATE = 5
/** A cell's token bucket absorbs a shortfall of up to this fraction of its load until the next report. */
const ABSORBED_RATIO = 0.15

/** Shows the parent, its cells and their database, and compares the three strategies on the same traffic. */
export default function View({ compact, data, onSet, params }: LabViewProps) {
  const { cells, results } = data as AllocationData
  const { budget, rate, reportEvery, way } = params as BudgetParams
  const scale = Math.max(...cells.map(({ demand, limit = 0 }) => Math.max(demand, limit)))
  const role = {
    handed: `leases quotas every ${formatQuantity(reportEvery, 'ms')}`,
    own: 'sets equal, fixed quotas',
    central: 'checks every request',
  }
  const isParentDown = cells.every(({ isConnected }) => !isConnected)
  return (
    <ViewFrame className="hierarchy">
      <p className="hierarchy-parent" data-object="parent" data-tone={isParentDown ? 'failed' : undefined}>
        {isParentDown && <ToneShape tone="failed" />} <b>Parent</b> {isParentDown ? 'is down' : role[way]}
      </p>
      <ol data-object="cells">
        {cells.map((cell) => (
          <Cell key={cell.number} {...cell} scale={scale} isHotspot={cell.demand > rate} isParentDown={isParentDown} />
        ))}
      </ol>
      <Database
        load={sum(cells.map(({ admitted }) => admitted))}
        demand={sum(cells.map(({ demand }) => demand))}
        budget={budget}
      />
      {!compact && (
        <div className="hierarchy-strategies">
          {results.map(({ messages, served, strategy }) => (
            <button
              key={strategy}
              type="button"
              data-hint="Show this strategy. The percentage compares it with an ideal global limiter."
              aria-pressed={way === strategy}
              onClick={() => onSet('way', strategy)}
            >
              <b>{definitions.way.options[strategy].label}</b>
              <span>{formatQuantity(served, 'share')} served</span>
              <span>{formatCount(Math.round(messages), 'messages')}/s</span>
            </button>
          ))}
        </div>
      )}
    </ViewFrame>
  )
}

interface RateBarProps {
  readonly served: number
  readonly lost: number
  readonly unused: number
  /** The rate that fills the bar. */
  readonly scale: number
}

/** A rate that is served, followed by the rate that is lost or the capacity that is left unused. */
function RateBar({ scale, ...rates }: RateBarProps) {
  return (
    <div className="hierarchy-bar" aria-hidden>
      {Object.entries(rates).map(
        ([kind, rate]) => rate > 0 && <i key={kind} data-kind={kind} style={{ width: `${(100 * rate) / scale}%` }} />,
      )}
    </div>
  )
}

interface CellProps extends CellAllocation {
  readonly scale: number
  readonly isHotspot: boolean
  readonly isParentDown: boolean
}

/** A cell with its links to the parent and to the database. */
function Cell(props: CellProps) {
  const { admitted, demand, isConnected, isExpired, isHotspot, isParentDown, limit, move, number, scale } = props
  const lost = demand - admitted
  const unused = (limit ?? admitted) - admitted
  const isRejecting = lost >= Math.max(MIN_RATE, ABSORBED_RATIO * demand)
  const isOutdated = move === 'to' ? isRejecting : move === 'from' && unused >= MIN_RATE
  const link = isExpired ? 'lease expired' : isParentDown ? 'no response' : 'partitioned'
  return (
    <li data-connected={isConnected} data-sending={admitted > 0}>
      <p className="hierarchy-link">
        {isConnected ? isOutdated && <span data-tone="caution">outdated quota</span> : <span>{link}</span>}
      </p>
      <div
        className="hierarchy-cell"
        data-hotspot={isHotspot}
        data-object={`cell${number}${isHotspot ? ' hotspot' : ''}`}
      >
        <b>
          Cell {number}
          {isHotspot && <span>: {move === 'to' && 'new '}hotspot</span>}
          {move === 'from' && <span>: old hotspot</span>}
        </b>
        <p>
          <span>load {formatRate(demand)}</span> {limit !== undefined && <span>quota {formatRate(limit)}</span>}
        </p>
        <RateBar served={admitted} lost={isRejecting ? lost : 0} unused={unused} scale={scale} />
        <p data-lost={isRejecting}>
          {isRejecting ? `${formatRate(lost)} rejected` : unused >= MIN_RATE && `${formatRate(unused)} unused`}
        </p>
      </div>
    </li>
  )
}

interface DatabaseProps {
  /** The rate that the cells admit, and the rate that they receive. */
  readonly load: number
  readonly demand: number
  readonly budget: number
}

/** The total that the cells admit, against the budget. */
function Database({ load, demand, budget }: DatabaseProps) {
  const excess = load - budget
  const isOverloaded = excess >= MIN_RATE
  return (
    <div className="hierarchy-database" data-object="database" data-tone={isOverloaded ? 'failed' : undefined}>
      <p>
        <b>Database</b> {formatRate(load)} of {formatRate(budget)}
        {demand - budget >= MIN_RATE && (
          <span className="hierarchy-demand">; the cells receive {formatRate(demand)}</span>
        )}
      </p>
      <p data-lost={isOverloaded}>
        {isOverloaded
          ? `overloaded by ${formatRate(excess)}`
          : -excess >= MIN_RATE
            ? `${formatRate(-excess)} unused`
            : 'fully used'}
      </p>
      <RateBar served={Math.min(load, budget)} lost={excess} unused={-excess} scale={Math.max(load, budget)} />
    </div>
  )
}
