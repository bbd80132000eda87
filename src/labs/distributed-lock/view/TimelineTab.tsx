import { formatCount } from '../../../base/units.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { Plot } from '../../../view/Plot.tsx'
import { SystemLayout } from '../../../view/system/Boxes.tsx'
import { usePictureControls } from '../../../view/touch/controls.ts'
import { GRANTED } from '../model/spans.ts'
import { arrangeRows, Chart, ChartLegend, findLeastHeight, TEXT_HEIGHT } from './Chart.tsx'
import type { LockTimeline } from './data/timeline.ts'
import { describeTimeline } from './describe-timeline.ts'
import { ClientButtons, TtlRuler } from './HolderControls.tsx'

const RULER_HEIGHT = 44

/** The lock's history. Beside a lesson's second run, it has rows only for the lock and the storage. */
export default function TimelineTab({ compact = false, compared, data, params }: LabViewProps) {
  const isPaired = compact && compared !== undefined
  const timeline = isPaired ? { ...(data as LockTimeline), clients: [] } : (data as LockTimeline)
  const { clientCount, clients, locks, resources, spans } = timeline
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
    <SystemLayout className="holders" summary={`Lock 1: ${label}.`}>
      <Plot
        describe={() => describeTimeline(timeline)}
        overlay={drawControls}
        height={reserved + findLeastHeight(timeline)}
      >
        {(width, height) => <Chart timeline={timeline} layout={arrangeRows(timeline, width, height, reserved)} />}
      </Plot>
      {!isPaired && <ChartLegend isShort={compact} />}
      {!isPaired && (clients.length < clientCount || locks.length < resources) && (
        <p className="holders-selection">
          Showing {clients.length} of {formatCount(clientCount, 'clients')} and {locks.length} of{' '}
          {formatCount(resources, 'locks')}.
        </p>
      )}
    </SystemLayout>
  )
}
