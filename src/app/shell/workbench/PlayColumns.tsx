import { useEffect } from 'react'
import type { AnyLab } from '../../../contract/lab.ts'
import { isSystem } from '../../../contract/system/lab.ts'
import { Stage } from '../../features/play/stage/Stage.tsx'
import { afterFirstPicture } from '../../ui/first-picture.ts'
import { lazyComponent } from '../../ui/lazy.tsx'
import { ScrollingNoticeDock } from '../Notices.tsx'
import { Columns } from './Columns.tsx'
import { ResultsColumn, SettingsColumn } from './lazy-columns.tsx'

const OffNotice = lazyComponent('The notice', () =>
  afterFirstPicture(() => import('../../features/play/parameters/OffNotice.tsx')),
)
const JourneyBar = lazyComponent('The steps', () =>
  afterFirstPicture(() => import('../../features/builder/system/journey/JourneyBar.tsx')),
)

/** The three columns of Play, side by side or stacked. A system has its steps above them. */
export function PlayColumns({ lab, stacked }: { readonly lab: AnyLab; readonly stacked: boolean }) {
  useEffect(() => void scrollTo(0, 0), [])
  const left = <SettingsColumn lab={lab} />
  const centre = (
    <Stage lab={lab} stacked={stacked}>
      {stacked && <ScrollingNoticeDock />}
      {lab.play?.off && <OffNotice lab={lab} />}
    </Stage>
  )
  const right = <ResultsColumn lab={lab} stacked={stacked} />
  const columns = stacked ? (
    <div className="column-stack">
      <div>
        {centre}
        {left}
      </div>
      {right}
    </div>
  ) : (
    <Columns left={left} centre={centre} right={right} />
  )
  if (!isSystem(lab)) return columns
  return (
    <div className="builder-columns">
      <div className="journey-row">
        <JourneyBar lab={lab} />
      </div>
      {columns}
    </div>
  )
}
