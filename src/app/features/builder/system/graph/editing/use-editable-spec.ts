import { useContext, useMemo } from 'react'
import { specOfLab } from '../../../../../../contract/derive.ts'
import { isSystem } from '../../../../../../contract/system/lab.ts'
import { parseSystem } from '../../../../../../system/format/parse.ts'
import type { SystemSpec } from '../../../../../../system/format/types.ts'
import { ReadOnlyContext } from '../../../../../diagram/LiveDiagram.tsx'
import { DisplayedRunContext } from '../../../../../state/session/displayed-run.ts'
import { isEmbedded } from '../../../../../state/session/embedded.ts'
import { useSession } from '../../../../../state/session/session.ts'
import { GraphOptionsContext } from '../graph-options.ts'

/** Returns the running system, unless it is shown where it cannot be edited: in an embed, a slide or a second run. */
export function useEditableSpec(): SystemSpec | undefined {
  const lab = useSession((state) => state.lab)
  const isReadOnly = useContext(ReadOnlyContext)
  const isMainRun = useContext(DisplayedRunContext) === useSession
  const { isLocked } = useContext(GraphOptionsContext)
  const isEditable = isMainRun && !isReadOnly && !isLocked && !isEmbedded
  return useMemo(() => (isEditable && isSystem(lab) ? parseSystem(specOfLab(lab)).spec : undefined), [isEditable, lab])
}
