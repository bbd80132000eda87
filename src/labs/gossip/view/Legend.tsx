import { Heart } from 'lucide-react'
import { formatNumber } from '../../../base/units.ts'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { MAX_CIRCLE_NODES } from '../model/geometry.ts'
import { type NodeStatus, nodeStatuses, type PropagationFrame } from './data/propagation.ts'
import { paints } from './dots.ts'
import { badges } from './Ring.tsx'

interface LegendEntry {
  readonly shape: string
  readonly text: string
  readonly count: number
}

/** Builds the legend. Rare states appear only while present. Newly informed nodes also count as informed. */
function legendEntries({
  condemned,
  counts,
  observer,
  rumor,
  slow,
  suspected,
}: PropagationFrame): readonly LegendEntry[] {
  const count = (status: NodeStatus): number => counts[nodeStatuses.indexOf(status)] ?? 0
  const active = count('knows') + count('fresh')
  const informed: readonly LegendEntry[] = [
    { shape: 'knows', text: 'informed, sending', count: active },
    { shape: 'silent', text: 'informed, stopped', count: count('silent') },
  ]
  const spreading: readonly LegendEntry[] = [
    ...(count('silent') > 0
      ? informed.filter((entry) => entry.count > 0)
      : [{ shape: 'knows', text: 'informed nodes', count: active }]),
    count('missed') > 0
      ? { shape: 'missed', text: 'never reached', count: count('missed') }
      : { shape: 'ignorant', text: 'uninformed', count: count('ignorant') },
  ]
  const rare: readonly LegendEntry[] = [
    { shape: 'fresh', text: 'new this round', count: count('fresh') },
    { shape: 'suspect', text: `suspected by n${observer}`, count: suspected },
    { shape: 'condemned', text: `marked dead by n${observer}`, count: condemned },
    { shape: 'slow', text: 'slow or distant', count: slow },
    { shape: 'down', text: 'actually down', count: count('down') },
    { shape: 'away', text: 'has left', count: count('away') },
  ]
  const usual = rumor > 0 ? spreading : [{ shape: 'knows', text: 'nodes up', count: count('knows') }]
  return [...usual, ...rare.filter((meaning) => meaning.count > 0)]
}

const shapes: Readonly<Record<string, React.ReactNode>> = {
  knows: <circle cx="6" cy="6" r="4" />,
  fresh: (
    <>
      <circle cx="6" cy="6" r="3" />
      <circle className="halo" cx="6" cy="6" r="5" />
    </>
  ),
  ignorant: <circle className="hollow" cx="6" cy="6" r="3.5" />,
  silent: <path className="silent" d="M6 1.2 11.2 10.6H.8Z" />,
  suspect: <path className="suspect" d="M6 .8 11.2 6 6 11.2.8 6Z" />,
  condemned: <circle className="condemned" cx="6" cy="6" r="5" />,
  slow: <path className="slow" d="M6 1.2 11.2 10.6H.8Z" />,
  missed: <path className="down" d="M6 .8 11.2 6 6 11.2.8 6Z" />,
  down: <rect className="down" x="1.5" y="1.5" width="9" height="9" />,
  away: <circle className="away" cx="6" cy="6" r="2.5" />,
}

interface NodeLegendProps {
  readonly frame: PropagationFrame
  /** Whether the nodes are so small that they are drawn as squares. */
  readonly asPixels: boolean
}

function Square({ status }: { readonly status: NodeStatus }) {
  const { edge, fill } = paints[status]
  return <rect x="2" y="2" width="8" height="8" strokeWidth="2.5" fill={`var(${fill})`} stroke={`var(${edge})`} />
}

/** Legend of node symbols, with the count for each state. */
export function NodeLegend({ asPixels, frame }: NodeLegendProps) {
  const isRing = !asPixels && frame.flags.length <= MAX_CIRCLE_NODES
  const entries = legendEntries(frame).filter(({ shape }) => !isRing || shape !== 'fresh')
  return (
    <dl className="gossip-legend">
      {entries.map(({ count, shape, text }) => (
        <div key={shape} data-object={shape}>
          <dt>
            {(isRing && shape !== 'knows' && badges[shape]) || (
              <svg viewBox="0 0 12 12" width="12" height="12" aria-hidden>
                {asPixels && shape in paints ? <Square status={shape as NodeStatus} /> : shapes[shape]}
              </svg>
            )}
            {text}
          </dt>
          <dd>{formatNumber(count)}</dd>
        </div>
      ))}
      {frame.rumor > 0 && (
        <div className="gossip-source">
          <dt>
            <svg viewBox="0 0 12 12" width="12" height="12" aria-hidden>
              <circle cx="6" cy="6" r="5" />
            </svg>
            source
          </dt>
          <dd>n{frame.source}</dd>
        </div>
      )}
    </dl>
  )
}

/** Legend of membership messages. */
export function MessageLegend({ frame }: { readonly frame: PropagationFrame }) {
  return (
    <ul className="gossip-lines" aria-label="Messages">
      {frame.flags.length <= MAX_CIRCLE_NODES ? (
        <>
          <li>
            <Heart size={12} fill="currentColor" /> probe or gossip
          </li>
          <li>
            <ToneShape tone="failed" /> lost message
          </li>
        </>
      ) : (
        <li data-line="lost">lost message</li>
      )}
    </ul>
  )
}
