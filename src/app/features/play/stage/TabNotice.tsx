import { useContext } from 'react'
import { findTabOffer, isTabInactive } from '../../../../contract/display/layout.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { DisplayedRunContext, useDisplayedRun } from '../../../state/session/displayed-run.ts'
import { useSession } from '../../../state/session/session.ts'
import { getViewEdits, useViewEdits } from '../../../state/session/view-edits.ts'
import { acceptOffer, activateView, describeActivation } from './open-view.ts'

interface TabNoticeProps {
  readonly lab: AnyLab
  readonly view: string
  /** False where the user cannot inject faults. */
  readonly makesOffers: boolean
}

/** Says why a view does not move, with a button for the setting or the fault that it needs. */
export function TabNotice({ lab, view, makesOffers }: TabNoticeProps) {
  const isMainRun = useContext(DisplayedRunContext) === useSession
  const isInactive = useDisplayedRun(({ frame }) => isTabInactive(lab, view, frame?.params))
  const change = useDisplayedRun(({ frame }) => describeActivation(lab, view, frame?.params))
  const offer = useDisplayedRun(({ frame }) => frame && findTabOffer(lab, view, frame))
  // An edited view no longer follows the run.
  const isEdited = useViewEdits((all) => getViewEdits(lab.id, view, all) !== undefined)
  if (isInactive)
    return (
      <Notice
        text="This view does not run with these settings."
        label={`Set ${change}`}
        run={() => activateView(lab, view)}
      />
    )
  if (!offer || !makesOffers || !isMainRun || isEdited) return null
  return (
    <Notice
      text={offer.text}
      label={'act' in offer ? lab.acts[offer.act]!.label : offer.label}
      run={() => acceptOffer(offer)}
    />
  )
}

function Notice({ text, label, run }: { readonly text: string; readonly label: string; readonly run: () => void }) {
  return (
    <p className="inactive-notice">
      <span className="inactive-reason">{text}</span>
      <button type="button" className="button small primary" data-picture="out" onClick={run}>
        {label}
      </button>
    </p>
  )
}
