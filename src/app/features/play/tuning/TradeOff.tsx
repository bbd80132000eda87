import './trade-off.css'
import { formatRoundedDuration } from '../../../../base/units.ts'
import { formatMean } from '../../../../contract/display/differences.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { Param } from '../../../../contract/param.ts'
import type { SettingChange, TradeOffChart } from '../../../../scenario/tune/trade-off.ts'
import { useTradeOff } from './store.ts'
import { TradeOffBars } from './TradeOffBars.tsx'
import { TradeOffLine } from './TradeOffLine.tsx'
import { describeChange, describeTried, nameIncident, namePrice } from './trade-off-text.ts'

const SIDES = { low: 'Too low', high: 'Too high' } as const

/** On a page that scrolls, brings the setting and its charts into view once the two runs above have their height. */
const reveal = (figure: HTMLElement | null): void => {
  if (figure?.closest('.stacked')) figure.scrollIntoView({ block: 'nearest' })
}

/** What goes wrong at each end of a setting, or with each of its options. `Catch` has it measured. */
export default function TradeOff({ lab, setting }: { readonly lab: AnyLab; readonly setting: string }) {
  const { change, charts, failure, isDone } = useTradeOff()
  const title = `Trade-off of ${lab.params[setting].label}`
  const isCurrent = change?.setting === setting
  const hidden = isCurrent && lab.play?.without.hiddenHarm?.(setting, change.after as never)
  const drop = charts.some(({ price }) => price?.figure.isBenefit) ? ' A drop counts from the best result.' : ''
  const note = isDone ? `Lower is better. Means of three whole incidents.${drop}` : 'Simulating whole incidents…'
  return (
    <figure
      ref={isCurrent && charts.length > 0 ? reveal : null}
      className="trade-off"
      aria-label={title}
      aria-busy={!isDone || !isCurrent}
    >
      <figcaption>{title}</figcaption>
      {hidden && <p className="trade-off-chart trade-off-title">{hidden}</p>}
      {isCurrent &&
        charts.map((chart, index) => (
          <Chart key={chart.side ?? String(index)} lab={lab} change={change} chart={chart} isFirst={index === 0} />
        ))}
      <p>{failure === undefined ? note : `The trade-off could not be measured. ${failure}`}</p>
    </figure>
  )
}

interface ChartProps {
  readonly lab: AnyLab
  readonly change: SettingChange
  readonly chart: TradeOffChart
  readonly isFirst: boolean
}

function Chart({ lab, change, chart, isFirst }: ChartProps) {
  const { price, side, tried } = chart
  const param: Param = lab.params[change.setting]
  const lead = side && <b>{SIDES[side]}: </b>
  if (!price) {
    const verdict = side || isFirst ? 'No harm found' : 'No other harm found'
    return (
      <div className="trade-off-chart" data-side={side}>
        <p className="trade-off-title">
          <span>
            {lead}
            {tried.length > 0 ? verdict : 'Not tested'}
          </span>
        </p>
        <p>{describeTried(lab, tried)}</p>
      </div>
    )
  }
  const { figure, incident } = price
  const lowest = Math.min(...chart.points.map(({ mean }) => mean))
  return (
    <div className="trade-off-chart" data-side={side}>
      <p className="trade-off-title">
        <span>
          {lead}
          {namePrice(price)}
        </span>
        <b className="trade-off-change">
          <span className="unseen">From Before to After: </span>
          {describeChange(figure, chart)}
        </b>
      </p>
      <p>
        With {nameIncident(lab, incident)}, in runs of {formatRoundedDuration(incident.until)}.
        {figure.isViolation && lowest > 0 && <b> No value tried gets below {formatMean(figure, lowest)}.</b>}
      </p>
      {param.kind === 'number' ? (
        <TradeOffLine param={param} change={change} chart={chart} figure={figure} />
      ) : (
        <TradeOffBars param={param} change={change} chart={chart} figure={figure} />
      )}
    </div>
  )
}
