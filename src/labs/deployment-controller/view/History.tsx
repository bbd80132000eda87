import { formatEventTime, formatNumber, formatPercent } from '../../../base/units.ts'
import { Card } from '../../../view/Card.tsx'
import { Plot } from '../../../view/Plot.tsx'
import { summarizeSeries } from '../../../view/spoken/series.ts'
import { TimeAxis } from '../../../view/TimeAxis.tsx'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { AXIS_TOP_MARGIN, createTimeScale } from '../../../view/time-scale.ts'
import type { readHistoryView } from './data.ts'

type HistoryData = ReturnType<typeof readHistoryView>
type PerSecondStats = HistoryData['seconds'][number]

/** Above this pod count, each row stands for several pods. */
const MAX_ROWS = 100

const peakPods = (seconds: HistoryData['seconds']): number =>
  Math.max(1, ...seconds.flatMap((second) => [second[1].pods, second[2].pods]))

function describeHistory({ checks, flags, now, seconds }: HistoryData): readonly string[] {
  const summarize = (name: string, read: (second: PerSecondStats) => number, y = formatNumber): string => {
    const points = seconds.map((second) => [second.at, read(second)] as const)
    return summarizeSeries(name, points, { y }).text
  }
  return [
    ...Object.entries(flags).flatMap(([name, at]) => (at > 0 && at <= now ? `${name} at ${formatEventTime(at)}.` : [])),
    summarize('Available pods of version 1', (second) => second[1].available),
    summarize('Available pods of version 2', (second) => second[2].available),
    summarize('Traffic to version 2', ({ share }) => share, formatPercent),
    summarize('Affected users so far', ({ hurt }) => hurt),
    ...checks.map(({ at, hint }) => `${formatEventTime(at)}: ${hint}`),
  ]
}

/** Plots the pods and traffic of both versions over time, with the check results. */
export function History(past: HistoryData) {
  const each = Math.ceil(peakPods(past.seconds) / MAX_ROWS)
  const note =
    `Each row is ${each > 1 ? `${each} pods` : 'a pod'}: thin while starting, × when lost. ` +
    'Each red tick marks 10 more affected users.'
  return (
    <div className="release-history">
      <Card title="Pods and traffic by version" note={note}>
        <Plot height={150} describe={() => describeHistory(past)}>
          {(width, height) => <Drawing {...past} each={each} width={width} height={height} />}
        </Plot>
      </Card>
    </div>
  )
}

function Drawing({
  checks,
  each,
  flags,
  height,
  now,
  seconds,
  width,
}: HistoryData & Record<'each' | 'width' | 'height', number>) {
  const from = (seconds[0]?.at ?? 1000) - 1000
  const to = Math.max(90_000, now)
  const x = createTimeScale(from, to, width, 64)
  const lane = (height - AXIS_TOP_MARGIN - 36) / 3
  const foot = (index: number): number => AXIS_TOP_MARGIN + 14 + lane * index
  const rows = Math.ceil(peakPods(seconds) / each)
  const row = (lane - 6) / rows
  const trace = (piece: (second: PerSecondStats, before: PerSecondStats) => string | false): string =>
    seconds.map((second, index) => piece(second, seconds[index - 1] ?? second) || '').join('')
  const pods = (version: 1 | 2, key: 'pods' | 'available'): string =>
    Array.from({ length: rows }, (_, pod) => {
      const skip = `m${x(from + 1000) - x(from)} 0`
      const line = trace((second) => (second[version][key] > pod * each ? `H${x(second.at)}` : skip))
      return `M${x(from)} ${foot(version) - (pod + 0.5) * row}${line}`
    }).join('')
  const crosses = (version: 1 | 2): string =>
    trace(
      ({ at, [version]: set }, before) =>
        set.crashes > before[version].crashes &&
        `M${x(at - 1000) - 4} ${foot(version) - (set.available / each) * row}l8 -8m-8 0l8 8`,
    )
  const share = trace((second) => `V${foot(3) - second.share * (lane - 6)}H${x(second.at)}`)
  const hurt = trace(
    (second, before) =>
      Math.floor(second.hurt / 10) > Math.floor(before.hurt / 10) && `M${x(second.at)} ${foot(3) - lane / 2}v-8`,
  )
  return (
    <>
      <TimeAxis from={from} to={to} now={now} x={x} top={AXIS_TOP_MARGIN} bottom={height} />
      {['Version 1', 'Version 2', 'Traffic', 'Checks'].map((name, index) => (
        <text key={name} y={Math.min(height - 9, foot(index + 0.55))}>
          {name}
        </text>
      ))}
      {([1, 2] as const).map((version) => (
        <g key={version} stroke={version === 1 ? 'var(--ink-2)' : 'var(--accent)'}>
          <path d={pods(version, 'pods')} strokeWidth={row * 0.2} />
          <path d={pods(version, 'available')} strokeWidth={row * 0.8} />
          <path className="release-errors" d={crosses(version)} />
        </g>
      ))}
      <path fill="var(--line)" d={`M${x(from)} ${foot(3)}V${foot(2) + 6}H${x(now)}V${foot(3)}`} />
      <path fill="var(--accent-tint)" stroke="var(--accent)" d={`M${x(from)} ${foot(3)}${share}V${foot(3)}`} />
      <path className="release-errors" d={hurt} />
      {checks.map(
        ({ at, hint, tone }) =>
          at > from && (
            <g key={at} data-hint={hint} transform={`translate(${x(at) - 6} ${height - 15})`}>
              <ToneShape tone={tone} />
            </g>
          ),
      )}
      {Object.entries(flags).map(
        ([name, at]) =>
          at > from && (
            <text
              key={name}
              className="plot-main"
              x={x(at)}
              y={AXIS_TOP_MARGIN + 9}
              textAnchor={name === 'released' ? 'end' : 'start'}
            >
              {name === 'released' ? `${name} ▾` : `▾ ${name}`}
            </text>
          ),
      )}
    </>
  )
}
