import { ChevronRight } from 'lucide-react'
import { useMemo, useState } from 'react'
import { listFirstCharts, listFirstMetrics } from '../../../../contract/display/first-screen.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { PLAY } from '../../../../contract/play.ts'
import { listVisibleCharts } from '../../../charts/column-layout.ts'
import { usePanels } from '../../../state/page/panels.ts'
import { useTimelineMarkers } from '../../../state/run/timeline-markers.ts'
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
      <AllChartsButton isOpen={showsAll} onChange={setChoice} />
    </div>
  )
}

/** A tuning's trade-off, with the metrics and the other charts folded below it. */
export function TuningResults({ lab, children }: { readonly lab: AnyLab; readonly children: React.ReactNode }) {
  const [showsAll, setShowsAll] = useState(false)
  return (
    <div className="play-results">
      {children}
      <AllChartsButton isOpen={showsAll} onChange={setShowsAll} />
      {showsAll && <Metrics lab={lab} />}
      {showsAll && <ChartArea lab={lab} />}
    </div>
  )
}

function AllChartsButton({
  isOpen,
  onChange,
}: {
  readonly isOpen: boolean
  readonly onChange: (isOpen: boolean) => void
}) {
  return (
    <button type="button" className="disclosure" aria-expanded={isOpen} onClick={() => onChange(!isOpen)}>
      <ChevronRight size={15} strokeWidth={1.75} aria-hidden />
      All charts and metrics
    </button>
  )
}

/** The lab's main chart, which stays above an answer or a trade-off. It marks the instant that Why explains. */
export function MainChart({ lab }: { readonly lab: AnyLab }) {
  const params = useDisplayedParams()
  const markers = useTimelineMarkers()
  const isWhyOpen = usePanels((state) => state.isWhyOpen)
  const explained = useSession(({ why }) => why?.subject?.time ?? why?.taken?.position.time)
  const flags = useMemo(() => {
    if (!isWhyOpen || explained === undefined) return markers
    return [...markers, { at: explained, text: 'Why?', isPausePoint: true as const }].sort((a, b) => a.at - b.at)
  }, [markers, isWhyOpen, explained])
  return (
    <div className="main-chart">
      {params && <FittedCharts lab={lab} charts={listFirstCharts(lab, params).slice(0, 1)} flags={flags} />}
    </div>
  )
}
