import { ChevronRight } from 'lucide-react'
import { useState } from 'react'
import { listFirstCharts, listFirstMetrics } from '../../../../contract/display/first-screen.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { PLAY } from '../../../../contract/play.ts'
import { listVisibleCharts } from '../../../charts/column-layout.ts'
import { useDisplayedParams } from '../../../state/session/displayed-run.ts'
import { useSession } from '../../../state/session/session.ts'
import { ChartArea, FittedCharts } from './ChartArea.tsx'
import { Metrics } from './Metrics.tsx'

/** Up to this many charts share the column's height. More of them scroll. */
const MAX_FITTED = 2

/** Two metrics and two large charts, or all of them. A guided scenario starts with all, because its text may cite any. */
export function PlayResults({ lab }: { readonly lab: AnyLab }) {
  const params = useDisplayedParams()
  const isGuided = useSession(({ preset }) => preset !== undefined && preset !== PLAY)
  const [choice, setChoice] = useState<boolean>()
  if (!params) return null
  const showsAll = choice ?? isGuided
  const charts = showsAll ? listVisibleCharts(lab, params) : listFirstCharts(lab, params)
  return (
    <div className="play-results">
      <Metrics lab={showsAll ? lab : { ...lab, metrics: listFirstMetrics(lab, params) }} />
      {charts.length > MAX_FITTED ? <ChartArea lab={lab} /> : <FittedCharts lab={lab} charts={charts} />}
      <button type="button" className="disclosure" aria-expanded={showsAll} onClick={() => setChoice(!showsAll)}>
        <ChevronRight size={15} strokeWidth={1.75} aria-hidden />
        All charts and metrics
      </button>
    </div>
  )
}
