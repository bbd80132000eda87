import { useEffect } from 'react'
import { findOverviewTab, type ViewTab } from '../../../../contract/display/layout.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { labsWithBreakingPoints } from '../../../../labs/catalog.ts'
import { openDialog } from '../../../state/page/dialogs.ts'
import { type PhoneVisual, showResultsTab, showScenarios, showVisual, usePanels } from '../../../state/page/panels.ts'
import { compare } from '../../../state/run/compare.ts'
import { openTab } from '../../../state/run/examples.ts'
import { useIsInWalkthrough, useSession } from '../../../state/session/session.ts'
import { workbenchOf } from '../../../state/session/workbench.ts'
import type { MenuItem } from '../../../ui/Menu.tsx'
import { Tabs } from '../../../ui/Tabs.tsx'
import { useResultsTabs } from './use-results-tabs.ts'
import { MoreViewsMenu } from './ViewMenus.tsx'
import { listVisualParts } from './visual-parts.ts'

/** Marks the tab of a view other than the Overview, whose key could equal that of another tab. */
const OTHER = 'other-'

interface VisualTabsProps {
  readonly lab: AnyLab
  readonly tab: ViewTab
  /** The views that have a tab. */
  readonly views: readonly ViewTab[]
  readonly visual: PhoneVisual
}

/** A phone's single row of tabs: the parts of the Overview, other views, and the results. */
export function VisualTabs({ lab, tab, views, visual }: VisualTabsProps) {
  const results = useResultsTabs()
  const without = useSession(
    ({ frame, comparison }) =>
      frame && !frame.outcome?.isOff && comparison.kind !== 'without' && lab.play?.without.label(frame.params),
  )
  const isInWalkthrough = useIsInWalkthrough()
  const overview = findOverviewTab(lab)
  const other = tab.key === overview.key ? undefined : tab.key
  // The next lab opens with its own visual.
  useEffect(() => () => usePanels.setState({ visual: undefined }), [])
  useEffect(() => {
    // When the user opens another view, bring it to the front, even if the breaking points were being shown.
    if (other !== undefined && usePanels.getState().visual !== 'diagram') usePanels.setState({ visual: undefined })
  }, [other])
  const parts = listVisualParts(lab, overview)
  const selected = visual === 'results' ? results.tab : other === undefined ? visual : OTHER + other
  // The row has no room for Breaking points, so it is in the menu and has a tab only while it is open.
  const inRow = results.tabs.filter(({ key }) => key === selected || key !== 'breaking-points')
  const tabs = [
    ...parts,
    ...views.filter(({ key }) => key !== overview.key).map(({ key, label }) => ({ key: OTHER + key, label })),
    ...inRow.map((each) => ({ ...each, panel: 'results' })),
  ]
  const select = (key: string): void => {
    const result = results.tabs.find((each) => each.key === key)
    if (result) {
      showResultsTab(result.key)
      return
    }
    const part = parts.find((each) => each.key === key)
    openTab(lab, part ? overview.key : key.slice(OTHER.length))
    showVisual(part?.key ?? 'diagram')
  }
  // A lab without breaking points gets a Sweep item instead, because its tab would contain only the sweep button.
  const limits: MenuItem = labsWithBreakingPoints.includes(lab.id)
    ? {
        key: 'breaking-points',
        label: 'Breaking points',
        note: 'The limits of your settings',
        checked: selected === 'breaking-points',
        onSelect: () => select('breaking-points'),
      }
    : {
        key: 'sweep',
        label: 'Sweep a setting',
        note: 'Find the limit of a setting',
        onSelect: () => openDialog({ shown: 'sweep' }),
      }
  // Add menu shortcuts for two controls that are below the settings, and so out of sight on a phone.
  const shortcuts: MenuItem[] = []
  if (without)
    shortcuts.push({
      key: 'without',
      label: without,
      onSelect() {
        select('picture')
        compare({ kind: 'without' })
      },
    })
  shortcuts.push({ key: 'scenarios', label: 'Scenarios', onSelect: showScenarios })
  return (
    <>
      <Tabs label="Views" panel="view" tabs={tabs} selected={selected} onSelect={select} />
      {!workbenchOf(lab).listsAllViews && (
        <MoreViewsMenu
          lab={lab}
          tabs={[overview]}
          results={isInWalkthrough ? [limits] : [...shortcuts, limits]}
          onOpen={() => showVisual('diagram')}
        />
      )}
    </>
  )
}
