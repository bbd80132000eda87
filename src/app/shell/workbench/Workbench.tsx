import { useEffect } from 'react'
import { PlaybackBar } from '../../features/playback/PlaybackBar.tsx'
import { useIsStepScreen } from '../../state/lesson/lesson-layout.ts'
import { useSettingFocus } from '../../state/lesson/setting-focus.ts'
import { STACKED_LAYOUT_QUERY } from '../../state/page/panels.ts'
import { usePage } from '../../state/routing/navigation.ts'
import { startPresetPlayback } from '../../state/run/preset-playback.ts'
import { useSession } from '../../state/session/session.ts'
import { lazyComponent } from '../../ui/lazy.tsx'
import { useMediaQuery } from '../../ui/use-media.ts'
import { FullColumns } from './lazy-columns.tsx'
import { StepColumns } from './StepColumns.tsx'
import { StepTopBar } from './StepTopBar.tsx'
import { TopBar } from './TopBar.tsx'

const Slide = lazyComponent('The presentation', () => import('../../features/present/Slide.tsx'))

const stopPresenting = (): void => usePage.setState({ page: { kind: 'lab' } })

/** The lab page: top bar, three columns and playback. Small windows stack the columns and scroll. */
export default function Workbench({ presented }: { readonly presented: boolean }) {
  const lab = useSession((state) => state.lab)
  const stacked = useMediaQuery(STACKED_LAYOUT_QUERY)
  const isStepScreen = useIsStepScreen()
  useEffect(startPresetPlayback, [])
  useSettingFocus()
  if (!lab) return null
  if (presented) return <Slide onLeave={stopPresenting} />
  return (
    <div
      key={lab.id}
      className={stacked ? 'workbench stacked' : 'workbench'}
      data-step-screen={isStepScreen || undefined}
    >
      {isStepScreen ? <StepTopBar lab={lab} compact={stacked} /> : <TopBar lab={lab} compact={stacked} />}
      <main aria-label={lab.title}>
        <h1 className="unseen">{lab.title}</h1>
        {isStepScreen ? <StepColumns lab={lab} stacked={stacked} /> : <FullColumns lab={lab} stacked={stacked} />}
      </main>
      <div className="workbench-footer">
        <PlaybackBar lab={lab} compact={stacked} simple={isStepScreen} />
      </div>
    </div>
  )
}
