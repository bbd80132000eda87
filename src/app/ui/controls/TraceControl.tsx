import { useMemo } from 'react'
import { formatParamValue } from '../../../contract/display/text.ts'
import type { TraceParam } from '../../../contract/param.ts'
import { parseTrace } from '../../../contract/trace.ts'

const WIDTH = 240
const HEIGHT = 36

export interface TraceControlProps {
  readonly param: TraceParam
  readonly value: string
}

/** A read-only sparkline of an imported load trace. */
export function TraceControl({ param, value }: TraceControlProps) {
  const path = useMemo(() => pathOf(value), [value])
  return (
    <div className="control trace-control" data-hint={param.help}>
      <span className="control-label">{param.label}</span>
      <span className="trace-words">{formatParamValue(param, value)}</span>
      {path !== '' && (
        <svg viewBox={`0 -2 ${WIDTH} ${HEIGHT + 4}`} preserveAspectRatio="none" aria-hidden="true">
          <path d={path} />
        </svg>
      )}
    </div>
  )
}

/** Returns a step path in which each rate lasts until the next sample. */
function pathOf(text: string): string {
  const { times, rates } = parseTrace(text) ?? { times: [], rates: [] }
  const last = times.at(-1) ?? 0
  const largest = Math.max(...rates, Number.MIN_VALUE)
  const y = (rate: number): string => (HEIGHT * (1 - rate / largest)).toFixed(1)
  if (last === 0) return ''
  return times
    .map((time, i) => {
      const x = ((time / last) * WIDTH).toFixed(1)
      return i === 0 ? `M0 ${y(rates[0] ?? 0)}` : `H${x}V${y(rates[i] ?? 0)}`
    })
    .join('')
}
