import { useEffect } from 'react'
import type { AnyLab } from '../../../contract/lab.ts'
import { isSystem } from '../../../contract/system/lab.ts'
import { Stage } from '../../features/play/stage/Stage.tsx'
import { useIsComparing } from '../../state/run/compare.ts'
import { afterFirstPicture } from '../../ui/first-picture.ts'
import type { Layout } from '../../ui/layout.ts'
import { lazyComponent } from '../../ui/lazy.tsx'
import { ScrollingNoticeDock } from '../Notices.tsx'
import { ResultsColumn, SettingsColumn } from './lazy-columns.tsx'
import { SideColumn } from './SideColumn.tsx'

const OffNotice = lazyComponent('The notice', () =>
  afterFirstPicture(() => import('../../features/play/parameters/OffNotice.tsx')),
)
const JourneyBar = lazyComponent('The steps', () =>
  afterFirstPicture(() => import('../../features/builder/system/journey/JourneyBar.tsx')),
)

/** The controls, the stage and the results, which `play-layout.css` arranges. A system has its steps above them. */
export function PlayColumns({ lab, layout }: { readonly lab: AnyLab; readonly layout: Layout }) {
  useEffect(() => void scrollTo(0, 0), [])
  const comparing = useIsComparing()
  const isLaptop = layout === 'laptop'
  // A system's graph and two compared runs are taller than a phone, so their results follow the settings.
  const hasFigures = layout === 'phone' && !isSystem(lab) && !comparing
  const controls = <SettingsColumn lab={lab} />
  const results = <ResultsColumn lab={lab} hasTabs={!hasFigures} hasNotices={layout !== 'phone'} />
  return (
    <>
      {isSystem(lab) && (
        <div className="journey-row">
          <JourneyBar lab={lab} />
        </div>
      )}
      {isLaptop && <SideColumn id="left">{controls}</SideColumn>}
      <Stage lab={lab} layout={layout} results={hasFigures ? results : undefined}>
        {layout === 'phone' && <ScrollingNoticeDock />}
        {lab.play?.off && <OffNotice lab={lab} />}
      </Stage>
      {!isLaptop && controls}
      {isLaptop ? <SideColumn id="right">{results}</SideColumn> : !hasFigures && results}
    </>
  )
}
