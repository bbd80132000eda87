import { useRef } from 'react'
import { StatusGrid } from '../../../view/StatusGrid.tsx'
import { useSize } from '../../../view/use-width.ts'

interface AgentsProps {
  /** One status character per agent, as in `StrategySummary`. */
  readonly signs: string
  readonly workers: readonly number[]
  readonly desired: number
}

/** Smaller agents, in pixels, are drawn as status shapes without their workers. */
const MIN_PITCH = 14
export const tones = { o: 'fine', '!': 'caution', x: 'failed' } as const

/** Fills its box with agents. Each shows a dot per running worker, so that a missing worker leaves a gap. */
export function Agents({ desired, signs, workers }: AgentsProps) {
  const box = useRef<HTMLDivElement>(null)
  const [width, height] = useSize(box)
  const count = signs.length
  const columns = Math.min(count, Math.ceil(Math.sqrt(width > 2 * height ? 4 * count : count)))
  const rows = Math.ceil(count / columns)
  const across = Math.ceil(Math.sqrt(Math.max(1, desired, ...workers)))
  const dot = (worker: number, x: number, y: number): string =>
    `M${x + 2 + (8 * ((worker % across) + 0.5)) / across} ${y + 2 + (8 * (Math.floor(worker / across) + 0.5)) / across}h0`
  const trace = (sign: string, draw: (x: number, y: number, running: number) => string): string =>
    workers
      .map((running, agent) =>
        signs[agent] === sign ? draw(12 * (agent % columns), 12 * Math.floor(agent / columns), running) : '',
      )
      .join('')
  return (
    <div className="fleet-agents" ref={box}>
      {Math.min(width / columns, height / rows) < MIN_PITCH ? (
        <StatusGrid cells={signs} row={columns} />
      ) : (
        <svg viewBox={`0 0 ${12 * columns} ${12 * rows}`} aria-hidden>
          {Object.entries(tones).map(([sign, tone]) => (
            <g key={sign} data-tone={tone}>
              <path d={trace(sign, (x, y) => `M${x + 1} ${y + 1}h10v10h-10z`)} strokeWidth={0.4} />
              <path
                d={trace(sign, (x, y, length) => Array.from({ length }, (_, worker) => dot(worker, x, y)).join(''))}
                strokeWidth={5.6 / across}
              />
            </g>
          ))}
        </svg>
      )}
    </div>
  )
}

/** A dot for each worker, as on a die. */
export function Workers({ count, size }: { readonly count: number; readonly size: number }) {
  const across = count <= 4 ? Math.min(2, count) : Math.ceil(Math.sqrt(count))
  const rows = Math.ceil(count / across)
  const span = Math.max(2, across)
  const dots = Array.from(
    { length: count },
    (_, dot) => `M${(dot % across) - (across - 1) / 2} ${Math.floor(dot / across) - (rows - 1) / 2}h0`,
  )
  return (
    <svg width={size} height={size} viewBox={`${-span / 2} ${-span / 2} ${span} ${span}`} aria-hidden="true">
      <path d={dots.join('')} stroke="currentColor" strokeWidth={0.72} strokeLinecap="round" />
    </svg>
  )
}
