import { memo, useState } from 'react'
import { formatCount, formatDuration, formatTimestamp } from '../../base/units.ts'
import { schedulingReasons } from '../../engines/scheduling/packet.ts'
import type { LabViewProps } from '../../view/lab-view.ts'
import { SystemLayout } from '../../view/system/Boxes.tsx'
import { Gauge } from '../../view/touch/Gauge.tsx'
import { ViewFrame } from '../../view/ViewFrame.tsx'
import { CALLS, trafficNames } from './model/world.ts'
import type { ShaperParams } from './params.ts'
import { Devices } from './view/Devices.tsx'
import type { PacketBlock, ShaperViewData } from './view/data.ts'
import { Link } from './view/Link.tsx'
import { PacketLane } from './view/PacketLane.tsx'
import { Senders } from './view/Senders.tsx'
import { useThrottledData } from './view/use-throttled-data.ts'
import './view/view.css'

/** Describes a packet's arrival, queue position and the reason why it was scheduled. */
function describePacket({ ahead, arrived, sentAt, rule, type }: PacketBlock, now: number): string {
  const arrival = `${trafficNames[type]}: arrived at ${formatTimestamp(arrived)} behind ${formatCount(ahead, 'packets')}`
  if (Number.isNaN(sentAt)) return `${arrival}, waiting ${formatDuration(now - arrived)}.`
  return `${arrival}, sent after ${formatDuration(sentAt - arrived)}: ${schedulingReasons[rule]}.`
}

/** Shows the queues. Follows the selected packet until it leaves, then selects the newest voice packet. */
const Queues = memo(({ detailed, viewData }: { detailed: boolean; viewData: ShaperViewData }) => {
  const [id, mark] = useState<number>()
  const { line, modem, router } = viewData
  const lanes = [line, ...router.lanes, ...(modem ? [modem.lane] : [])]
  const blocks = lanes.flatMap((lane) => lane.blocks)
  const marked =
    blocks.find((block) => block.id === id) ?? blocks.filter(({ type }) => type === CALLS).at(-1) ?? blocks[0]
  if (marked?.id !== id) mark(marked?.id)
  const footer = (
    <footer>
      <p>{marked ? describePacket(marked, viewData.now) : 'No packet yet.'}</p>
      {detailed && (
        <input
          type="range"
          aria-label="Packet"
          max={blocks.length - 1}
          value={marked ? blocks.indexOf(marked) : 0}
          onChange={({ target }) => mark(blocks[target.valueAsNumber]?.id)}
        />
      )}
    </footer>
  )
  return detailed ? (
    <section className="shaper-queues">
      <h2>{router.scheduler}</h2>
      {lanes.map((lane) => (
        <PacketLane key={lane.label} lane={lane} marked={marked} onMark={mark} />
      ))}
      {footer}
    </section>
  ) : (
    <>
      <Devices viewData={viewData} marked={marked} onMark={mark} />
      {footer}
    </>
  )
})

/** Shows the senders, router, modem and link. The detail view adds transmitted packets and token buckets. */
export default function View(props: LabViewProps) {
  const { compact = false, view } = props
  const viewData = useThrottledData<ShaperViewData>(props)
  const values = props.params as ShaperParams
  if (view === 'microscope')
    return (
      <ViewFrame className="shaper shaper-detail">
        <Queues detailed viewData={viewData} />
        <Link detailed viewData={viewData} values={values} compact={compact} />
      </ViewFrame>
    )
  const summary = `Senders share one link. Voice calls are ${viewData.calls.state === 'good' ? 'good' : 'degraded'}.`
  return (
    <SystemLayout className={viewData.modem ? 'shaper shaper-with-modem' : 'shaper'} summary={summary} dense>
      <Senders viewData={viewData} values={values} compact={compact} />
      {compact ? <Devices viewData={viewData} /> : <Queues detailed={false} viewData={viewData} />}
      <Link detailed={false} viewData={viewData} values={values} compact={compact} />
      {compact && (
        <div className="gauge-row" data-object="rules">
          <Gauge param="room" label="Queue holds" />
          <Gauge param="shapedTo" label="Router sends at" zero="any rate" />
          <Gauge param="overhead" label="Extra per packet" />
        </div>
      )}
    </SystemLayout>
  )
}
