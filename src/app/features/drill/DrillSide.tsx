import '../system/system.css'
import { type ReactNode, useEffect, useMemo } from 'react'
import { specOfLab } from '../../../contract/derive.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { titleOfScope } from '../../../system/drills/places.ts'
import { parseSystem } from '../../../system/format/parse.ts'
import { useSelectedScope } from '../../state/scope.ts'
import { useSystemText } from '../system/system-text.ts'
import { DrillBrief, DrillCheck, DrillHints } from './DrillBrief.tsx'
import { DrillChanges } from './DrillChanges.tsx'
import { DrillDebrief } from './DrillDebrief.tsx'
import { DrillPart } from './DrillPart.tsx'
import type { Drill } from './use-drill.ts'

/** The parts of the left column, which a phone shows in different places. */
interface DrillSide {
  readonly brief: ReactNode
  readonly work: ReactNode
  readonly actions: ReactNode
}

const nextDrill = (
  <div className="task-check">
    <a className="button primary sequence-next" href="#/drill?new">
      Next drill
    </a>
  </div>
)

/** `lab` is the running system. */
export function useDrillSide(drill: Drill, lab: AnyLab): DrillSide {
  const { editFix, step } = drill
  const scope = useSelectedScope()
  const spec = useMemo(() => parseSystem(specOfLab(lab)).spec!, [lab])
  const text = useSystemText(lab)
  useEffect(() => {
    if (step === 'fix') editFix(text)
  })
  const brief = (
    <>
      <DrillBrief drill={drill} />
      <DrillHints drill={drill} />
    </>
  )
  if (step === 'debrief') return { brief, work: <DrillDebrief drill={drill} />, actions: nextDrill }
  const isFixing = step === 'fix'
  const label = scope === undefined ? 'Select a part first' : `Answer: ${titleOfScope(spec, scope)}`
  return {
    brief,
    work: (
      <>
        {isFixing && <DrillChanges drill={drill} text={text} />}
        <DrillPart lab={lab} spec={spec} isEditable={isFixing} />
      </>
    ),
    actions: <DrillCheck drill={drill} subject={isFixing ? text : scope} label={isFixing ? 'Check fix' : label} />,
  }
}
