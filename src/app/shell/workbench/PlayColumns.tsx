import { useEffect } from 'react'
import type { AnyLab } from '../../../contract/lab.ts'
import { isSystem } from '../../../contract/system/lab.ts'
import { Stage } from '../../features/play/stage/Stage.tsx'
import { selectVisual, usePanels } from '../../state/page/panels.ts'
import { useSession } from '../../state/session/session.ts'
import { afterFirstPicture } from '../../ui/first-picture.ts'
import type { Layout } from '../../ui/layout.ts'
import { lazyComponent } from '../../ui/lazy.tsx'
import { ScrollingNoticeDock } from '../Notices.tsx'
import { ResultsColumn, SettingsColumn } from './lazy-columns.tsx'
import { UndoButton } from './PlayBar.tsx'
import { SideColumn } from './SideColumn.tsx'

const OffNotice = lazyComponent('The notice', () =>
  afterFirstPicture(() => import('../../features/play/parameters/OffNotice.tsx')),
)
const BuilderBar = lazyComponent('The steps', () => afterFirstPicture(() => import('./BuilderBar.tsx')))

/** The controls, the stage and the results, which `play-layout.css` arranges. A system also has its steps. */
export function PlayColumns({ lab, layout }: { readonly lab: AnyLab; readonly layout: Layout }) {
  useEffect(() => void scrollTo(0, 0), [])
  const isLaptop = layout === 'laptop'
  const isPhone = layout === 'phone'
  // A user's design is often tall, and then has to stand beside the picture.
  const hasDesign = useSession(({ design }) => design !== '')
  const isStageCramped = usePanels((panels) => panels.isStageCramped === true)
  const controls = <SettingsColumn lab={lab} />
  const offNotice = lab.play?.off && <OffNotice lab={lab} />
  // A phone has the notice above its results, except that the breaking points come first.
  const isNoticeLast = usePanels(
    (panels) => isPhone && Boolean(panels.showsBreakingPoints) && selectVisual(panels) === 'results',
  )
  const results = <ResultsColumn lab={lab} isInStage={isPhone} notice={isNoticeLast && offNotice} />
  const steps = isSystem(lab) && (
    <div key="steps" className="journey-row">
      <BuilderBar lab={lab} layout={layout} />
    </div>
  )
  return (
    <>
      {!isPhone && steps}
      {isLaptop && <SideColumn id="left">{controls}</SideColumn>}
      <Stage lab={lab} layout={layout} results={isPhone ? results : undefined} undo={isPhone && <UndoButton />}>
        {isPhone && <ScrollingNoticeDock />}
        {!isNoticeLast && offNotice}
      </Stage>
      {isPhone && steps}
      {!isLaptop && controls}
      {isLaptop ? (
        <SideColumn id="right" givesWay={hasDesign || isStageCramped}>
          {results}
        </SideColumn>
      ) : (
        !isPhone && results
      )}
    </>
  )
}
