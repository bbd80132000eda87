import { ChevronDown, Settings2 } from 'lucide-react'
import { isTabInactive, listViewTabs } from '../../../../contract/display/layout.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { togglePanels } from '../../../state/page/panels.ts'
import { useSelectedTab } from '../../../state/run/use-view-tab.ts'
import { useSession } from '../../../state/session/session.ts'
import { selectView, setPreferences, usePreferences } from '../../../state/storage/preferences.ts'
import { setFullScreen } from '../../../ui/full-screen.ts'
import { Menu, type MenuItem } from '../../../ui/Menu.tsx'

/** Lists every view, including those that have no tab because they are inactive. */
export function AllViewsMenu({ lab, labelled = false }: { readonly lab: AnyLab; readonly labelled?: boolean }) {
  const selected = useSelectedTab(lab)
  const params = useSession((state) => state.frame?.params)
  const items = listViewTabs(lab).map(({ key, label }) => ({
    key,
    label,
    ...(isTabInactive(lab, key, params) && { note: 'Inactive in this scenario' }),
    checked: key === selected.key,
    onSelect: () => selectView(lab.id, key),
  }))
  const icon = <ChevronDown size={16} strokeWidth={1.75} aria-hidden />
  if (labelled)
    return <Menu label="More views" className="button plain" button={<>More views {icon}</>} items={items} />
  return <Menu label="All views" className="icon-button" align="end" button={icon} items={items} />
}

/** `figures` are a phone's choices of what stays above the sliders. */
export function ViewOptionsMenu({ figures = [] }: { readonly figures?: readonly MenuItem[] }) {
  const counts = usePreferences((state) => state.counts)
  const sideBySide = usePreferences((state) => state.sideBySide)
  const items = [
    ...figures,
    {
      key: 'counts',
      label: 'Show transition counts',
      checked: counts,
      onSelect: () => setPreferences({ counts: !counts }),
    },
    {
      key: 'all',
      label: 'Show all diagrams',
      checked: sideBySide,
      onSelect: () => setPreferences({ sideBySide: !sideBySide }),
    },
    { key: 'columns', label: 'Toggle side columns', onSelect: togglePanels },
    { key: 'screen', label: 'Toggle full screen', onSelect: () => void setFullScreen(!document.fullscreenElement) },
  ]
  const icon = <Settings2 size={16} strokeWidth={1.75} aria-hidden />
  return <Menu label="View options" className="icon-button" align="end" multiple button={icon} items={items} />
}
