import { formatDuration, formatNumber } from '../../../base/units.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { ServiceBox, SystemLayout } from '../../../view/system/Boxes.tsx'
import { DroppedWork } from '../../../view/system/DroppedWork.tsx'
import { Lane } from '../../../view/system/Lane.tsx'
import { computeStreamPhase, type LaneTraffic, mixMarkers } from '../../../view/system/lane-animation.ts'
import { Queue, QueueKey } from '../../../view/system/Queue.tsx'
import { useReducedMotion } from '../../../view/system/use-reduced-motion.ts'
import { formatQueries } from '../lesson/captions.ts'
import { SLOW_THRESHOLD } from '../model/world.ts'
import { CacheBox } from './CacheBox.tsx'
import { Database } from './Database.tsx'
import type { CacheViewProps } from './data.ts'

/** Markers that represent the full read rate. */
const MARKERS_AT_READ_RATE = 4

/** Clients, the readers that wait for a value, the cache with its watched entry, and the database. */
export function CacheSystem(props: LabViewProps & CacheViewProps) {
  const { speed, system } = props
  const { answers, cells, failed, failing, now, queries, reads, slow, state, waiting } = system
  const phase = computeStreamPhase(now, speed, useReducedMotion())
  const mix = (traffic: LaneTraffic) => mixMarkers([traffic], Math.max(1, reads / MARKERS_AT_READ_RATE), phase)
  const [tone, response] = failing
    ? (['failed', 'reads fail'] as const)
    : state === 'stale'
      ? (['caution', 'stale values'] as const)
      : (['fine', 'fresh values'] as const)
  const responses = failing ? reads : answers
  const summary =
    `The key is ${state}. The database has ${formatQueries(cells.running)}. Readers waiting: ` +
    `${formatNumber(waiting)}.`
  return (
    <SystemLayout className="herd" summary={summary} dense>
      <ServiceBox title="Clients" object="clients">
        <span>{formatNumber(reads)} reads/s</span>
        <DroppedWork count={failed} label="failed" />
      </ServiceBox>
      <Lane markers={mix({ rate: reads })} object="reads" />
      <Lane direction="back" markers={mix({ rate: responses, tone })} idle={responses === 0} object="responses">
        {responses > 0 ? <span data-tone={tone}>{response}</span> : waiting > 0 && 'no response'}
      </Lane>
      <Queue
        label={
          <>
            {formatNumber(waiting)} waiting
            <QueueKey look="late" count={slow}>
              <span>over {formatDuration(SLOW_THRESHOLD)}</span>
            </QueueKey>
          </>
        }
        groups={[
          ['late', slow],
          ['waiting', waiting - slow],
        ]}
        capacity={Math.max(1, reads / 2)}
        tone={failing ? 'failed' : slow > 0 ? 'caution' : undefined}
        object="waiting"
      />
      <CacheBox {...props} />
      <Lane markers={mix({ rate: queries })} idle={queries === 0} object="queries" />
      <Database {...props} />
    </SystemLayout>
  )
}
