import './compared-charts.css'
import { type ReactNode, useState } from 'react'
import { qualifiedLabel } from '../../../../contract/display/text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { listVisibleCharts } from '../../../charts/rows.ts'
import { useSelectedScope } from '../../../state/page/scope.ts'
import { DisplayedRunContext } from '../../../state/session/displayed-run.ts'
import { useOtherRun } from '../../../state/session/other-run.ts'
import { useSession } from '../../../state/session/session.ts'
import { FittedCharts } from './ChartArea.tsx'
import { Metrics } from './Metrics.tsx'

interface ComparedChartsProps {
  readonly lab: AnyLab
}

/** Metrics and one selectable chart for each run, at full column width and on the same scales. */
export function ComparedCharts({ lab }: ComparedChartsProps) {
  const params = useSession((state) => state.frame?.params)
  const paramsB = useOtherRun((state) => state.frame?.params)
  const labB = useOtherRun((state) => state.lab) ?? lab
  const [selected, setSelected] = useState<string>()
  const scope = useSelectedScope()
  const visible = new Set([...listVisibleCharts(lab, params), ...listVisibleCharts(lab, paramsB ?? params)])
  const charts = [...visible].filter((item) => item.scope === undefined || item.scope === scope)
  const chart = charts.find(({ key }) => key === selected) ?? charts[0]
  const renderRun = (name: string, runLab: AnyLab): ReactNode => (
    <section className="run-results" aria-label={`Results of run ${name}`}>
      <h3 className="run-label">Run {name}</h3>
      <Metrics lab={runLab} />
      {chart && <FittedCharts lab={runLab} rows={[chart.key]} />}
    </section>
  )
  return (
    <div className="compared-charts">
      <select
        className="menu"
        aria-label="Chart"
        value={chart?.key}
        onChange={({ target }) => setSelected(target.value)}
      >
        {charts.map((item) => (
          <option key={item.key} value={item.key}>
            {qualifiedLabel({ ...item, label: item.title })}
          </option>
        ))}
      </select>
      {renderRun('A', lab)}
      <DisplayedRunContext value={useOtherRun}>{renderRun('B', labB)}</DisplayedRunContext>
    </div>
  )
}
