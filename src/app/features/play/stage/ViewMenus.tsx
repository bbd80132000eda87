import { ChevronDown, Settings2 } from 'lucide-react'
import {
  findIncidentDiagram,
  hasOwnTab,
  listViewTabs,
  repeatsOverview,
  type ViewTab,
} from '../../../../contract/display/layout.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { togglePanels } from '../../../state/page/panels.ts'
import { openTab } from '../../../state/run/examples.ts'
import { useSelectedTab } from '../../../state/run/use-view-tab.ts'
import { useSession } from '../../../state/session/session.ts'
import { setPreferences, usePreferences } from '../../../state/storage/preferences.ts'
import { setFullScreen } from '../../../ui/full-screen.ts'
import { useLayout } from '../../../ui/layout.ts'
import { lazyComponent } from '../../../ui/lazy.tsx'
import { Menu, type MenuItem } from '../../../ui/Menu.tsx'
import { describeActivation, openView } from './open-view.ts'

const DiagramKey = lazyComponent('The diagram key', () => import('../../../diagram/DiagramKey.tsx'))
const SymbolKey = lazyComponent('The symbols', () => import('../../site/glossary/SymbolKey.tsx'))

interface MoreViewsProps {
  readonly lab: AnyLab
  /** The views that have a tab beside the menu. A slide has no tabs, and its button is only an icon. */
  readonly tabs?: readonly ViewTab[]
  /** Menu items for the results and controls that do not fit on a phone. They are listed before the views. */
  readonly results?: readonly MenuItem[]
  readonly onOpen?: () => void
}

/** Lists the views that have no tab. One that only repeats the Overview's diagram is left to links. */
export function MoreViewsMenu({ lab, tabs, results = [], onOpen }: MoreViewsProps) {
  const selected = useSelectedTab(lab)
  const params = useSession((state) => state.frame?.params)
  const incident = useSession(({ frame }) => findIncidentDiagram(frame?.highlight))
  const isListed = (view: ViewTab): boolean =>
    !tabs?.some(({ key }) => key === view.key) && !(params && !incident && repeatsOverview(lab, view, params))
  const views = listViewTabs(lab)
    .filter(isListed)
    .map((view) => {
      const { key, label } = view
      // A phone lists the tabs here. A slide keeps its run.
      const isTab = tabs !== undefined && hasOwnTab(lab, view)
      const change = isTab ? '' : describeActivation(lab, key, params)
      return {
        key,
        label,
        ...(change !== '' && { note: `Sets ${change}` }),
        checked: key === selected.key,
        onSelect: () => {
          if (isTab) openTab(lab, key)
          else openView(lab, key)
          onOpen?.()
        },
      }
    })
  const items = [...results, ...views]
  const icon = <ChevronDown size={16} strokeWidth={1.75} aria-hidden />
  if (!tabs) return <Menu label="All views" className="icon-button" align="end" button={icon} items={items} />
  return <Menu label="More views" className="button plain more-views" button={<>More {icon}</>} items={items} />
}

export function ViewOptionsMenu() {
  const counts = usePreferences((state) => state.counts)
  const sideBySide = usePreferences((state) => state.sideBySide)
  const hasSideColumns = useLayout() === 'laptop'
  const items = [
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
    ...(hasSideColumns ? [{ key: 'columns', label: 'Toggle side columns', onSelect: togglePanels }] : []),
    { key: 'screen', label: 'Toggle full screen', onSelect: () => void setFullScreen(!document.fullscreenElement) },
  ]
  const icon = <Settings2 size={16} strokeWidth={1.75} aria-hidden />
  return (
    <Menu
      label="View options"
      className="icon-button"
      align="end"
      multiple
      button={icon}
      items={items}
      footer={
        <>
          <DiagramKey />
          <SymbolKey />
        </>
      }
    />
  )
}
