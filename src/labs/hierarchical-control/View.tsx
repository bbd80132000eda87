import type { ReactNode } from 'react'
import { sum } from '../../base/math.ts'
import { formatCount, formatQuantity } from '../../base/units.ts'
import type { LabViewProps } from '../../view/lab-view.ts'
import { Column } from '../../view/system/Column.tsx'
import { ToneShape } from '../../view/ToneShape.tsx'
import { usePictureControls } from '../../view/touch/controls.ts'
import { Gauge } from '../../view/touch/Gauge.tsx'
import { Grip } from '../../view/touch/Grip.tsx'
import { Options } from '../../view/touch/Options.tsx'
import { Press } from '../../view/touch/Press.tsx'
import { ViewFrame } from '../../view/ViewFrame.tsx'
import { type BudgetParams, params as definitions } from './params.ts'
import type { AllocationData, CellAllocation } from './view/data.ts'
import './view/view.css'

const formatRate = (rate: number): string => formatQuantity(Math.round(rate), '/s')

/** Smaller differences between two rates are rounding and noise, and are not labelled. */
const MIN_RATE = 5
/** A cell's token bucket absorbs a shortfall of up to this fraction of its load until the next report. */
const ABSORBED_RATIO = 0.15

/** A cell's column holds at least this fraction of the budget, which leaves room to drag its load upwards. */
const MIN_SCALE_RATIO = 0.6

const fallbacks = { goOn: 'last quota', stop: 'nothing', safe: 'safe capacity' }

/** Shows the parent, its cells and their database, and compares the three strategies on the same traffic. */
export default function View({ compact, compared, data, onSet, params }: LabViewProps) {
  const { cells, hotspot, results } = data as AllocationData
  const { alone, budget, rate, reportEvery, way } = params as BudgetParams
  const drawn = [...cells, ...((compared as AllocationData | undefined)?.cells ?? [])]
  const scale = Math.max(MIN_SCALE_RATIO * budget, ...drawn.map(({ demand, limit = 0 }) => Math.max(demand, limit)))
  const hasGauge = usePictureControls().number('reportEvery') !== undefined && compact
  const role = {
    handed: hasGauge ? 'leases quotas' : `leases quotas every ${formatQuantity(reportEvery, 'ms')}`,
    own: 'sets equal, fixed quotas',
    central: 'checks every request',
  }
  const isParentDown = cells.every(({ isConnected }) => !isConnected)
  return (
    <ViewFrame className="hierarchy">
      <div className="hierarchy-parent" data-object="parent" data-tone={isParentDown ? 'failed' : undefined}>
        <p className="press-row">
          {isParentDown && <ToneShape tone="failed" />} <b>Parent</b> {isParentDown ? 'is down' : role[way]}
          <Press
            name="Parent"
            {...(isParentDown ? { act: 'heal', label: 'Restore' } : { act: 'cutAll', label: 'Take down' })}
          />
        </p>
        {way === 'handed' && hasGauge && <Gauge param="reportEvery" label="Renews every" />}
      </div>
      <ol data-object="cells">
        {cells.map((cell, index) => (
          <Cell key={cell.number} {...cell} scale={scale} isHotspot={cell.demand > rate} isParentDown={isParentDown}>
            {index === hotspot && (
              <Grip param="crowd" label="Load on the busiest cell" vertical place={(crowd) => (crowd * rate) / scale} />
            )}
            {index === (hotspot + 1) % cells.length && (
              <Grip param="rate" label="Usual load" vertical place={(load) => load / scale} />
            )}
          </Cell>
        ))}
      </ol>
      <Database
        load={sum(cells.map(({ admitted }) => admitted))}
        demand={sum(cells.map(({ demand }) => demand))}
        budget={budget}
      />
      {compact ? (
        <Options param="alone" label="No lease: use" options={fallbacks} current={alone} />
      ) : (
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
  /** A handle for the cell's load. */
  readonly children: ReactNode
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
        {isConnected && !isExpired ? (
          isOutdated && <span data-tone="caution">outdated quota</span>
        ) : (
          <span>{link}</span>
        )}
        {number === 1 && !isParentDown && (
          <span className="press-row">
            <Press
              name="Link of cell 1"
              {...(isConnected ? { act: 'cut', label: 'Cut' } : { act: 'heal', label: 'Reconnect' })}
            />
          </span>
        )}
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
          <span>load {formatRate(demand)}</span>{' '}
          {limit !== undefined && <span className="hierarchy-quota">quota {formatRate(limit)}</span>}
        </p>
        <Column
          parts={[
            ['fine', admitted, 'admitted'],
            ['failed', isRejecting ? lost : 0, 'rejected'],
            ['idle', unused, 'unused'],
          ]}
          scale={scale}
          limit={limit}
        >
          {props.children}
        </Column>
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
