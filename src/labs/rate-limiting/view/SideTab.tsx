import { useRef } from 'react'
import { formatCount, formatDuration, formatNumber } from '../../../base/units.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { Total } from '../../../view/Total.tsx'
import { createTimeScale } from '../../../view/time-scale.ts'
import { useSize, useWidth } from '../../../view/use-width.ts'
import { lanes, selectableLimiters } from '../model/lanes.ts'
import { limitParams, listComparedLimiters, visibilityParamName } from '../params/limits.ts'
import type { LimiterRow, SideBySideData } from './data.ts'
import { formatFill } from './level.ts'
import { Arrivals, LimiterPlot } from './Plots.tsx'
import './view.css'

/** Minimum plot height and the gap between plots, in CSS pixels. */
const MIN_PLOT_HEIGHT = 70
const MIN_NARROW_PLOT_HEIGHT = 44
const GAP = 10
/** Up to this width, a limiter's labels move above its plot. */
const NARROW = 560
const LABEL_HEIGHT = 24

/**
 * Compares limiters on identical traffic: their decisions, their level, and their peak per window against the limit.
 */
export default function SideBySide({ compact = false, data, params, onSet }: LabViewProps) {
  const side = data as SideBySideData
  const plot = useRef<HTMLDivElement>(null)
  const rows = useRef<HTMLDivElement>(null)
  const x = createTimeScale(side.from, Math.max(1, side.now), useWidth(plot), 0.5, 14)
  const [across, high] = useSize(rows)
  const aroundPlot = GAP + (across <= NARROW ? LABEL_HEIGHT : 0)
  const least = across <= NARROW ? MIN_NARROW_PLOT_HEIGHT : MIN_PLOT_HEIGHT
  const each = Math.floor(high / side.rows.length) - aroundPlot
  return (
    <div className="limiters">
      {!compact && <Choice params={params} onSet={onSet} />}
      <div className="limiters-head">
        <div className="limiter-text">
          <h2>{formatCount(side.arrived, 'calls')}</h2>
          <p>{side.sourceLabel}</p>
        </div>
        <div className="limiter-plot" ref={plot}>
          <Arrivals side={side} x={x} />
        </div>
      </div>
      <div className="limiters-rows" ref={rows} style={{ flexBasis: side.rows.length * (least + aroundPlot) }}>
        {side.rows.map((row) => (
          <section
            key={row.lane}
            className="limiter"
            aria-label={row.name}
            data-over={row.peak > row.bound}
            data-object={lanes[row.lane]!.key.replace(/[A-Z]/g, '-$&').toLowerCase()}
          >
            <Figures row={row} compact={compact} />
            <div className="limiter-plot">
              <LimiterPlot row={row} side={side} x={x} height={Math.max(least, each)} />
            </div>
            <Peak row={row} window={side.window} />
          </section>
        ))}
      </div>
    </div>
  )
}

/** Selects which limiters are shown. The first change keeps the others that the view opened with. */
function Choice({ params, onSet }: Pick<LabViewProps, 'params' | 'onSet'>) {
  const shown: readonly string[] = listComparedLimiters(params).map(visibilityParamName)
  const toggle = (name: string): void => {
    for (const other of shown) if (other !== name && !params[other]) onSet(other, true)
    onSet(name, !shown.includes(name))
  }
  return (
    <fieldset className="limiters-choice" data-picture="out" aria-label="Shown side by side">
      {selectableLimiters.map(visibilityParamName).map((name) => (
        <label key={name}>
          <input
            type="checkbox"
            checked={shown.includes(name)}
            disabled={shown.length === 1 && shown.includes(name)}
            onChange={() => toggle(name)}
          />
          {limitParams[name].label}
        </label>
      ))}
    </fieldset>
  )
}

/** Formats a duration rounded up, so that waiting the displayed time is always enough. */
const upTo = (time: number): string => {
  const step = time < 10 ? 0.1 : time < 1000 ? 1 : 10
  return formatDuration(Math.ceil(time / step) * step)
}

const NEXT_SLOT_HINT =
  'When the next call would be allowed, and how long until the full quota is restored if no more calls arrive.'

function formatNextSlot({ delay, reset, wait }: LimiterRow): string {
  if (Number.isNaN(wait)) return 'not reported'
  const held = delay > 0 ? `waits ${upTo(delay)}` : 'now'
  const next = wait === 0 ? held : wait === Infinity ? 'never' : `in ${upTo(wait)}`
  return Number.isNaN(reset) ? next : `${next}, reset in ${upTo(reset)}`
}

const Figures = ({ compact, row }: { readonly row: LimiterRow; readonly compact: boolean }) => (
  <div className="limiter-text">
    <h2>{row.name}</h2>
    <p>
      <Total>
        <b>{formatNumber(row.admitted)}</b> allowed, <b>{formatNumber(row.refused)}</b> rejected
      </Total>
    </p>
    {row.levelLabel !== '' && (
      <p className="limiter-key">
        <b>{formatFill(row)}</b> {row.levelLabel}
      </p>
    )}
    {!compact && <p data-hint={NEXT_SLOT_HINT}>Next call {formatNextSlot(row)}</p>}
  </div>
)

const PEAK_HINT = 'The peak number of calls allowed in any window-length interval, and the limiter’s nominal limit.'

const Peak = ({ row: { bound, burst, peak }, window }: { readonly row: LimiterRow; readonly window: number }) => (
  <p className="limiter-most" data-hint={PEAK_HINT}>
    Peak in {formatDuration(window)}
    <b>
      {bound < Infinity && <ToneShape tone={peak > bound ? 'failed' : 'fine'} />} <Total>{formatNumber(peak)}</Total>
    </b>
    {bound === Infinity ? 'no limit' : `${peak > bound ? 'over ' : ''}limit ${formatNumber(bound - burst)}`}
    {burst > 0 && <span>+ burst {formatNumber(burst)}</span>}
  </p>
)
