import { type showResultsTab, usePanels } from '../../../state/page/panels.ts'
import { useSession } from '../../../state/session/session.ts'
import { usePreferences } from '../../../state/storage/preferences.ts'

/**
 * Returns the tabs of the results column, the selected tab, and the `panel` to show. The event log is a panel within
 * the Why tab. The Run details tab exists only while it is open or an invariant is violated.
 */
export function useResultsTabs() {
  const preferred = usePreferences(({ resultsTab = 'charts' }) => resultsTab)
  const panel = usePanels(({ isWhyOpen, showsBreakingPoints }): Parameters<typeof showResultsTab>[0] =>
    isWhyOpen ? 'why' : showsBreakingPoints ? 'breaking-points' : preferred,
  )
  const tab = panel === 'log' ? 'why' : panel
  const violated = useSession(
    ({ detail }) => detail?.invariantStatuses.filter(({ state }) => state === 'broken').length,
  )
  const tabs = [
    { key: 'charts', label: 'Charts' },
    { key: 'why', label: 'Why' },
    { key: 'breaking-points', label: 'Breaking points' },
    { key: 'details', label: 'Run details', note: violated ? `${violated} violated` : undefined },
  ] as const
  const isOffered = {
    charts: true,
    why: true,
    'breaking-points': true,
    details: tab === 'details' || Boolean(violated),
  }
  return { tab, panel, tabs: tabs.filter(({ key }) => isOffered[key]) }
}
