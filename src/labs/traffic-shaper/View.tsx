import { memo, useState } from 'react'
import { formatCount, formatDuration, formatTimestamp } from '../../base/units.ts'
import { schedulingReasons } from '../../engines/scheduling/packet.ts'
import { Card } from '../../view/Card.tsx'
import type { LabViewProps } from '../../view/lab-view.ts'
import { ViewFrame } from '../../view/ViewFrame.tsx'
import { CALLS, trafficNames } from './model/world.ts'
import type { ShaperParams } from './params.ts'
import type { PacketBlock, ShaperViewData } from './view/data.ts'
import { Link } from './view/Link.tsx'
import { PacketLane } from './view/PacketLane.tsx'
import { PacketPath } from './view/PacketPath.tsx'
import { useThrottledData } from './view/use-throttled-data.ts'
import './view/view.css'

/** Describes a packet's arrival, queue position and the reason why it was scheduled. */
function describePacket({ ahead, arrived, sentAt, rule, type }: PacketBlock, now: number): string {
  const arrival = `${trafficNames[type]}: arrived at ${formatTimestamp(arrived)} behind ${formatCount(ahead, 'packets')}`
  if (Number.isNaN(sentAt)) return `${arrival}, waiting ${formatDuration(now - arrived)}.`
  return `${arrival}, sent after ${formatDuration(sentAt - arrived)}: ${schedulingReasons[rule]}.`
}

/** Shows the queues. Follows the selected packet until it leaves, then selects the newest voice packet. */
const Queues = memo(({ viewData }: { viewData: ShaperViewData }) => {
  const [id, mark] = useState<number>()
  const { line, modem, router } = viewData
  const lanes = [line, ...router.lanes, ...(modem ? [modem.lane] : [])]
  const blocks = lanes.flatMap((lane) => lane.blocks)
  const marked =
    blocks.find((block) => block.id === id) ?? blocks.filter(({ type }) => type === CALLS).at(-1) ?? blocks[0]
  if (marked?.id !== id) mark(marked?.id)
  return (
    <Card title={router.scheduler} note="Packet widths show transmission time.">
      {lanes.map((lane) => (
        <PacketLane key={lane.label} lane={lane} marked={marked} onMark={mark} />
      ))}
      <footer>
        <p>{marked ? describePacket(marked, viewData.now) : 'No packet yet.'}</p>
        <input
          type="range"
          aria-label="Packet"
          data-picture="out"
          max={blocks.length - 1}
          value={marked ? blocks.indexOf(marked) : 0}
          onChange={({ target }) => mark(blocks[target.valueAsNumber]?.id)}
        />
      </footer>
    </Card>
  )
})

/** Shows the path from senders to receivers, or single packets and token buckets in the detail view. */
export default function View(props: LabViewProps) {
  const { compact = false, data, speed, view } = props
  const viewData = useThrottledData<ShaperViewData>(props)
  const values = props.params as ShaperParams
  if (view !== 'microscope')
    return (
      <PacketPath
        viewData={viewData}
        values={values}
        compact={compact}
        speed={speed}
        now={(data as ShaperViewData).now}
      />
    )
  return (
    <ViewFrame className="shaper">
      <Queues viewData={viewData} />
      <Link viewData={viewData} values={values} />
    </ViewFrame>
  )
}
