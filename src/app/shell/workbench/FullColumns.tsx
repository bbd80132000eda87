import type { AnyLab } from '../../../contract/lab.ts'
import { Stage } from '../../features/stage/Stage.tsx'
import { Columns } from './Columns.tsx'
import { LearningColumn } from './LearningColumn.tsx'
import { ResultsColumn } from './ResultsColumn.tsx'

/** The three columns of the full workbench, side by side or stacked. */
export default function FullColumns({ lab, stacked }: { readonly lab: AnyLab; readonly stacked: boolean }) {
  const left = <LearningColumn lab={lab} />
  const centre = <Stage lab={lab} stacked={stacked} />
  const right = <ResultsColumn lab={lab} />
  if (!stacked) return <Columns left={left} centre={centre} right={right} />
  return (
    <div className="column-stack">
      {centre}
      {left}
      {right}
    </div>
  )
}
