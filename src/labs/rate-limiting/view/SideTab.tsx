import { useRef } from 'react'
import { formatDuration, formatNumber } from '../../../base/units.ts'
import { useSize, useWidth } from '../../../view/use-width.ts'
import { selectableLimiters } from '../model/lanes.ts'
import { limitParams, visibilityParamName } from '../params/limits.ts'
import type { LimiterRow, SideBySideData } from './data.ts'
import { formatLevel } from './level.ts'
import { Arrivals, LimiterPlot, TimeAxis } from './Plots.tsx'
import type { TimeScale } from './paths.ts'
import './view.css'

type Values = Readonly<Record<string, number | string | boolean>>

interface ViewProps {
  readonly view: string
  readonly data: unknown
  readonly params: Values
  /** Omits the choice of limiters and the rows of secondary figures. */
  readonly compact?: boolean | undefined
  readonly onSet: (name: string, value: boolean) => void
}

/** Minimum plot height and the gap between plots, in CSS pixels. */
const MIN_PLOT_HEIGHT = 70
const GAP = 10
/** Below this width, a limiter's labels move above its plot. */
const NARROW = 600
const LABEL_HEIGHT = 24

/**
 * Compares limiters on identical traffic: their decisions, their level, and their peak per window against the limit.
 */
export default function SideBySide({ compact = false, data, params, onSet }: ViewProps) {
  const side = data as SideBySideData
  const plot = useRef<HTMLDivElement>(null)
  const rows = useRef<HTMLDivElement>(null)
  const width = useWidth(plot)
  const [across, high] = useSize(rows)
  const each = Math.floor(high / side.rows.length) - GAP - (across < NARROW ? LABEL_HEIGHT : 0)
  const scale: TimeScale = { from: side.from, now: side.now, width, row: Math.max(MIN_PLOT_HEIGHT, each) }
  return (
    <div className="limiters">
      {!compact && <Choice params={params} onSet={onSet} />}
      <div className="limiters-head">
        <div className="limiter-text">
          <div className="limiter-line">
            <h2>Calls</h2>
            <b>{formatNumber(side.arrived)}</b>
          </div>
          <p>{side.sourceLabel}</p>
        </div>
        <div className="limiter-plot">
          <Arrivals side={side} scale={scale} />
        </div>
        <p className="limiter-most">
          peak in
          <br />
          any {formatDuration(side.window)}
        </p>
      </div>
      <div className="limiters-rows" ref={rows} style={{ flexBasis: side.rows.length * (MIN_PLOT_HEIGHT + GAP) }}>
        {side.rows.map((row) => (
          <Limiter key={row.lane} row={row} side={side} scale={scale} compact={compact} />
        ))}
      </div>
      <TimeAxis scale={scale} plotRef={plot} />
    </div>
  )
}

/** Toggle buttons that select which limiters are shown. */
function Choice({ params, onSet }: Pick<ViewProps, 'params' | 'onSet'>) {
  return (
    <fieldset className="limiters-choice">
      <legend className="unseen">Shown side by side</legend>
      {selectableLimiters.map((key) => {
        const name = visibilityParamName(key)
        const on = params[name] === true
        return (
          <button key={key} type="button" className="limiter-chip" aria-pressed={on} onClick={() => onSet(name, !on)}>
            {limitParams[name].label}
          </button>
        )
      })}
    </fieldset>
  )
}

interface LimiterProps {
  readonly row: LimiterRow
  readonly side: SideBySideData
  readonly scale: TimeScale
  readonly compact: boolean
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
  return Number.isNaN(reset) ? next : `${next} · ${upTo(reset)}`
}

function Limiter({ compact, row, side, scale }: LimiterProps) {
  const { admitted, bound, level, peak: max, name, refused, top, levelLabel } = row
  const over = max > bound
  return (
    <section
      className="limiter"
      aria-label={name}
      data-over={over}
      data-object={name.toLowerCase().replaceAll(' ', '-')}
    >
      <div className="limiter-text">
        <h2>{name}</h2>
        <dl>
          <div className="limiter-line">
            <dt>allowed · rejected</dt>
            <dd>
              <b>{formatNumber(admitted)}</b> · {formatNumber(refused)}
            </dd>
          </div>
          {levelLabel !== '' && (
            <div className="limiter-line">
              <dt className="limiter-key">{levelLabel}</dt>
              <dd>
                <b>{formatLevel(level)}</b> / {formatNumber(top)}
              </dd>
            </div>
          )}
          {!compact && (
            <div className="limiter-line" data-hint={NEXT_SLOT_HINT}>
              <dt>next slot · reset</dt>
              <dd>{formatNextSlot(row)}</dd>
            </div>
          )}
        </dl>
      </div>
      <div className="limiter-plot">
        <LimiterPlot row={row} side={side} scale={scale} over={over} />
      </div>
      <p className="limiter-most" data-tone={over ? 'failed' : 'fine'} data-hint={PEAK_HINT}>
        <span>
          <Shape tone={bound === Infinity ? 'none' : over ? 'failed' : 'fine'} />
          <b>{formatNumber(max)}</b>
        </span>
        {bound === Infinity ? 'no limit' : `limit ${formatNumber(bound)}`}
      </p>
    </section>
  )
}

const PEAK_HINT = 'The peak number of calls allowed in any window-length interval, and the limiter’s nominal limit.'

function Shape({ tone }: { readonly tone: 'fine' | 'failed' | 'none' }) {
  if (tone === 'none') return null
  return (
    <svg
      className="limiter-shape"
      width="12"
      height="12"
      viewBox="0 0 12 12"
      role="img"
      aria-label={tone === 'fine' ? 'within limit' : 'limit exceeded'}
    >
      {tone === 'fine' ? <circle cx="6" cy="6" r="5" /> : <path d="M1 1h10v10h-10zM4 4l4 4m0 -4l-4 4" />}
    </svg>
  )
}
