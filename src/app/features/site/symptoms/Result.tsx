import { memo } from 'react'
import { formatDuration, formatQuantity } from '../../../../base/units.ts'
import { ToneShape } from '../../../../view/ToneShape.tsx'
import { lazyComponent } from '../../../ui/lazy.tsx'
import { type Diagnosis, describeVerdict, type MeasuredCase, type VariantResult } from './diagnosis.ts'
import type { Symptom, SymptomVerdict } from './symptom.ts'
import { describeThreshold, type SymptomThreshold } from './threshold.ts'

const VariantChart = lazyComponent('This chart', () => import('../../../charts/VariantChart.tsx'))

const verdictLabels: Readonly<Record<SymptomVerdict, string>> = { fine: 'passes', caution: 'at risk', failed: 'fails' }

type Variant = VariantResult & { readonly name: string }

interface VerdictSummaryProps {
  readonly measured: MeasuredCase
  readonly threshold: SymptomThreshold | undefined
}

export function VerdictSummary({ measured, threshold }: VerdictSummaryProps) {
  return (
    <div className="symptom-verdict" role="status">
      <ToneShape tone={measured.current.verdict} />
      <strong>{describeVerdict(measured)}</strong>
      <p>{threshold ? describeThreshold(measured, threshold) : 'Finding the threshold…'}</p>
    </div>
  )
}

/** Charts and metrics with and without the fix. Memoised so that typing does not redraw the charts. */
export const FixComparison = memo(function FixComparison({ diagnosis }: { readonly diagnosis: Diagnosis }) {
  const { lab, symptom, inputs, current, fix, fixed } = diagnosis
  const { until, fault } = symptom.setUp(inputs)
  const variants = [
    { ...current, name: 'Your settings' },
    { ...fixed, name: fix.name },
  ]
  const max = Math.ceil(Math.max(1, ...variants.flatMap(({ shown }) => shown.curve.filter(Number.isFinite))))
  const unit = lab.probes[symptom.chart.probe]?.unit === 'share' ? 'share' : ''
  return (
    <>
      <h3>{symptom.chart.title}</h3>
      {variants.map(({ name, verdict, shown }) => (
        <figure key={name}>
          <figcaption>
            <ToneShape tone={verdict} /> {name}
          </figcaption>
          <div>
            <VariantChart
              name={name}
              isHarm={symptom.chart.isHarm ?? false}
              curve={shown.curve}
              until={until}
              max={max}
              unit={unit}
              shaded={fault}
            />
          </div>
        </figure>
      ))}
      <MetricsTable symptom={symptom} variants={variants} />
      <small>
        Verdicts are based on {current.runs.length} simulated runs of {formatDuration(until)}. The charts and numbers
        show the run with seed {current.shown.seed}, which also opens in the lab. {symptom.criteria}
      </small>
    </>
  )
})

function MetricsTable({ symptom, variants }: { readonly symptom: Symptom; readonly variants: readonly Variant[] }) {
  return (
    <table>
      <thead>
        <tr>
          <td />
          {variants.map(({ name, verdict }) => (
            <th key={name} scope="col">
              <ToneShape tone={verdict} /> {name}
              <span className="unseen">: {verdictLabels[verdict]}</span>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {Object.entries(symptom.metrics).map(([probe, [label, unit]]) => (
          <tr key={probe}>
            <th scope="row">{label}</th>
            {variants.map(({ name, shown: { readings } }) => (
              <td key={name}>
                {readings[probe] === Infinity ? 'unfinished' : formatQuantity(readings[probe] ?? NaN, unit)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
