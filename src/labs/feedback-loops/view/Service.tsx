import { formatNumber, formatRoundedDuration } from '../../../base/units.ts'
import type { Tone } from '../../../machine/part.ts'
import { ServiceBox } from '../../../view/system/Boxes.tsx'
import { InstanceTiles } from '../../../view/system/Tiles.tsx'
import { NOMINAL_CAPACITY } from '../model/index.ts'
import type { LoopViewData } from './data.ts'

/** Requests per second of capacity that one tile represents. */
const RATE_PER_TILE = 50

function describeStatus({ expired, now, resumeAt }: LoopViewData): readonly [Tone, string] {
  if (now < resumeAt) return ['failed', 'paused']
  return expired > 0 ? ['failed', 'overloaded'] : ['fine', 'up']
}

function describeCause({ capacity, now, resumeAt }: LoopViewData): string | undefined {
  if (capacity < 0.95 * NOMINAL_CAPACITY) return 'reinforcing loop: the queue cuts capacity'
  if (capacity > 1.05 * NOMINAL_CAPACITY) return 'balancing loop: the queue adds capacity'
  return resumeAt >= 0 && now > resumeAt ? `pause ended ${formatRoundedDuration(now - resumeAt)} ago` : undefined
}

/** The service, with its capacity as tiles that are useful, wasted, idle or removed. */
export function Service({ system }: { readonly system: LoopViewData }) {
  const { answered, capacity, expired, now, resumeAt } = system
  const tiles = Math.round(capacity / RATE_PER_TILE)
  const isPaused = now < resumeAt
  const useful = isPaused ? 0 : Math.min(tiles, Math.round(answered / RATE_PER_TILE))
  return (
    <ServiceBox title="Service" state={describeStatus(system)} note={describeCause(system)} object="service">
      <div data-object="capacity">
        Capacity {formatNumber(Math.round(capacity))}/s
        <InstanceTiles
          groups={[
            ['works', useful],
            [isPaused ? 'blocked' : expired > 0 ? 'wasted' : 'idle', tiles - useful],
            ['gone', Math.max(0, NOMINAL_CAPACITY / RATE_PER_TILE - tiles)],
          ]}
        />
      </div>
    </ServiceBox>
  )
}
