import { Legend as Signs } from '../../../view/Legend.tsx'

/** The outcome of a write. `conflict` is a stale write that was accepted. */
export type WriteOutcome = 'accepted' | 'rejected' | 'conflict'

/** Draws the marker for a write's outcome, centred on (x, y). */
export function WriteMarker({
  verdict,
  x,
  y,
}: {
  readonly verdict: WriteOutcome
  readonly x: number
  readonly y: number
}) {
  return (
    <g className="verdict" data-verdict={verdict} transform={`translate(${x} ${y})`}>
      {verdict === 'accepted' && <circle r="4.5" />}
      {verdict === 'rejected' && <path className="cross" d="M-4.5-4.5 4.5 4.5M-4.5 4.5 4.5-4.5" />}
      {verdict === 'conflict' && (
        <>
          <rect x="-6" y="-6" width="12" height="12" rx="1" />
          <path className="cross" d="M-2.5-2.5 2.5 2.5M-2.5 2.5 2.5-2.5" />
        </>
      )}
    </g>
  )
}

const verdicts = {
  accepted: 'write accepted',
  rejected: 'write rejected',
  conflict: 'stale write',
} as const

/** Legend entries for bars: CSS class, label, top offset and height. */
const bars = [
  ['believes', 'thinks it holds', 0, 12],
  ['granted', 'really holds', 9, 3],
  ['waits', 'waiting', 0, 12],
  ['paused', 'paused', 0, 12],
] as const

const signs = [
  ...bars.map(([variant, meaning, y, height]) => {
    const sign = (
      <svg key={variant} viewBox="0 0 18 12" width="18" height="12" aria-hidden>
        <g className={`bar ${variant}`}>
          <path d={`M0 ${y}h18v${height}H0z`} />
        </g>
      </svg>
    )
    return [sign, meaning] as const
  }),
  ...(Object.keys(verdicts) as WriteOutcome[]).map((verdict) => {
    const sign = (
      <svg key={verdict} viewBox="-7 -7 14 14" width="14" height="14" aria-hidden>
        <WriteMarker verdict={verdict} x={0} y={0} />
      </svg>
    )
    return [sign, verdicts[verdict]] as const
  }),
]

/** The legend for timeline bars and write markers. */
export const Legend = () => <Signs items={signs} />

/** The width of `ShortLegend`, in pixels. */
export const SHORT_LEGEND_WIDTH = 220

/** Explains the two marks that carry no label, in one line of the timeline that is centred on `y`. */
export function ShortLegend({ y }: { readonly y: number }) {
  return (
    <g className="short-legend" transform={`translate(8 ${y})`}>
      <g className="bar granted">
        <path d="M0-1h18v3H0z" />
      </g>
      <text x="23">really holds the lock</text>
      <WriteMarker verdict="accepted" x={156} y={0} />
      <text x="165">write</text>
    </g>
  )
}
