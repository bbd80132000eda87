import { formatCount, formatDuration, formatNumber, formatQuantity, type Millis } from '../../../base/units.ts'
import { ServiceBox, SystemLayout } from '../../../view/system/Boxes.tsx'
import { Lane } from '../../../view/system/Lane.tsx'
import { computeStreamPhase, mixMarkers } from '../../../view/system/lane-animation.ts'
import { useReducedMotion } from '../../../view/system/use-reduced-motion.ts'
import { usePictureControls } from '../../../view/touch/controls.ts'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import { strategies } from '../model/world.ts'
import type { FleetParams } from '../params.ts'
import { Agents } from './Agents.tsx'
import type { FleetViewData, StrategySummary } from './data.ts'

interface FleetProps {
  readonly fleet: FleetViewData
  readonly settings: FleetParams
  readonly speed: number
}

/** A lane's label, and the messages per second on it. */
type Traffic = readonly [label: string, rate: number]

const RATE_PER_MARKER = 8
/** How long the messages of a change stay on the lanes. */
const BURST: Millis = 1000

/** Names the reasons why agents are out of sync, with their counts. */
export function describeDrift({ crashed, outOfSync }: StrategySummary): readonly string[] {
  const missed = outOfSync - crashed
  return [
    ...(missed > 0 ? [`${formatNumber(missed)} missed the change`] : []),
    ...(crashed > 0 ? [`${formatNumber(crashed)} with a dead worker`] : []),
  ]
}

/** Returns the traffic from the controller and, if the strategy has any, the traffic to it. */
function listTraffic(fleet: FleetViewData, settings: FleetParams): readonly [Traffic, Traffic?] {
  const { controller, disconnected, sinceChange, unacknowledged } = fleet
  const { agents, pullEvery, way } = settings
  const isUp = controller !== 'down'
  const burst = isUp && sinceChange < BURST ? agents : 0
  if (way === 'push') return [['commands, sent once', burst]]
  if (way === 'ack')
    return [
      ['commands, retried', burst || unacknowledged],
      ['acks', burst || unacknowledged],
    ]
  const polls = (agents * 1000) / pullEvery
  if (way === 'pull')
    return [
      ['desired state', isUp ? polls : 0],
      [`${formatNumber(Math.round(polls))} polls/s`, polls],
    ]
  return [
    ['stream of changes', burst],
    [disconnected > 0 ? `${formatNumber(disconnected)} reconnecting` : 'no polls', disconnected],
  ]
}

function describeRepair({ pullEvery, resyncEvery, way }: FleetParams, hasLastingDrift: boolean): string {
  if (way === 'pull') return `repair every ${formatDuration(pullEvery)}`
  if (way !== 'watch') return hasLastingDrift ? 'never repaired' : ''
  return resyncEvery > 0 ? `resync every ${formatDuration(resyncEvery)}` : 'no resync'
}

/** Draws the controller, its messages and the agents under the selected strategy. */
export function Fleet({ fleet, settings, speed }: FleetProps) {
  const { controller, desiredWorkers, now, summaries } = fleet
  const { agents, loss, way } = settings
  const summary = summaries[strategies.indexOf(way)]!
  const { outOfSync, signs } = summary
  const hasLastingDrift = signs.includes('x')
  const phase = computeStreamPhase(now, speed, useReducedMotion())
  const markers = (rate: number) => mixMarkers([{ rate }], RATE_PER_MARKER, phase)
  const [delivery, replies] = listTraffic(fleet, settings)
  const hasLossGauge = usePictureControls().number('loss') !== undefined
  const desired = formatCount(desiredWorkers, 'workers')
  const status = outOfSync === 0 ? 'all in sync' : `${formatNumber(outOfSync)} out of sync`
  return (
    <SystemLayout className="fleet" summary={`The controller wants ${desired} on each agent. Agents: ${status}.`} dense>
      <ServiceBox
        title="Controller"
        state={controller === 'down' ? ['failed', 'down'] : undefined}
        note={controller === 'restarted' ? 'restarted after a crash' : undefined}
        object="controller"
      >
        <span>
          Desired state: <b>{desired}</b> per agent
        </span>
        <Agents signs="o" workers={[desiredWorkers]} desired={desiredWorkers} />
      </ServiceBox>
      <div className="fleet-lanes">
        <Lane markers={markers(delivery[1])} idle={delivery[1] === 0} object="delivery">
          {delivery[0]}
        </Lane>
        {replies && (
          <Lane
            direction="back"
            markers={markers(replies[1]).map((marker) => ({ ...marker, at: 1 - marker.at }))}
            idle={replies[1] === 0}
            object="replies"
          >
            {replies[0]}
          </Lane>
        )}
        {hasLossGauge ? (
          <div data-object="loss">
            <Gauge param="loss" label="Network drops" />
          </div>
        ) : (
          <p>{loss > 0 && `${formatQuantity(loss, 'share')} message loss`}</p>
        )}
      </div>
      <ServiceBox
        title={formatCount(agents, 'agents')}
        state={[outOfSync === 0 ? 'fine' : hasLastingDrift ? 'failed' : 'caution', status]}
        note={[...describeDrift(summary), describeRepair(settings, hasLastingDrift)].filter(Boolean).join(' · ')}
        object="agents"
      >
        <Agents signs={signs} workers={fleet.workers} desired={desiredWorkers} />
        {way === 'pull' && <Gauge param="pullEvery" label="Time between polls" />}
        {way === 'watch' && <Gauge param="resyncEvery" label="Resync timer" zero="off" />}
      </ServiceBox>
    </SystemLayout>
  )
}
