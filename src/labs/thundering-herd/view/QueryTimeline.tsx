import { formatDuration } from '../../../base/units.ts'
import { toPeriods } from '../../../contract/lanes.ts'
import { LaneRow } from '../../../view/lanes/LaneRow.tsx'
import { Plot } from '../../../view/Plot.tsx'
import { describeLane } from '../../../view/spoken/lanes.ts'
import { SystemLayout } from '../../../view/system/Boxes.tsx'
import { TimeAxis } from '../../../view/TimeAxis.tsx'
import { AXIS_TOP_MARGIN, createTimeScale } from '../../../view/time-scale.ts'
import { formatQueries } from '../captions/index.ts'
import type { QueryBar } from '../model/trace.ts'
import type { readQueryTimeline } from './data.ts'

const STRIP = 24
const queryLooks = {
  running: { fill: 'solid', tone: 'plain' },
  used: { fill: 'solid', tone: 'fine' },
  duplicate: { fill: 'hatched', tone: 'failed' },
  lost: { fill: 'empty', tone: 'failed' },
} as const
const markLooks = { lost: { shape: 'cross', tone: 'failed' } } as const
const entryLooks = {
  fresh: { fill: 'solid', tone: 'fine' },
  stale: { fill: 'tint', tone: 'idle' },
  missing: { fill: 'empty', tone: 'failed' },
} as const

/** Timeline of one refill: a bar per query in start order, above the cache entry's state. */
export function QueryTimeline({ herd, history, now }: ReturnType<typeof readQueryTimeline>) {
  const { bars, filledAt, size, stride } = herd
  const from = Math.max(0, (size > 0 ? herd.from : now) - 2000)
  const last = Math.min(now, Math.max(from, ...bars.map(({ to }) => to)))
  const to = from + 7000 * Math.max(1, Math.ceil((last - from) / 7000))
  const filled =
    filledAt <= now ? `first value after ${formatDuration(Math.round(filledAt - herd.from))}` : 'no value yet'
  const entry = history.map(({ from: since, state, version }) => ({
    from: since,
    state: state in entryLooks ? state : 'missing',
    labels: state === 'absent' ? [state] : [`${state}, version ${version}`, state],
  }))
  const draw = (width: number, height: number) => {
    const x = createTimeScale(from, to, width, 16)
    const row = Math.min(20, (height - AXIS_TOP_MARGIN - STRIP - 12) / Math.max(1, size))
    const query = (bar: QueryBar) => {
      const y = AXIS_TOP_MARGIN + bar.nth * row
      const high = Math.max(bar.end === 'used' ? 6 : 1, row * stride - (row > 4 ? 2 : 0))
      const state = bar.nth === 0 && bar.to > now ? 'running' : bar.end
      const periods = [{ state, from: bar.from, to: Math.min(now, bar.to) }]
      const lane = { name: '', periods, marks: bar.end === 'lost' ? [{ kind: 'lost', at: bar.to }] : [] }
      return <LaneRow key={bar.query} lane={lane} looks={queryLooks} markLooks={markLooks} x={x} y={y} height={high} />
    }
    return (
      <>
        <TimeAxis from={from} to={to} now={now} x={x} top={AXIS_TOP_MARGIN} bottom={height} />
        {bars.filter(({ end }) => end !== 'used').map(query)}
        {bars.filter(({ end }) => end === 'used').map(query)}
        <LaneRow
          lane={{ name: '', periods: toPeriods(entry, now) }}
          looks={entryLooks}
          x={x}
          y={height - STRIP - 1}
          height={STRIP}
        />
      </>
    )
  }
  const describe = () => [
    ...(['used', 'duplicate', 'lost'] as const).flatMap((end) => {
      const ended = bars.filter((bar) => bar.end === end && bar.to <= now)
      const periods = ended.map((bar) => ({ state: end, from: bar.from, to: bar.to }))
      return periods.length > 0 ? describeLane({ name: `Bars of ${end} queries`, periods }, { looks: {} }, 2) : []
    }),
    describeLane({ name: 'Cache entry', periods: toPeriods(entry, now) }, { looks: entryLooks }),
  ]
  return (
    <SystemLayout className="herd-sheet" summary="The queries of the last refill, in order of start.">
      <Plot height={120} describe={describe}>
        {draw}
      </Plot>
      <p>
        <b>{size > 0 ? `${formatQueries(size)}, ${filled}.` : 'No query yet.'}</b> Solid: used. Hatched: duplicate. ×:
        lost.
        {stride > 1 && ` Each bar represents ${stride} queries.`}
      </p>
    </SystemLayout>
  )
}
