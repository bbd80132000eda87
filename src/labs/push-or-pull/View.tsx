import { formatCount } from '../../base/units.ts'
import type { LabViewProps } from '../../view/lab-view.ts'
import { findPace } from '../../view/scene/Messages.tsx'
import { Scene } from '../../view/scene/Scene.tsx'
import { StrategyRow } from '../../view/scene/StrategyRow.tsx'
import { Gauge } from '../../view/touch/Gauge.tsx'
import { strategies } from './model/world.ts'
import type { FleetParams } from './params.ts'
import type { FleetViewData, StrategySummary } from './view/data.ts'
import { describeSync, Fleet } from './view/Fleet.tsx'
import './view/view.css'

const names = { push: 'Push', ack: 'Push + ack', pull: 'Pull', watch: 'Watch' }

/** The share of a strategy's agents that are out of sync, and what it costs. */
function Results({ summary }: { readonly summary: StrategySummary }) {
  const { outOfSync, rate, signs } = summary
  return (
    <>
      <span className="fleet-cost">{formatCount(Math.round(rate), 'messages')}/s</span>
      <i
        className="fleet-share"
        data-tone={signs.includes('x') ? 'failed' : 'caution'}
        style={{ backgroundSize: `${(100 * outOfSync) / signs.length}%` }}
      />
      <span>{outOfSync === 0 ? 'all' : signs.length - outOfSync} in sync</span>
    </>
  )
}

/** Draws the selected delivery strategy. Outside a lesson, the results of all four stand below it. */
export default function View({ compact, data, onSet, params, playing, speed }: LabViewProps) {
  const fleet = data as FleetViewData
  const settings = params as FleetParams
  const { desiredWorkers, summaries } = fleet
  const { way } = settings
  const controls = compact ? (
    <>
      <Gauge param="loss" />
      {way === 'pull' && <Gauge param="pullEvery" />}
      {way === 'watch' && <Gauge param="resyncEvery" />}
    </>
  ) : (
    <StrategyRow
      strategies={strategies.map((key, index) => ({
        key,
        name: names[key],
        results: <Results summary={summaries[index]!} />,
      }))}
      current={way}
      onChoose={(key) => onSet('way', key)}
    />
  )
  const status = describeSync(summaries[strategies.indexOf(way)]!)
  return (
    <Scene
      summary={`The controller wants ${formatCount(desiredWorkers, 'workers')} on each agent. Agents: ${status}.`}
      controls={controls}
    >
      {(scene) => <Fleet fleet={fleet} settings={settings} scene={scene} speed={findPace(speed, playing)} />}
    </Scene>
  )
}
