import { selectResultsTab, usePanels } from '../../../state/page/panels.ts'
import { useSession } from '../../../state/session/session.ts'
import { usePreferences } from '../../../state/storage/preferences.ts'

/** The tabs of the results, and the selected one. Run details has a tab while it is open or an invariant is violated. */
export function useResultsTabs() {
  const preferred = usePreferences(selectResultsTab)
  const tab = usePanels(({ isWhyOpen }) => (isWhyOpen ? 'why' : preferred))
  const violated = useSession(
    ({ detail }) => detail?.invariantStatuses.filter(({ state }) => state === 'broken').length,
  )
  const tabs = [
    { key: 'charts', label: 'Charts' },
    { key: 'why', label: 'Why' },
    { key: 'log', label: 'Log' },
    { key: 'details', label: 'Run details', note: violated ? `${violated} violated` : undefined },
  ] as const
  return { tab, tabs: tabs.filter(({ key }) => key !== 'details' || tab === key || violated) }
}
