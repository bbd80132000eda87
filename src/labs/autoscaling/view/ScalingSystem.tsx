import { formatCount, formatDuration, formatNumber, formatPercent } from '../../../base/units.ts'
import type { Tone } from '../../../machine/part.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { ServiceBox, SystemLayout } from '../../../view/system/Boxes.tsx'
import { Crowd } from '../../../view/system/Crowd.tsx'
import { DroppedWork } from '../../../view/system/DroppedWork.tsx'
import { Lane } from '../../../view/system/Lane.tsx'
import { computeMarkerStream, computeStreamPhase, mixMarkers } from '../../../view/system/lane-animation.ts'
import { Queue, QueueKey } from '../../../view/system/Queue.tsx'
import type { TileVariant } from '../../../view/system/Tiles.tsx'
import { useReducedMotion } from '../../../view/system/use-reduced-motion.ts'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import type { ScalingParams } from '../params/index.ts'
import { AutoscalerBox, describeAutoscaler, formatTimeLeft } from './AutoscalerBox.tsx'
import type { ScalingSystemData } from './data/system.ts'
import { Fleet } from './Fleet.tsx'
import './system.css'

/** Requests per second that fill the Users box. */
const FULL_CROWD = 2000

const formatRate = (rate: number): string => `${formatNumber(Math.round(rate))}/s`

/** Instances count as mostly idle below this utilization. */
const IDLE_BELOW = 0.4

function describeCapacity({ capacity, isOverloaded, load }: ScalingSystemData): readonly [Tone, string] | undefined {
  if (isOverloaded) return ['failed', capacity < load ? 'too few' : 'catching up']
  return load < capacity * IDLE_BELOW ? ['caution', 'mostly idle'] : undefined
}

/** Draws the load, the queue with its failed requests, the instances by phase, and the autoscaler if it can act. */
export function ScalingSystem({ compact, data, params, speed }: LabViewProps) {
  const system = data as ScalingSystemData
  const { canScale, capacity, change, counts, desired, failed, isOverloaded, late, load, now, queued, startupLeft } =
    system
  const { perMarker } = computeMarkerStream(load, now, speed)
  const markers = mixMarkers([{ rate: load }], perMarker, computeStreamPhase(now, speed, useReducedMotion()))
  const phases: readonly (readonly [TileVariant, number, string])[] = [
    ['works', counts.ready, 'ready'],
    [
      'starts',
      counts.starting + counts.warming,
      startupLeft > 0 ? `starting, ${formatTimeLeft(startupLeft)} left` : 'warming up',
    ],
    ['waits', counts.pending, 'pending'],
    ['leaves', counts.terminating, 'terminating'],
  ]
  const fleet = phases.flatMap(([, count, phase]) => (count > 0 ? `${formatNumber(count)} ${phase}` : []))
  const summary =
    `${formatNumber(Math.round(load))} requests/s, ${formatNumber(queued)} queued. ` +
    `${formatCount(desired, 'instances')} desired: ${fleet.join('; ')}. ` +
    `Autoscaler: ${canScale ? describeAutoscaler(system)[0] : 'none'}.`
  return (
    <SystemLayout className="scaling" summary={summary} dense>
      <ServiceBox title="Users" note={`send ${system.isSteady ? 'a steady ' : ''}${formatRate(load)}`} object="users">
        {compact && <Gauge param="rate" label="Base load" />}
        <Crowd count={Math.ceil(load)} capacity={FULL_CROWD} />
      </ServiceBox>
      <Lane markers={markers} idle={load === 0} />
      <Queue
        label={
          <>
            Queue: {formatNumber(queued)}
            <QueueKey look="late" count={late}>
              <span>over {formatDuration(Number(params['latencyGoal']))}</span>
            </QueueKey>
          </>
        }
        groups={[
          ['late', late],
          ['waiting', queued - late],
        ]}
        capacity={system.queueCapacity}
        tone={isOverloaded ? 'failed' : undefined}
      />
      <DroppedWork count={failed} label="failed" object="failed" />
      <ServiceBox
        title="Instances"
        state={describeCapacity(system)}
        note={
          capacity > 0 ? (
            <>
              <b>CPU {formatPercent(system.cpu)}</b>, full at {formatRate(capacity)}
            </>
          ) : (
            'none is serving'
          )
        }
        object="instances"
      >
        <Fleet system={system} params={params as ScalingParams} phases={phases} />
        <div className="scaling-phases">
          {fleet.map((phase) => (
            <span key={phase}>{phase}</span>
          ))}
        </div>
      </ServiceBox>
      {canScale && (
        <>
          <div className="scaling-ways">
            <Lane />
            <Lane direction="back" idle={change === 0}>
              {change !== 0 && <b>{change > 0 ? `+${change}` : `−${-change}`}</b>}
            </Lane>
          </div>
          <AutoscalerBox system={system} compact={compact === true} />
        </>
      )}
    </SystemLayout>
  )
}
