import { memo } from 'react'
import { formatQuantity } from '../../../base/units.ts'
import { ServiceBox } from '../../../view/system/Boxes.tsx'
import { DroppedWork } from '../../../view/system/DroppedWork.tsx'
import type { PacketBlock, ShaperViewData } from './data.ts'
import { PacketLane } from './PacketLane.tsx'

interface DevicesProps {
  readonly viewData: ShaperViewData
  readonly marked?: PacketBlock | undefined
  readonly onMark?: (id: number) => void
}

const blocking = ['failed', 'voice waits'] as const

/** Draws the router and, if there is one, the modem, each with its own queues and dropped packets. */
export const Devices = memo(({ viewData: { modem, router }, marked, onMark }: DevicesProps) => (
  <>
    <ServiceBox title="Router" state={router.delaysVoice ? blocking : undefined} object="router">
      {router.lanes.every(({ folds }) => folds === 1) && <small className="shaper-column">queued now</small>}
      {router.lanes.map((lane) => (
        <PacketLane key={lane.label} lane={lane} marked={marked} onMark={onMark} />
      ))}
      <div className="shaper-settings">
        <span data-object="scheduler">{router.scheduler}</span>
        {router.shapedTo !== undefined && (
          <b data-object="shaper">Shaper: {formatQuantity(router.shapedTo, 'Mbit/s')}</b>
        )}
        <DroppedWork count={router.dropped} label="dropped" tone="caution" />
      </div>
    </ServiceBox>
    {modem && (
      <ServiceBox title="Modem" state={modem.delaysVoice ? blocking : undefined} object="modem">
        <PacketLane lane={modem.lane} marked={marked} onMark={onMark} />
        <div className="shaper-settings">
          <DroppedWork count={modem.dropped} label="dropped" tone="caution" />
        </div>
      </ServiceBox>
    )}
  </>
))
