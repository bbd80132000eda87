import { formatCount, formatDuration, formatNumber, formatRounded } from '../../base/units.ts'
import { Card } from '../../view/Card.tsx'
import { Legend, Swatch } from '../../view/Legend.tsx'
import type { LabViewProps } from '../../view/lab-view.ts'
import { Plot } from '../../view/Plot.tsx'
import { summarizeSeries } from '../../view/spoken/series.ts'
import type { LoopParams } from './params.ts'
import { Controller } from './view/Controller.tsx'
import type { RunPlotData } from './view/data.ts'
import { DelayGrip, Instances } from './view/Instances.tsx'
import { startPlotAt } from './view/plot-range.ts'
import './view/view.css'

const legend = [
  [
    <b key="needed" aria-hidden>
      - -
    </b>,
    'instances needed',
  ],
  [<Swatch key="few" className="loop-missing" object="missing" />, 'too few'],
  [<Swatch key="many" className="loop-idle" object="idle" />, 'too many'],
  [<Swatch key="unseen" className="loop-unseen" />, 'unobserved'],
] as const

function describeCounts(run: RunPlotData, series: 'ready' | 'needed'): string {
  const points = run[series].map((count, index) => [run.from + index * run.every, count] as const)
  return summarizeSeries(`Instances ${series}`, points, { y: formatRounded }).text
}

/** Shows the current run, with the manual controls beside it or the stability map below it. */
export default function View({ compact, compared, data, map, onAct, params, view }: LabViewProps) {
  const { blind, delay, rule } = params as LoopParams
  const own = data as RunPlotData
  const other = compared as RunPlotData | undefined
  // Beside a run with a controller, this one only shows what happens if nobody acts.
  const hand = rule === 'hand' && other === undefined
  const run = rule === 'hand' && other ? startPlotAt(own, other.from) : own
  const late = delay > 0 ? `${formatDuration(delay)} late` : 'immediately'
  const required = formatNumber(run.needed.at(-1) ?? NaN)
  const hasMap = view === 'map' && !hand
  if (hasMap && compact) return map('map')
  const drawing = { run, other, delay }
  return (
    <div className="loop-view" data-map={hasMap}>
      <div className="loop-figure">
        <Legend items={legend.slice(0, delay > 0 ? 4 : 3)} />
        <div className="loop-run">
          <Plot
            isSteady
            describe={() => [describeCounts(run, 'ready'), describeCounts(run, 'needed')]}
            height={70}
            overlay={(width, height) => !blind && <DelayGrip {...drawing} width={width} height={height} />}
          >
            {(width, height) => <Instances {...drawing} width={width} height={height} />}
          </Plot>
          {!blind && run.terms.length > 0 && <Controller terms={run.terms} />}
        </div>
        <p className="unseen">
          {!blind && `The service has ${formatCount(Math.round(run.present), 'instances')} and needs ${required}. `}
          The controller sees {formatCount(Math.round(run.seen), 'instances')}.
        </p>
      </div>
      {hand ? <ManualControls run={run} late={late} blind={blind} onAct={onAct} /> : hasMap && map('map')}
    </div>
  )
}

interface ManualControlsProps extends Pick<LabViewProps, 'onAct'> {
  readonly run: RunPlotData
  readonly late: string
  readonly blind: boolean
}

/** Shows the observed error and the buttons for manual scaling. */
function ManualControls({ blind, late, onAct, run: { missed, worst } }: ManualControlsProps) {
  const off = Math.round(missed)
  return (
    <Card title="You are the controller" note={`You see the instance count ${late}.`}>
      <div className="loop-hand">
        <p data-off={off !== 0}>
          <strong>{formatNumber(Math.abs(off))}</strong> {off < 0 ? 'too many' : 'missing'}
        </p>
        <div>
          {[-50, -20, -5, 5, 20, 50].map((order) => (
            <button
              key={order}
              type="button"
              className="button large"
              data-picture="out"
              aria-label={order > 0 ? `Add ${order} instances` : `Remove ${-order} instances`}
              onClick={() => onAct(order > 0 ? 'order' : 'giveBack', { instances: Math.abs(order) })}
            >
              {order > 0 ? `+${order}` : `−${-order}`}
            </button>
          ))}
        </div>
        {!blind && (
          <p>
            The actual count was up to <b>{formatNumber(Math.round(worst[0]))} too high</b> and{' '}
            <b>{formatNumber(Math.round(worst[1]))} too low</b>.
          </p>
        )}
      </div>
    </Card>
  )
}
