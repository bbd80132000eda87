import { formatDuration } from '../../../base/units.ts'
import { Plot } from '../../../view/Plot.tsx'
import { SystemLayout } from '../../../view/system/Boxes.tsx'
import { TimeAxis } from '../../../view/TimeAxis.tsx'
import { TimeBar } from '../../../view/TimeBar.tsx'
import { AXIS_TOP_MARGIN, createTimeScale } from '../../../view/time-scale.ts'
import { formatQueries } from '../captions/index.ts'
import type { QueryBar } from '../model/trace.ts'
import type { readQueryTimeline } from './data.ts'

const STRIP = 24
const barVariants = { used: 'fine', duplicate: 'failed', lost: 'ahead' } as const

/** Timeline of one refill: a bar per query in start order, above the cache entry's state. */
export function QueryTimeline({ herd, history, now }: ReturnType<typeof readQueryTimeline>) {
  const { bars, filledAt, size, stride } = herd
  const from = Math.max(0, (size > 0 ? herd.from : now) - 2000)
  const last = Math.min(now, Math.max(from, ...bars.map(({ to }) => to)))
  const to = from + 7000 * Math.max(1, Math.ceil((last - from) / 7000))
  const filled =
    filledAt <= now ? `first value after ${formatDuration(Math.round(filledAt - herd.from))}` : 'no value yet'
  const draw = (width: number, height: number) => {
    const x = createTimeScale(from, to, width, 16)
    const row = Math.min(20, (height - AXIS_TOP_MARGIN - STRIP - 12) / Math.max(1, size))
    const query = (bar: QueryBar) => {
      const y = AXIS_TOP_MARGIN + bar.nth * row
      const high = Math.max(bar.end === 'used' ? 6 : 1, row * stride - (row > 4 ? 2 : 0))
      const variant = bar.nth === 0 && bar.to > now ? 'works' : barVariants[bar.end]
      return (
        <g key={bar.query}>
          <TimeBar variant={variant} from={bar.from} to={Math.min(now, bar.to)} x={x} y={y} height={high} />
          {bar.end === 'lost' && <path className="plot-line" d={`M${x(bar.to) + 4} ${y + high / 2 - 3}l6 6m0-6-6 6`} />}
        </g>
      )
    }
    return (
      <>
        <TimeAxis from={from} to={to} now={now} x={x} top={AXIS_TOP_MARGIN} bottom={height} />
        {bars.filter(({ end }) => end !== 'used').map(query)}
        {bars.filter(({ end }) => end === 'used').map(query)}
        {history.map(({ from: since, state, version }, n) => {
          const words = state === 'absent' ? [state] : [`${state}, version ${version}`, state]
          const span = {
            from: since,
            to: history[n + 1]?.from ?? now,
            x,
            y: height - STRIP - 1,
            height: STRIP,
            labels: words,
          }
          return (
            <TimeBar
              key={`${since} ${words}`}
              variant={state === 'fresh' ? 'fine' : state === 'stale' ? 'open' : 'ahead'}
              {...span}
            />
          )
        })}
      </>
    )
  }
  return (
    <SystemLayout className="herd-sheet" summary="The queries of the last refill, in order of start.">
      <Plot height={120}>{draw}</Plot>
      <p>
        <b>{size > 0 ? `${formatQueries(size)}, ${filled}.` : 'No query yet.'}</b> Solid: used. Hatched: duplicate. ×:
        lost.
        {stride > 1 && ` Each bar represents ${stride} queries.`}
      </p>
    </SystemLayout>
  )
}
