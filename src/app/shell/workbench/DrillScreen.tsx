import './step-columns.css'
import './task-columns.css'
import '../../features/course/task/task.css'
import '../../features/drill/drill.css'
import { useEffect, useState } from 'react'
import type { AnyLab } from '../../../contract/lab.ts'
import { DrillCharts, DrillStage } from '../../features/drill/DrillEvidence.tsx'
import { DrillShare } from '../../features/drill/DrillShare.tsx'
import { useDrillSide } from '../../features/drill/DrillSide.tsx'
import { DrillTopBar } from '../../features/drill/DrillTopBar.tsx'
import type { OpenedDrill } from '../../features/drill/open-drill.ts'
import { type Drill, useDrill } from '../../features/drill/use-drill.ts'
import { PlaybackBar } from '../../features/playback/PlaybackBar.tsx'
import { STACKED_LAYOUT_QUERY } from '../../state/panels.ts'
import { togglePlayback } from '../../state/playback.ts'
import { useSession } from '../../state/session.ts'
import { setPageShortcuts } from '../../state/shortcuts.ts'
import { useMediaQuery } from '../../ui/use-media.ts'

/** A drill in the course's layout: the question on the left, the system in the centre and its charts on the right. */
export function DrillScreen({ builder, opened }: { readonly builder: AnyLab; readonly opened: OpenedDrill }) {
  const drill = useDrill(builder, opened)
  const stacked = useMediaQuery(STACKED_LAYOUT_QUERY)
  const [sharing, setSharing] = useState(false)
  const lab = useSession((state) => (state.drill ? state.lab : undefined))
  useEffect(() => setPageShortcuts({ ' ': togglePlayback }), [])
  return (
    <div className={stacked ? 'workbench stacked drill' : 'workbench drill'} data-step-screen>
      <DrillTopBar level={drill.exercise.level} compact={stacked} onShare={() => setSharing(true)} />
      <main aria-label="On-call drill">
        <h1 className="unseen">On-call drill</h1>
        {lab && <Columns drill={drill} lab={lab} stacked={stacked} />}
      </main>
      <div className="workbench-footer">{lab && <PlaybackBar lab={lab} compact={stacked} simple />}</div>
      {sharing && <DrillShare drill={drill} onClose={() => setSharing(false)} />}
    </div>
  )
}

interface ColumnsProps {
  readonly drill: Drill
  readonly lab: AnyLab
  readonly stacked: boolean
}

function Columns({ drill, lab, stacked }: ColumnsProps) {
  const { brief, work, actions } = useDrillSide(drill, lab)
  const stage = <DrillStage exercise={drill.exercise} showsChain={drill.step === 'debrief'} natural={stacked} />
  if (stacked)
    return (
      <div className="task-stack step-stack">
        {brief}
        {stage}
        {work}
        <DrillCharts lab={lab} />
        {actions}
      </div>
    )
  return (
    <div className="step-columns">
      <section className="task-side" aria-label="Task">
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard */}
        <div className="task-text" tabIndex={0}>
          {brief}
          {work}
        </div>
        {actions}
      </section>
      {stage}
      <DrillCharts lab={lab} />
    </div>
  )
}
