import type { AnyLab } from '../../../../contract/lab.ts'
import { getParam } from '../../../../contract/param.ts'
import { setParam } from '../../../state/run/run.ts'
import { useSession } from '../../../state/session/session.ts'
import { ChoiceControl } from '../../../ui/controls/ChoiceControl.tsx'

/** Selects the node or client that a diagram follows, if the diagram declares a selector. */
export default function DiagramChooser({ lab, diagram }: { readonly lab: AnyLab; readonly diagram: string }) {
  const name = lab.diagrams.find(({ key }) => key === diagram)?.chooser
  const value = useSession(({ frame }) => name && frame?.params[name])
  if (!name || typeof value !== 'string') return null
  return (
    <ChoiceControl
      param={getParam(lab, name)}
      value={value}
      original={value}
      onChange={(next) => setParam(name, next)}
    />
  )
}
