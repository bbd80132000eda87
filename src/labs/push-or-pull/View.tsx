import { formatCount, formatNumber } from '../../base/units.ts'
import { Legend } from '../../view/Legend.tsx'
import type { LabViewProps } from '../../view/lab-view.ts'
import { StatusGrid } from '../../view/StatusGrid.tsx'
import { StrategyCard, StrategyGroup } from '../../view/Strategies.tsx'
import { ToneShape } from '../../view/ToneShape.tsx'
import { Press } from '../../view/touch/Press.tsx'
import { ViewFrame } from '../../view/ViewFrame.tsx'
import { strategies } from './model/world.ts'
import type { FleetParams } from './params.ts'
import type { FleetViewData } from './view/data.ts'
import { describeDrift, Fleet } from './view/Fleet.tsx'
import './view/view.css'

const labels = {
  push: ['Push', 'sent once'],
  ack: ['Push + ack', 'retried until acked'],
  pull: ['Pull', 'polls periodically'],
  watch: ['Watch', 'streams and resyncs'],
} as const

/** Compares the same agents under the four delivery strategies. A lesson shows only the selected one. */
export default function View({ compact, data, onSet, params, speed }: LabViewProps) {
  const fleet = data as FleetViewData
  if (compact) return <Fleet fleet={fleet} settings={params as FleetParams} speed={speed} />
  const { controller, desiredWorkers, isPartitioned, summaries } = fleet
  const agents = summaries[0]?.signs.length ?? 0
  // Make each grid about twice as wide as it is tall.
  const row = Math.max(10, Math.ceil(Math.sqrt(agents * 2)))
  return (
    <ViewFrame className="steering">
      <div className="press-row">
        <p className="steering-wanted">
          <b data-object="controller">Desired: {formatCount(desiredWorkers, 'workers')}</b> on{' '}
          {agents === 1 ? '1 agent' : `each of ${formatNumber(agents)} agents`}
          {controller === 'down' && <em>The controller is down</em>}
          {isPartitioned && <em>Half are partitioned</em>}
        </p>
        <Press name="Desired state" act="more" label="Raise" />

        <Press name="Half of the fleet" act="cut" label="Cut links" />
      </div>
      <StrategyGroup>
        {strategies.map((way, n) => {
          const summary = summaries[n]!
          const { rate, signs, outOfSync } = summary
          return (
            <StrategyCard
              key={way}
              object={`agents-${way}`}
              title={labels[way][0]}
              rule={way === 'watch' && params['resyncEvery'] === 0 ? 'streams, no resync' : labels[way][1]}
              choice={{ chosen: params['way'] === way, choose: () => onSet('way', way) }}
              result={{ count: outOfSync, word: 'out of sync', bad: signs.includes('x') }}
              note={`mean ${formatNumber(Math.round(rate * 10) / 10)} messages/s`}
            >
              <StatusGrid cells={signs} row={row} />
              <p className="steering-causes">{describeDrift(summary).join('\n')}</p>
            </StrategyCard>
          )
        })}
      </StrategyGroup>
      <Legend
        items={[
          [<ToneShape key="fine" tone="fine" />, 'in sync'],
          [<ToneShape key="caution" tone="caution" />, 'temporary drift'],
          [<ToneShape key="failed" tone="failed" />, 'permanent drift'],
        ]}
      />
    </ViewFrame>
  )
}
