import './design.css'
import { DESIGN } from '../../../contract/design-slot.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { LiveDiagram } from '../../diagram/LiveDiagram.tsx'
import { useSession } from '../../state/session.ts'
import { DesignEditor } from './Editor.tsx'

interface DesignWorkspaceProps {
  readonly lab: AnyLab
  readonly text: string
  readonly onChange: (text: string) => void
  readonly onRun: (text: string) => void
}

/** A design's source beside the diagram of the running design. */
export function DesignWorkspace({ lab, ...editor }: DesignWorkspaceProps) {
  const running = useSession((state) => state.lab)
  return (
    <div className="design">
      <div className="design-halves">
        <div className="design-source">
          <DesignEditor
            {...editor}
            designSlot={lab.designSlot!.selectedBy(editor.text)}
            marked={undefined}
            onLine={() => undefined}
          />
        </div>
        <div className="design-drawing">{running?.main === DESIGN && <LiveDiagram lab={running} name={DESIGN} />}</div>
      </div>
    </div>
  )
}
