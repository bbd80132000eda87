import { Fragment, type ReactNode } from 'react'
import { formatCount, formatNumber, nodeLetter } from '../../../base/units.ts'
import type { Tone } from '../../../machine/part.ts'
import { SystemLayout } from '../../../view/system/Boxes.tsx'
import { DroppedWork } from '../../../view/system/DroppedWork.tsx'
import { LeaderIcon } from '../../../view/system/LaneMarkers.tsx'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import { Press } from '../../../view/touch/Press.tsx'
import type { ClusterViewData, NodeViewData, SideViewData } from './data.ts'
import type { LogSpan } from './log-spans.ts'
import { isLeading, roleOf, toneOf } from './roles.ts'
import './log-bars.css'

/** The axis of log positions grows in steps of this many entries. */
const AXIS_STEP = 50

const spanTones = { confirmed: 'fine', open: 'caution', risk: 'failed', lost: 'failed' } as const

/** Returns a span's long label and the one for a narrow bar. */
function describeSpan({ length, state, term }: LogSpan): readonly [long: string, short: string] {
  const count = formatNumber(length)
  if (state === 'confirmed') return [`committed in term ${term}`, `term ${term}`]
  if (state === 'open') return [`${count} not committed`, 'pending']
  return state === 'risk' ? [`${count} conflicting`, 'conflict'] : [`${count} overwritten`, `${count} lost`]
}

/** One dot per node that a side can reach, and an empty one for each further node that its quorum needs. */
function QuorumDots({ quorum, running }: SideViewData) {
  return (
    <span className="raft-quorum" aria-hidden>
      {Array.from({ length: Math.max(quorum, running.length) }, (_, n) => n).map((n) => (
        <i key={n} data-filled={n < running.length} data-last={n + 1 === quorum} />
      ))}
    </span>
  )
}

/** A node's role and log. A lesson can offer to cut the network below it. */
function NodeRow({ children, node }: { readonly node: NodeViewData; readonly children: ReactNode }) {
  const letter = nodeLetter(node.id)
  const leads = isLeading(node) && !node.stalled
  return (
    <div className="raft-row" data-object={isLeading(node) ? 'leader' : 'followers'}>
      <span data-tone={toneOf(node)} data-leader={isLeading(node)}>
        <b>{letter}</b> {leads ? 'leader' : roleOf(node)}
        {leads && <LeaderIcon />}
      </span>
      {children}
      <div className="raft-cut">
        <Press object={`below${letter}`} name={`Network below ${letter}`} label="Cut here" />
      </div>
    </div>
  )
}

/** Draws every node's log on one axis, grouped by side of the partition, and the writes that were overwritten. */
export function LogBars({ cluster }: { readonly cluster: ClusterViewData }) {
  const { firstShown, lost, lostSpans, nodes } = cluster
  const sides = cluster.sides
    .filter(({ members }) => members.length > 0)
    .sort((a, b) => Math.min(...a.members) - Math.min(...b.members))
  const ends = [...nodes.map(({ last }) => last), ...lostSpans.map(({ index, length }) => index + length - 1)]
  const axis = AXIS_STEP * Math.max(1, Math.ceil((Math.max(...ends) - firstShown) / AXIS_STEP))
  const bar = (spans: readonly LogSpan[]) => (
    <div className="raft-bar" data-object="logs">
      {spans.map((span) => (
        <i
          key={span.index}
          data-tone={spanTones[span.state]}
          data-object={span.state}
          data-even={span.state === 'confirmed' && span.term % 2 === 0}
          style={{ left: `${(100 * (span.index - 1 - firstShown)) / axis}%`, width: `${(100 * span.length) / axis}%` }}
        >
          {describeSpan(span).map((label) => (
            <span key={label}>{label}</span>
          ))}
        </i>
      ))}
    </div>
  )
  const committing = sides.filter((side) => isCommitting(side, nodes)).length
  const roles = nodes.map((node) => `${nodeLetter(node.id)}: ${roleOf(node)}`).join(', ')
  return (
    <SystemLayout className="raft-logs" summary={`${roles}. Committed writes lost: ${formatNumber(lost)}.`} dense>
      {sides.map((side, rank) => {
        const [tone, status] = describeSide(side, nodes, committing)
        return (
          <Fragment key={side.side}>
            {rank > 0 && (
              <b className="raft-partition" data-object="partition">
                network partition
              </b>
            )}
            <div className="raft-side" data-tone={tone} style={{ flexGrow: side.members.length }}>
              <div>
                {nodes
                  .filter(({ id }) => side.members.includes(id))
                  .map((node) => (
                    <NodeRow key={node.id} node={node}>
                      {bar(node.spans)}
                    </NodeRow>
                  ))}
              </div>
              <p data-object="quorum">
                <b>
                  <ToneShape tone={tone} /> {status}
                </b>
                <span>
                  {formatCount(side.running.length, 'nodes')} up, {side.quorum}&nbsp;needed
                </span>
                <QuorumDots {...side} />
              </p>
            </div>
          </Fragment>
        )
      })}
      {lost > 0 && (
        <div className="raft-side raft-lost" data-tone="failed">
          <div className="raft-row">
            <span>Lost writes</span>
            {bar(lostSpans)}
          </div>
          <DroppedWork count={lost} label="committed, then lost" />
        </div>
      )}
      <div className="gauge-row" data-object="quorums">
        <Gauge param="copiesNeeded" label="A commit needs" />
        <Gauge param="votesNeeded" label="An election needs" />
      </div>
    </SystemLayout>
  )
}

const isCommitting = ({ canCommit, members }: SideViewData, nodes: readonly NodeViewData[]): boolean =>
  canCommit && members.some((id) => isLeading(nodes[id]!) && !nodes[id]!.stalled)

/** Describes what clients on a side get. `committing` is the number of sides that commit writes. */
function describeSide(side: SideViewData, nodes: readonly NodeViewData[], committing: number): readonly [Tone, string] {
  if (isCommitting(side, nodes)) {
    if (committing > 1) return ['failed', 'Both commit']
    const leaders = nodes.filter((node) => side.members.includes(node.id) && isLeading(node))
    const [newest, previous] = leaders.toSorted((a, b) => b.term - a.term).map(({ id }) => nodeLetter(id))
    return ['fine', previous ? `${newest} replaced ${previous}` : 'Commits']
  }
  if (side.canCommit) return ['caution', 'Needs a leader']
  return ['caution', side.members.some((id) => isLeading(nodes[id]!)) ? 'Writes stall' : 'Rejects writes']
}
