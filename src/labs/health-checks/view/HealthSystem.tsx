import { useRef } from 'react'
import { formatCount, formatNumber, formatQuantity, pluralize } from '../../../base/units.ts'
import type { Tone } from '../../../machine/part.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { SystemLayout } from '../../../view/system/Boxes.tsx'
import { DroppedWork } from '../../../view/system/DroppedWork.tsx'
import { Lane } from '../../../view/system/Lane.tsx'
import { computeLaneAnimation, MAX_ANIMATED_SPEED, positionMarkers } from '../../../view/system/lane-animation.ts'
import { Replicas } from '../../../view/system/Replicas.tsx'
import { useReducedMotion } from '../../../view/system/use-reduced-motion.ts'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { usePictureControls } from '../../../view/touch/controls.ts'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import { Options } from '../../../view/touch/Options.tsx'
import { Press } from '../../../view/touch/Press.tsx'
import { useWidth } from '../../../view/use-width.ts'
import { dependencies as dependencyParams } from '../model/topology.ts'
import type { HealthSystemFrame, Pod } from './data/system.ts'
import { listPodColumns } from './pod-columns.ts'

const names = ['Database', 'API', 'Cache', 'Queue'] as const
const tones: Readonly<Record<HealthSystemFrame['dependencies'][number], Tone>> = {
  up: 'fine',
  slow: 'caution',
  down: 'failed',
}

const scopes = { none: 'nothing', own: 'the process', critical: 'critical dependencies', all: 'everything' }

/** The widths of the row headings with the margins, and of the narrowest legible column, in CSS pixels. */
const HEADINGS_WIDTH = 112
const COLUMN_WIDTH = 55

/** Shows each pod's actual condition above what Kubernetes believes, with its traffic and probe results. */
export function HealthSystem({ compact = false, data, params, speed }: LabViewProps) {
  const frame = data as HealthSystemFrame
  const { failed, now, passages, pods, probes, rate, restarts } = frame
  const root = useRef<HTMLElement>(null)
  const width = useWidth(root)
  const still = useReducedMotion() || speed > MAX_ANIMATED_SPEED
  const { back, there } = positionMarkers(still ? [] : passages, now, computeLaneAnimation(speed, rate, 5))
  const controls = usePictureControls()
  const hasFault = ({ name }: Pod): boolean => controls.action({ object: name, label: name }) !== undefined
  const columns = listPodColumns(pods, (width - HEADINGS_WIDTH) / COLUMN_WIDTH, restarts > 0, hasFault)
  const ready = pods.filter(({ state }) => state === 'ready').length
  const summary = `${formatNumber(ready)} of ${formatCount(pods.length, 'pods')} ready, ${formatCount(restarts, 'restarts')}.`
  return (
    <SystemLayout className="health" summary={summary} ref={root}>
      <div className="health-traffic" data-object="requests">
        <b data-object="users">Users</b>
        <div>
          <Lane markers={there} />
          <Lane direction="back" markers={back} />
        </div>
        <b className="health-balancer" data-object="balancer">
          Load balancer
        </b>
        {failed === 0 && <span data-tone="fine">No request failed</span>}
        <DroppedWork count={failed} label={`${pluralize(failed, 'request', 'requests')} failed`} object="failed" />
      </div>
      <Replicas
        object="pods"
        observer="Kubernetes sees"
        headings={['Requests', ...probes, ...(restarts > 0 ? ['Restarts'] : [])]}
        replicas={columns.map(({ pod: { host, name }, ...column }) => ({
          ...column,
          control: <Press object={name} name={name} act="kill" args={{ replica: host }} label="Crash" quiet />,
        }))}
      />
      <Conditions frame={frame} compact={compact} />
      {compact && (
        <div className="health-controls" data-object="controls">
          <Gauge param="readyPeriod" label="Probe every" />
          <Gauge param="readyFall" label="Failures until NotReady" />
          <Options
            param="readyReads"
            label="Readiness checks"
            current={String(params['readyReads'])}
            options={scopes}
          />
          <Options param="liveReads" label="Liveness checks" current={String(params['liveReads'])} options={scopes} />
        </div>
      )}
    </SystemLayout>
  )
}

/** Lists the dependencies and what else affects probes and routing. A compact list omits dependencies that are up. */
function Conditions({ compact, frame }: { readonly compact: boolean; readonly frame: HealthSystemFrame }) {
  const { dependencies, panics, probeLoss, probesOfDependencies } = frame
  const shown = names
    .map((name, index) => ({ name, param: dependencyParams[index]!, state: dependencies[index] ?? 'up' }))
    .filter(({ state }) => !compact || state !== 'up')
  if (shown.length + panics.length + probesOfDependencies.length === 0 && probeLoss === 0) return null
  return (
    <ul className="health-needs" data-object="dependencies">
      {shown.map(({ name, param, state }) => (
        <li key={name} className="health-dependency" data-tone={tones[state]}>
          <ToneShape tone={tones[state]} /> {state === 'up' ? name : <b>{`${name} ${state}`}</b>}
          <Press
            name={name}
            param={param}
            quiet
            {...(state === 'up' ? { value: 'down', label: 'Take down' } : { value: 'up', label: 'Restore' })}
          />
        </li>
      ))}
      {probesOfDependencies.length > 0 && (
        <li className={compact ? undefined : 'health-scopes'}>
          Dependencies checked by {probesOfDependencies.join(' and ')}
        </li>
      )}
      {probeLoss > 0 && (
        <li data-tone="caution">
          <b>The network loses {formatQuantity(probeLoss, 'share')} of probes</b>
        </li>
      )}
      {panics.length > 0 && (
        <li data-tone="caution">
          <b>Panic mode: {panics.join(', ')}</b>
        </li>
      )}
    </ul>
  )
}
