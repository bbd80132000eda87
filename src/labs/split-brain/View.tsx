import { formatNumber, nodeLetter, pluralize } from '../../base/units.ts'
import type { Tone } from '../../machine/part.ts'
import { Legend } from '../../view/Legend.tsx'
import type { LabViewProps } from '../../view/lab-view.ts'
import { DroppedWork } from '../../view/system/DroppedWork.tsx'
import { Lane } from '../../view/system/Lane.tsx'
import { LeaderIcon } from '../../view/system/LaneMarkers.tsx'
import { computeLaneAnimation, MAX_ANIMATED_SPEED, positionMarkers } from '../../view/system/lane-animation.ts'
import { useReducedMotion } from '../../view/system/use-reduced-motion.ts'
import { ViewFrame } from '../../view/ViewFrame.tsx'
import { SLIDER_NODES } from './params.ts'
import type { ClusterViewData, NodeViewData, SideViewData } from './view/data.ts'
import { LogBars } from './view/LogBars.tsx'
import { PartitionMap } from './view/PartitionMap.tsx'
import { isLeading, roleOf, toneOf } from './view/roles.ts'
import './view/view.css'

/** Formats the log length or, for an isolated leader, its uncommitted entries and their replica count. */
const lengthOf = ({ commit, copies, last, role }: NodeViewData, needed: number): string =>
  role === 'leader.unheard' && last > commit
    ? `${formatNumber(last - commit)} pending, ${copies}/${needed} acks`
    : `log ${formatNumber(last)}`

/** The number of log entries that fit in the widest node of the map. */
const ENTRIES_PER_NODE = 16

/** Renders the partition map, the log table or the comparison of split brain resolvers. Lessons get the log bars. */
export default function View({ compact, data, params, speed, view, ...page }: LabViewProps) {
  const cluster = data as ClusterViewData
  const still = useReducedMotion() || speed > MAX_ANIMATED_SPEED
  if (compact) return <LogBars cluster={cluster} />
  if (view === 'logs') return <Logs {...cluster} />
  if (view === 'resolvers') return <Resolvers {...cluster} />
  const travel = computeLaneAnimation(speed, Number(params['writeRate']))
  const copies = Number(params['copiesNeeded'])
  const deciding: Tone = cluster.sides.filter(({ canCommit }) => canCommit).length > 1 ? 'caution' : 'fine'
  const regions = cluster.sides.map((side) => ({
    ...side,
    tone: side.canCommit
      ? side.recent.failed > side.recent.committed + side.recent.read
        ? 'caution'
        : deciding
      : ('failed' as const),
    title: `${side.running.length} of ${cluster.nodes.length}: ${side.canCommit ? 'has' : 'no'} quorum`,
    note: outcomesOf(side),
    // In a larger cluster, the rows of followers leave no space for the lanes.
    lanes: cluster.nodes.length <= SLIDER_NODES && (
      <ClientLanes {...positionMarkers(still ? [] : side.passages, cluster.now, travel)} canCommit={side.canCommit} />
    ),
  }))
  const nodes = cluster.nodes.map((node) => ({
    ...node,
    tone: toneOf(node),
    down: node.role === 'down',
    content: (
      <>
        {roleOf(node)} {isLeading(node) && <LeaderIcon />}
        <span className="brain-term">term {node.term}</span>
        <Log {...node} entries={node.entries.slice(-ENTRIES_PER_NODE)} />
        <span className="brain-length">{lengthOf(node, copies)}</span>
      </>
    ),
  }))
  // Stretch message travel times so that the animation is visible.
  const messages = cluster.messages.flatMap(({ arrivesAt, from, kind, number: key, sentAt, to }) => {
    const progress = (cluster.now - sentAt) / Math.max(arrivesAt - sentAt, travel.crossing / 3)
    return still || progress > 1 ? [] : [{ key, from, to, progress, tone: kind ? 'caution' : 'plain' } as const]
  })
  return (
    <ViewFrame className="brain-view">
      <PartitionMap {...page} regions={regions} nodes={nodes} messages={messages} />
      <DroppedWork count={cluster.lost} label={`committed ${pluralize(cluster.lost, 'write', 'writes')} lost`} />
      {cluster.profileDifference && <p className="brain-profile">{cluster.profileDifference}</p>}
    </ViewFrame>
  )
}

/** Summarizes recent request outcomes on one side of the partition. */
function outcomesOf({ recent }: SideViewData): string {
  const { committed, failed, read, stale } = recent
  const outcomes = [
    [committed, 'committed'],
    [read, pluralize(read, 'fresh read', 'fresh reads')],
    [stale, pluralize(stale, 'stale read', 'stale reads')],
    [failed, 'failed'],
  ] as const
  const counts = outcomes.flatMap(([count, outcome]) => (count > 0 ? [`${formatNumber(count)} ${outcome}`] : []))
  return counts.length > 0 ? `last 5 s: ${counts.join(' · ')}` : ''
}

function ClientLanes({ back, canCommit, there }: ReturnType<typeof positionMarkers> & { readonly canCommit: boolean }) {
  return (
    <>
      <Lane markers={there}>clients</Lane>
      <Lane markers={back} direction="back" idle={!canCommit} />
    </>
  )
}

function Log({ entries, last, terms = false }: NodeViewData & { readonly terms?: boolean }) {
  const open = entries.filter(({ state }) => state === 'open').length
  return (
    <span
      className="brain-log"
      role="img"
      aria-label={`${open} of the last ${entries.length} ${pluralize(entries.length, 'entry', 'entries')} uncommitted`}
    >
      {entries.toReversed().map(({ index, state, term }) => (
        <i key={last - index} className="brain-entry" data-entry={state} data-even={term % 2 === 0}>
          {terms && term}
        </i>
      ))}
    </span>
  )
}

const meanings = { confirmed: 'committed', open: 'uncommitted', risk: 'committed, but missing from the newest leader' }

/** Pixels from one entry to the next. */
const CELL = 24

/** Shows each node's log, aligned by index unless a log is too far behind. */
function Logs({ nodes }: ClusterViewData) {
  const longest = Math.max(...nodes.map(({ last }) => last))
  const sign = (state: string) => <i className="brain-entry" data-entry={state} />
  return (
    <div className="brain-table">
      <table>
        <tbody>
          {nodes.map((node) => (
            <tr key={node.id}>
              <th scope="row">{`${nodeLetter(node.id)} ${roleOf(node)}`}</th>
              <td style={{ paddingRight: `min(${CELL * (longest - node.last)}px, 35cqw)` }}>
                <Log {...node} terms />
              </td>
              <td>last index {formatNumber(node.last)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <Legend
        items={Object.entries(meanings).map(([state, text]) => [sign(state), text])}
        note="Each cell shows the entry’s term."
      />
    </div>
  )
}

function Resolvers({ survivors }: ClusterViewData) {
  return (
    <div className="brain-table">
      <table>
        <caption>
          Nodes that would survive under each Akka split brain resolver strategy. A resolver acts once the partition has
          been stable for 20 s. Every strategy also shuts down both ends of a cut link.
        </caption>
        <tbody>
          {survivors.map(({ name, nodes, rule }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>{nodes.map(nodeLetter).join(' ') || 'none'}</td>
              <td>{rule}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
