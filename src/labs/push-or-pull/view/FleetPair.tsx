import { formatCount, formatDuration } from '../../../base/units.ts'
import { Node } from '../../../view/scene/Node.tsx'
import { Place } from '../../../view/scene/Scene.tsx'
import type { FleetParams } from '../params.ts'
import { Agents, tones, Workers } from './Agents.tsx'
import type { Delivery, FleetViewData } from './data.ts'
import { describeSync, type FleetProps, strategyNames, syncTone } from './Fleet.tsx'
import { arrangePanel, PANEL_COLUMNS } from './layout.ts'
import { Network } from './Network.tsx'

const GAP = 10
const CONTROLLER_SIZE = 28
/** A lower picture, in pixels, has no room for the messages' chips, or for a note above the links. */
const MIN_ROOMY_HEIGHT = 240

const describeRule = ({ way }: Delivery, { disconnected }: FleetViewData, { pullEvery }: FleetParams): string =>
  ({
    push: 'sends each change once',
    ack: 'resends until acknowledged',
    pull: `agents ask every ${formatDuration(pullEvery)}`,
    watch: disconnected > 0 ? `${formatCount(disconnected, 'streams')} broken` : 'agents subscribe to changes',
  })[way]

/** Draws push beside the selected strategy, or beside pull, under the same changes and faults. */
export function FleetPair(props: FleetProps) {
  const { beside } = props.fleet
  const pair = beside.way === 'push' ? [beside, props.fleet] : [props.fleet, beside]
  return pair.map((delivery, side) => <Panel key={delivery.way} {...props} delivery={delivery} side={side} />)
}

/** Only the selected strategy has the objects that sentences point at, and the buttons. */
function Panel({
  delivery,
  fleet,
  scene,
  settings,
  side,
  speed,
}: FleetProps & { readonly delivery: Delivery; readonly side: number }) {
  const { links, summary, way, workers } = delivery
  const { desiredWorkers, isDown, now } = fleet
  const isSelected = way === settings.way
  const width = (scene.width - GAP) / 2
  const left = side * (width + GAP)
  const { agents, controller, nodes, size, wires } = arrangePanel(
    [left, width],
    scene.height,
    workers.length,
    links.length,
  )
  const isLow = scene.height < MIN_ROOMY_HEIGHT
  const wish = `${scene.isNarrow ? '' : 'wants '}${formatCount(desiredWorkers, 'workers')}`
  return (
    <>
      <Place box={[left, 3, width, scene.height - 6]} className={`fleet-panel${isSelected ? ' fleet-selected' : ''}`}>
        <h2>{strategyNames[way]}</h2>
        <b data-tone={syncTone(summary)}>{describeSync(summary)}</b>
        <span data-object={isSelected ? 'delivery replies' : undefined}>{describeRule(delivery, fleet, settings)}</span>
        <span className="fleet-cost">avg. {formatCount(Math.round(summary.rate), 'messages')}/s</span>
      </Place>
      <Network
        delivery={delivery}
        latency={settings.latency}
        now={now}
        wires={wires}
        speed={speed}
        shown={nodes.length > 0 ? PANEL_COLUMNS : links.length}
        canCut={isSelected}
        hasDots
      />
      <Node
        at={controller}
        size={CONTROLLER_SIZE}
        name="Controller"
        label="left"
        note={isDown ? 'is down' : <span className={isLow && scene.isNarrow ? 'unseen' : undefined}>{wish}</span>}
        state={isDown ? 'down' : undefined}
        object={isSelected ? 'controller' : undefined}
        press={isSelected ? { act: 'away', label: 'Stop' } : undefined}
      >
        <Workers count={desiredWorkers} size={0.66 * CONTROLLER_SIZE} />
      </Node>
      <Place
        box={agents}
        className="fleet-pair-agents"
        object={isSelected ? `agents${nodes.length > 0 ? '' : ` agents-${way}`}` : undefined}
      >
        {nodes.length === 0 && <Agents signs={summary.signs} workers={workers} desired={desiredWorkers} />}
      </Place>
      {[...nodes.entries()].map(([agent, at]) => (
        <Node
          key={agent}
          at={at}
          size={size}
          name="Agent"
          label="none"
          tone={tones[summary.signs[agent] as keyof typeof tones]}
          state={summary.signs[agent] === 'o' ? undefined : 'active'}
          object={isSelected ? `agent-${agent + 1}${agent === nodes.length - 1 ? ` agents-${way}` : ''}` : undefined}
        >
          <Workers count={workers[agent] ?? 0} size={size * 0.62} />
        </Node>
      ))}
    </>
  )
}
