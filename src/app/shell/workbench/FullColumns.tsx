import type { AnyLab } from '../../../contract/lab.ts'
import { Stage } from '../../features/stage/Stage.tsx'
import { afterFirstPicture } from '../../ui/first-picture.ts'
import { lazyComponent } from '../../ui/lazy.tsx'
import { Columns } from './Columns.tsx'
import { LearningColumn } from './LearningColumn.tsx'
import { ResultsColumn } from './ResultsColumn.tsx'

const JourneyBar = lazyComponent('The steps', () =>
  afterFirstPicture(() => import('../../features/system/journey/JourneyBar.tsx')),
)

/** The three columns of the full workbench, side by side or stacked. A system has its steps above them. */
export default function FullColumns({ lab, stacked }: { readonly lab: AnyLab; readonly stacked: boolean }) {
  const left = <LearningColumn lab={lab} />
  const centre = <Stage lab={lab} stacked={stacked} />
  const right = <ResultsColumn lab={lab} />
  const columns = stacked ? (
    <div className="column-stack">
      {centre}
      {left}
      {right}
    </div>
  ) : (
    <Columns left={left} centre={centre} right={right} />
  )
  if (!lab.derive) return columns
  return (
    <div className="builder-columns">
      <div className="journey-row">
        <JourneyBar lab={lab} />
      </div>
      {columns}
    </div>
  )
}
