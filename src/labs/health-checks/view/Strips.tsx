import { useRef } from 'react'
import { formatDuration, type Millis } from '../../../base/units.ts'
import { Legend } from '../../../view/Legend.tsx'
import { TimeAxis } from '../../../view/TimeAxis.tsx'
import { createTimeScale } from '../../../view/time-scale.ts'
import { useWidth } from '../../../view/use-width.ts'
import type { StatusTimelineData, StatusTimelineRow } from './data/strips.ts'

const LABEL = 128
const RIGHT = 16
const ROW = 16
const BAR = 12
const TOP = 26
const GAP = 9
const MIN: Millis = 20_000
const styles = ['all', 'some', 'none', 'panic'] as const
const words = { all: 'all pods', some: 'some', none: 'none', panic: 'panic: all get traffic' } as const

/** Shows the last minute of check and rotation status for each service. */
export function Strips({ data }: { readonly data: unknown }) {
  const containerRef = useRef<HTMLDivElement>(null)
  const width = useWidth(containerRef)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable regions must be reachable by keyboard
    <section className="health-strips" ref={containerRef} tabIndex={0} aria-label="Status strips">
      {width > 0 && <Lines chart={data as StatusTimelineData} width={width} />}
    </section>
  )
}

function Lines({ chart, width }: { readonly chart: StatusTimelineData; readonly width: number }) {
  const { from, now, strips } = chart
  const to = Math.max(from + MIN, now)
  const x = createTimeScale(from, to, width, LABEL, RIGHT)
  const services = new Set(strips.map(({ service }) => service)).size
  const each = strips.length / services
  const y = (row: number): number => TOP + row * ROW + Math.floor(row / each) * GAP
  const height = y(strips.length - 1) + ROW + 4
  return (
    <>
      <svg width={width} height={height} aria-hidden>
        <TimeAxis from={from} to={to} now={now} x={x} top={TOP - 4} bottom={height - 4} />
        {strips.map((strip, row) => (
          <Line key={`${strip.service} ${strip.what}`} strip={strip} y={y(row)} x={x} now={now} />
        ))}
      </svg>
      <Legend items={signs} note="Check rows show how many pods pass. Rotation rows show how many are available." />
      <ul className="unseen">
        {strips.map((strip) => (
          <li key={`${strip.service} ${strip.what}`}>{describeRow(strip, now)}</li>
        ))}
      </ul>
    </>
  )
}

interface LineProps {
  readonly strip: StatusTimelineRow
  readonly y: number
  readonly x: (time: Millis) => number
  readonly now: Millis
}

function Line({ strip, y, x, now }: LineProps) {
  const { critical, service, segments, what } = strip
  return (
    <g>
      <text className="who" data-critical={critical || what === 'Rotation'} x={16} y={y + BAR / 2}>
        {service} · {what}
      </text>
      {segments.map(({ from, level }, i) => {
        const left = x(from)
        const right = x(Math.min(now, segments[i + 1]?.from ?? now))
        return right > left ? (
          <rect
            key={from}
            className="health-strip"
            data-look={styles[level]}
            x={left}
            y={y}
            width={right - left}
            height={BAR}
          />
        ) : null
      })}
    </g>
  )
}

const signs = styles.map((status) => {
  const sign = (
    <svg key={status} width="16" height="12" aria-hidden>
      <rect className="health-strip" data-look={status} width="16" height="12" />
    </svg>
  )
  return [sign, words[status]] as const
})

function describeRow({ service, segments, what }: StatusTimelineRow, now: Millis): string {
  const last = segments.at(-1)
  const status = words[styles[last?.level ?? 0] ?? 'all']
  return `${service} ${what}: ${status} for ${formatDuration(Math.round(now - (last?.from ?? now)))}`
}
