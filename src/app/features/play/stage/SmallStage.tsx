import './small-stage.css'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { formatTimestamp, type Millis } from '../../../../base/units.ts'
import { findViewTab } from '../../../../contract/display/layout.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { listVisibleCharts } from '../../../charts/rows.ts'
import { ReadOnlyContext } from '../../../diagram/LiveDiagram.tsx'
import { getClipStart, openClip, type RunClip } from '../../../state/routing/clip.ts'
import { seek, suspendPlayback } from '../../../state/run/playback.ts'
import { useViewData } from '../../../state/run/use-view-tab.ts'
import { useSession } from '../../../state/session/session.ts'
import { LoadError } from '../../../ui/LoadError.tsx'
import { useSteadyValue } from '../../../ui/use-steady-value.ts'
import { RunProgress } from '../playback/RunProgress.tsx'
import { Clock, PlayButton } from '../playback/Transport.tsx'
import { CaptionBar } from './CaptionBar.tsx'
import { ChartArea } from './ChartArea.tsx'
import { Metrics } from './Metrics.tsx'
import { TabView } from './Views.tsx'

interface Parts {
  /** Key of the view to show. Defaults to the Overview. */
  readonly view?: string | undefined
  /** Keys of the charts to show. Defaults to the lab's first. */
  readonly charts?: readonly string[] | undefined
  readonly showMetrics?: boolean
}

interface CompactPlayerProps extends Parts {
  /** The run segment to play. Passing a new object restarts it. Defaults to the current run. */
  readonly clip?: RunClip
  readonly title: string
  /** Subtitle. */
  readonly note?: string | undefined
  readonly sentence?: string
  /** Places the controls and the caption above the run, where a tall run cannot push them out of the window. */
  readonly controlsFirst?: boolean
  /** Controls for the bar. Without any, the Play button moves to the header. */
  readonly children?: ReactNode
}

/** A compact player for pages other than labs. A page can have only one, because it uses the shared session. */
export default function CompactPlayer(props: CompactPlayerProps) {
  const { clip, title, note, sentence, controlsFirst = false, children, ...parts } = props
  const lab = useSession((state) => state.lab)
  const placeholder = useOpenClip(clip)
  const bar = (
    <div className="small-stage-bar">
      <PlayButton />
      <Clock />
      {clip?.until !== undefined && <Position from={getClipStart(clip)} to={clip.until} />}
      {children}
    </div>
  )
  return (
    <section className="small-stage" aria-label="Run">
      <header>
        <h2>{title}</h2>
        <span>{note}</span>
        {!children && bar}
        {sentence !== undefined && <p>{sentence}</p>}
      </header>
      {controlsFirst && children && bar}
      {placeholder ?? (lab && <Run key={lab.id} lab={lab} captionFirst={controlsFirst} {...parts} />)}
      <RunProgress />
      {!controlsFirst && children && bar}
    </section>
  )
}

/** Opens a clip. Returns a loading or error placeholder, or undefined once the run is ready. */
export function useOpenClip(clip: RunClip | undefined): ReactNode {
  const [outcome, setOutcome] = useState<{ readonly clip: RunClip; readonly failure?: unknown }>()
  const failure = outcome?.clip === clip ? outcome?.failure : undefined
  useEffect(() => {
    if (!clip || failure) return undefined
    const aborter = new AbortController()
    const settle = (failure: unknown) => aborter.signal.aborted || setOutcome({ clip, failure })
    suspendPlayback()
    openClip(clip, aborter.signal).then(settle, settle)
    return () => aborter.abort()
  }, [clip, failure])
  if (failure) return <LoadError what="This run" failure={failure} onRetry={() => setOutcome(undefined)} />
  return clip && outcome?.clip !== clip ? <p className="starting">Loading…</p> : undefined
}

interface RunProps extends Parts {
  readonly lab: AnyLab
  readonly captionFirst: boolean
}

function Run({ lab, view, charts, showMetrics, captionFirst }: RunProps) {
  const tab = findViewTab(lab, view)
  const firstChart = useSession((state) => listVisibleCharts(lab, state.frame?.params)[0]?.key ?? '')
  useViewData(lab, tab)
  return (
    <ReadOnlyContext value>
      {captionFirst && <CaptionBar tab={tab} />}
      <TabView lab={lab} tab={tab} natural compact />
      {!captionFirst && <CaptionBar tab={tab} />}
      {showMetrics && <Metrics lab={lab} />}
      {charts?.length !== 0 && <ChartArea lab={lab} rows={charts ?? [firstChart]} />}
    </ReadOnlyContext>
  )
}

/** Seeks within the clip, including parts that have not been played yet. */
function Position({ from, to }: { readonly from: Millis; readonly to: Millis }) {
  const time = useSession((state) => state.frame?.position.time ?? from)
  const playing = useSession((state) => state.playing)
  const input = useRef<HTMLInputElement>(null)
  const spoken = useSteadyValue(input, playing, time)
  return (
    <input
      ref={input}
      type="range"
      aria-label="Position"
      aria-valuenow={spoken}
      aria-valuetext={formatTimestamp(spoken)}
      min={from}
      max={to}
      step={(to - from) / 100}
      value={time}
      // Not onChange: the browser's `change` event follows React's reset to the old time, and would seek back to it.
      onInput={({ currentTarget }) => seek(currentTarget.valueAsNumber)}
    />
  )
}
