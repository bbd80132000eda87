import { useEffect } from 'react'
import { DESIGN } from '../../../contract/design/design-slot.ts'
import { findViewTab, type ViewTab } from '../../../contract/display/layout.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { useSession } from '../session/session.ts'
import { usePreferences } from '../storage/preferences.ts'
import { refreshFrameDetail } from './simulation-connection.ts'

export function useSelectedTab(lab: AnyLab): ViewTab {
  const key = usePreferences((state) => state.diagram[lab.id])
  return findViewTab(lab, key)
}

/** Asks the worker to include the data of the tab's custom view in every frame. */
export function useViewData(lab: AnyLab, tab: ViewTab): void {
  const own =
    tab.kind === 'design' || tab.kind === 'code' ? tab.key : lab.views?.find((view) => view.key === tab.key)?.key
  // While a design runs, the Code tab highlights no solution, and reports on the design instead.
  useLabViewData(tab.kind === 'code' && lab.main === DESIGN ? DESIGN : own)
}

/** Asks the worker to include the data of the custom view with this key in every frame. */
export function useLabViewData(key: string | undefined): void {
  useEffect(() => {
    useSession.setState({ labView: key })
    if (key !== undefined) refreshFrameDetail()
  }, [key])
}
