import { Pointer } from 'lucide-react'
import { findViewTab } from '../../../contract/display/layout.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { PictureControls } from '../../../view/touch/controls.ts'
import { LiveDiagram, ReadOnlyContext } from '../../diagram/LiveDiagram.tsx'
import { PlayButton } from '../../features/play/playback/Transport.tsx'
import { CaptionBar } from '../../features/play/stage/CaptionBar.tsx'
import { LabView } from '../../features/play/stage/LabView.tsx'
import { play } from '../../state/run/playback.ts'
import { triggerAction } from '../../state/run/run.ts'
import { useViewData } from '../../state/run/use-view-tab.ts'
import { type Session, useSession } from '../../state/session/session.ts'
import { useIsNarrow } from '../../ui/layout.ts'

/** The backend is the picture's only control. Pressing it also resumes a paused run, so that its effect shows. */
const backendOnly: PictureControls = {
  number: () => undefined,
  action(request) {
    const act = request.object === 'backend' && 'act' in request ? request.act : undefined
    return act === undefined
      ? undefined
      : { label: request.label, run: () => void triggerAction(act).then(() => play()) }
  },
}

function selectInvitation({ frame }: Session): string {
  if (!frame?.scenario.acts.some(({ at }) => at <= frame.position.time)) return 'Press the backend to take it down.'
  const isClosed = frame.highlight['machine']?.current.some((state) => state.startsWith('closed'))
  if (frame.params['backend'] === 'down')
    return isClosed ? 'Watch the circuit breaker count the failures.' : 'Press the backend again to restore it.'
  return isClosed
    ? 'Calls succeed again. Open the playground to try more.'
    : 'Watch the breaker test the backend, and close.'
}

/** The home page's run: the circuit breaker's picture above its live diagram. */
export default function Showcase({ lab }: { readonly lab: AnyLab }) {
  const invitation = useSession(selectInvitation)
  const tab = findViewTab(lab, undefined)
  const isNarrow = useIsNarrow()
  useViewData(lab, tab)
  return (
    <ReadOnlyContext value>
      <header>
        <Pointer size={18} strokeWidth={1.75} aria-hidden />
        <p aria-live="polite">{invitation}</p>
        <PlayButton />
      </header>
      <div className="showcase-picture">
        <div className="view-pane scaled">
          <LabView lab={lab} view={tab.key} maps={false} compact controls={backendOnly} />
        </div>
      </div>
      <div className="showcase-diagram">
        <LiveDiagram lab={lab} name="machine" compact natural={isNarrow} />
      </div>
      <CaptionBar tab={tab} />
    </ReadOnlyContext>
  )
}
