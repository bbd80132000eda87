import { formatPercent, formatQuantity } from '../../base/units.ts'
import type { LabViewProps } from '../../view/lab-view.ts'
import { ServiceBox, SystemLayout } from '../../view/system/Boxes.tsx'
import { DroppedWork } from '../../view/system/DroppedWork.tsx'
import { ControllerBox } from './view/ControllerBox.tsx'
import type { readHistoryView, SystemData } from './view/data.ts'
import { History } from './view/History.tsx'
import { TrafficSplit } from './view/TrafficSplit.tsx'
import { VersionBox } from './view/VersionBox.tsx'
import './view/view.css'

/** Renders the System view (users, traffic split, both versions and the controller) or the pod history. */
export default function View({ compact = false, data, onAct, speed, view }: LabViewProps) {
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
        <DroppedWork count={hurt} label="affected" object="affected" />
      </ServiceBox>
      <div className="release-split" data-object="traffic">
        <TrafficSplit {...system} handle={compact ? undefined : handle} speed={speed} onAct={onAct} />
      </div>
      {versions.map((pods) => (
        <VersionBox key={pods.version} system={system} pods={pods} onAct={compact ? undefined : onAct} />
      ))}
      <ControllerBox {...system} />
    </SystemLayout>
  )
}
