import { formatCount, formatTimestamp } from '../../../base/units.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { Plot } from '../../../view/Plot.tsx'
import { SystemLayout } from '../../../view/system/Boxes.tsx'
import { usePictureControls } from '../../../view/touch/controls.ts'
import { ASSUMED_HELD, DOWN, GRANTED } from '../model/spans.ts'
import { arrangeRows, Chart, ChartLegend, findLeastHeight, TEXT_HEIGHT } from './Chart.tsx'
import type { LockTimeline } from './data/timeline.ts'
import type { TimelineSpan } from './data/timeline-items.ts'
import { ClientButtons, TtlRuler } from './HolderControls.tsx'

const RULER_HEIGHT = 44

/** The lock's history. Beside a lesson's second run, it has rows only for the lock and the storage. */
export default function TimelineTab({ compact = false, compared, data, params, playing }: LabViewProps) {
  const isPaired = compact && compared !== undefined
  const timeline = isPaired ? { ...(data as LockTimeline), clients: [] } : (data as LockTimeline)
  const { clientCount, clients, locks, resources, spans, staleWrite } = timeline
  const held = spans.find(({ ongoing, resource, kind }) => kind === GRANTED && ongoing && resource === 0)
  const label = held ? `held by client ${held.client}` : timeline.isWithheld ? 'held, no holder' : 'available'
  const hasRuler = usePictureControls().number('ttl') !== undefined && compact
  const reserved = hasRuler ? RULER_HEIGHT : 0
  const drawControls = (width: number, height: number) => {
    const { bar, clientsTop, row, top, x } = arrangeRows(timeline, width, height, reserved)
    return (
      <>
        {hasRuler && (
          <TtlRuler timeline={timeline} heartbeat={Number(params['heartbeat'])} x={x} top={top - TEXT_HEIGHT - 24} />
        )}
        <ClientButtons clients={clients} top={clientsTop} row={row} bar={bar} />
      </>
    )
  }

  return (
    <SystemLayout className="holders" summary={`Lock 1: ${label}.${staleWrite ? ` ${staleWrite.text}.` : ''}`}>
      <Plot overlay={drawControls} height={reserved + findLeastHeight(timeline)}>
        {(width, height) => <Chart timeline={timeline} layout={arrangeRows(timeline, width, height, reserved)} />}
      </Plot>
      {!isPaired && <ChartLegend isShort={compact} />}
      {!isPaired && (clients.length < clientCount || locks.length < resources) && (
        <p className="holders-selection">
          Showing {clients.length} of {formatCount(clientCount, 'clients')} and {locks.length} of{' '}
          {formatCount(resources, 'locks')}.
        </p>
      )}

      {/* During playback, this list would change faster than it can be read. */}
      {!playing && (
        <ul className="unseen">
          {spans.filter(({ kind }) => kind === ASSUMED_HELD || kind === DOWN).map(describeSpan)}
        </ul>
      )}
    </SystemLayout>
  )
}

const describeSpan = ({ client, from, resource, token, kind }: TimelineSpan) => (
  <li key={`${client} ${from} ${kind}`}>
    {kind === DOWN
      ? `Client ${client} is down from ${formatTimestamp(from)}`
      : `Client ${client} thinks it holds lock ${resource + 1} from ` +
        `${formatTimestamp(from)}${token > 0 ? `, token ${token}` : ''}`}
  </li>
)
