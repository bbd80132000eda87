import { formatCount, formatNumber } from '../../../base/units.ts'
import type { Tone } from '../../../machine/part.ts'
import { ServiceBox } from '../../../view/system/Boxes.tsx'
import { Queue } from '../../../view/system/Queue.tsx'
import { Workers } from '../../../view/system/Workers.tsx'
import { Press } from '../../../view/touch/Press.tsx'
import type { SystemViewData } from './data.ts'

/** Up to this many workers have a tile each. */
const MAX_TILES = 40
/** Error rates up to this are a healthy backend's background noise. */
const FAILING_ABOVE = 0.1

/** Returns the backend's status. It is overloaded while its queue holds expired calls or is more than half full. */
export function describeBackend(system: SystemViewData): readonly [Tone, string] {
  const { backend, errorRate, expired, queueCapacity, queued, wasted } = system
  if (backend === 'down') return ['failed', 'down']
  if (backend === 'slow') return [expired > 0 ? 'failed' : 'caution', 'slow']
  if ((expired > 0 && wasted > 0) || queued > queueCapacity / 2) return ['failed', 'overloaded']
  return errorRate > FAILING_ABOVE ? ['failed', 'failing'] : ['fine', 'up']
}

function describeWork({ backend, busy, wasted, workers }: SystemViewData): string {
  if (backend === 'down') return 'no response'
  if (wasted === 0) return `${formatNumber(busy)} of ${formatNumber(workers)} busy`
  return wasted >= workers ? 'all work is wasted' : `${formatNumber(wasted)} of ${formatCount(busy, 'calls')} wasted`
}

export function BackendQueue({ system: { expired, queueCapacity, queued } }: { readonly system: SystemViewData }) {
  return (
    <Queue
      label={
        <>
          Queue: {formatNumber(queued)}
          {expired > 0 && <span>{formatNumber(expired)} expired</span>}
        </>
      }
      groups={[
        ['expired', expired],
        ['waiting', queued - expired],
      ]}
      capacity={queueCapacity}
      tone={expired > 0 ? 'failed' : undefined}
    />
  )
}

export function Backend({ system }: { readonly system: SystemViewData }) {
  const { backend, busy, wasted, workers } = system
  const workersPerTile = Math.ceil(workers / MAX_TILES)
  return (
    <ServiceBox title="Backend" state={describeBackend(system)} note={describeWork(system)} object="backend">
      <Workers
        total={workers}
        working={busy - wasted}
        wasted={wasted}
        down={backend === 'down'}
        max={Math.ceil(workers / workersPerTile)}
      />
      {workersPerTile > 1 && <span aria-hidden>{workersPerTile} per square</span>}
      <Press
        object="backend"
        name="Backend"
        {...(backend === 'up' ? { act: 'kill', label: 'Take down' } : { act: 'heal', label: 'Restore' })}
      />
    </ServiceBox>
  )
}
