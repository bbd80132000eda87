import { formatDuration, formatNumber } from '../../../base/units.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { ServiceBox, SystemLayout } from '../../../view/system/Boxes.tsx'
import { Crowd } from '../../../view/system/Crowd.tsx'
import { DroppedWork } from '../../../view/system/DroppedWork.tsx'
import { Lane } from '../../../view/system/Lane.tsx'
import { computeStreamPhase, type LaneTraffic, mixMarkers } from '../../../view/system/lane-animation.ts'
import { Queue, QueueKey } from '../../../view/system/Queue.tsx'
import { useReducedMotion } from '../../../view/system/use-reduced-motion.ts'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import { Options } from '../../../view/touch/Options.tsx'
import { Press } from '../../../view/touch/Press.tsx'
import { formatQueries } from '../lesson/captions.ts'
import { SLOW_THRESHOLD } from '../model/world.ts'
import { CacheBox } from './CacheBox.tsx'
import { Database } from './Database.tsx'
import type { CacheViewProps } from './data.ts'

/** Markers that represent the full read rate. */
const MARKERS_AT_READ_RATE = 4
/** The number of clients that fills their box. */
const FULL_CROWD = 10_000

const scopes = { none: 'reader', process: 'server', shared: 'shared lock', lease: 'lease' }
const refreshes = { never: 'after expiry', age: 'at a fixed age', chance: 'at random' }

/** Clients, the readers that wait for a value, the cache with its watched entry, and the database. */
export function CacheSystem(props: LabViewProps & CacheViewProps) {
  const { compact, params, speed, system } = props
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
        {compact && <Gauge param="clients" label="Readers" />}
        <span>{formatNumber(reads)} reads/s</span>
        <Crowd count={Number(params['clients'])} capacity={FULL_CROWD} tone={failing ? 'failed' : undefined} />
        <DroppedWork count={failed} label="failed" />
        <Press name="all readers" act="crowd" label="Surge" />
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
      {compact && (
        <div className="herd-controls" data-object="controls">
          <Options param="scope" label="One query per" current={String(params['scope'])} options={scopes} />
          <Options param="early" label="Refresh" current={String(params['early'])} options={refreshes} />
        </div>
      )}
    </SystemLayout>
  )
}
