import { formatNumber, formatPercent, formatQuantity } from '../../base/units.ts'
import type { LabViewProps } from '../../view/lab-view.ts'
import { ServiceBox, SystemLayout } from '../../view/system/Boxes.tsx'
import { Crowd } from '../../view/system/Crowd.tsx'
import { Gauge } from '../../view/touch/Gauge.tsx'
import { ControllerBox } from './view/ControllerBox.tsx'
import type { readHistoryView, SystemData } from './view/data.ts'
import { History } from './view/History.tsx'
import { TrafficSplit } from './view/TrafficSplit.tsx'
import { VersionBox } from './view/VersionBox.tsx'
import './view/view.css'

/** The least number of affected users that fills their box. */
const FULL_CROWD = 400

/** Renders the System view (users, traffic split, both versions and the controller) or the pod history. */
export default function View({ compact = false, compared, data, onAct, speed, view }: LabViewProps) {
  if (view === 'history') return <History {...(data as ReturnType<typeof readHistoryView>)} />
  const system = data as SystemData
  const { excessErrors, handle, hurt, rate, versions } = system
  const failing = excessErrors < 0.005 ? '<1%' : `+${formatPercent(excessErrors)}`
  return (
    <SystemLayout
      className="release"
      summary={`Version 2 has ${formatQuantity(versions[1].share, 'share')} of the traffic.`}
      dense
    >
      <ServiceBox
        title="Users"
        state={excessErrors > 0 ? ['failed', `${failing} fail`] : undefined}
        note={formatQuantity(Math.round(rate), '/s')}
        object="users"
      >
        <Crowd
          count={hurt}
          capacity={Math.max(FULL_CROWD, hurt, (compared as SystemData | undefined)?.hurt ?? 0)}
          tone="failed"
        />
        <b data-object="affected">{hurt > 0 && `${formatNumber(hurt)} affected`}</b>
      </ServiceBox>
      <div className="release-split" data-object="traffic">
        <TrafficSplit {...system} handle={compact ? undefined : handle} speed={speed} onAct={onAct} />
      </div>
      {versions.map((pods) => (
        <VersionBox key={pods.version} system={system} pods={pods} compact={compact} />
      ))}
      <ControllerBox {...system} />
      {compact && (
        <div className="gauge-row" data-object="plan">
          <Gauge param="weight1" label="Version 2 first gets" />
          <Gauge param="pause" label="Each step lasts" />
          <Gauge param="leakAfter" label="Leak starts after" zero="never" />
        </div>
      )}
    </SystemLayout>
  )
}
