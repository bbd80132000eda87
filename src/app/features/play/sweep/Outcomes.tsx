import { useMemo } from 'react'
import { formatDuration } from '../../../../base/units.ts'
import { fillTemplate, formatProbes } from '../../../../contract/display/text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { Scenario } from '../../../../scenario/scenario.ts'
import { type AnyOutcomeCurve, createOutcomeSweep, outcomeRatios } from '../../../../scenario/sweep/outcomes.ts'
import { OutcomeChart } from '../../../charts/OutcomeChart.tsx'
import { useAutoSweep } from '../../../state/jobs/sweep.ts'
import { useDisplayedRun } from '../../../state/session/displayed-run.ts'
import { useLabTools } from '../../../state/session/lab-tools.ts'
import { SweepProgress } from './SweepProgress.tsx'
import './map.css'

/** Charts how often each outcome occurs across a parameter's range. Reruns when any other setting changes. */
export default function OutcomeCurve({ lab, name }: { readonly lab: AnyLab; readonly name: string }) {
  const curve = useLabTools(lab)?.curves?.find(({ key }) => key === name)
  const params = useDisplayedRun((state) => state.frame?.params)
  return curve && params ? <SweepOutput lab={lab} curve={curve} params={params} /> : null
}

interface SweepOutputProps {
  readonly lab: AnyLab
  readonly curve: AnyOutcomeCurve
  readonly params: Scenario['params']
}

function SweepOutput({ lab, curve, params }: SweepOutputProps) {
  const wanted = useMemo(() => createOutcomeSweep(lab, curve, params), [lab, curve, params])
  const sweeping = useAutoSweep(wanted)
  const { results, sweep = wanted } = sweeping
  const rows = useMemo(() => outcomeRatios(sweep, results), [sweep, results])
  return (
    <section className="sweep-map outcomes">
      <p>{results.length > 0 ? fillTemplate(curve.message, formatProbes(lab.probes, rows[0] ?? {})) : 'Measuring…'}</p>
      <OutcomeChart lab={lab} curve={curve} rows={rows} />
      <div className="map-foot">
        <SweepProgress
          sweeping={sweeping}
          done={`Each point summarises ${curve.seeds} runs of ${formatDuration(sweep.until)}.`}
        />
      </div>
    </section>
  )
}
