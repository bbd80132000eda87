import { useEffect } from 'react'
import { listViewTabs, type ViewTab } from '../../../../contract/display/layout.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { type PhoneFigure, showFigure, showResultsTab, usePanels } from '../../../state/page/panels.ts'
import { selectView } from '../../../state/storage/preferences.ts'
import { Tabs } from '../../../ui/Tabs.tsx'
import { useResultsTabs } from './use-results-tabs.ts'
import { MoreViewsMenu } from './ViewMenus.tsx'

const OVERVIEW_PARTS = [
  { key: 'diagram', label: 'Diagram' },
  { key: 'picture', label: 'Picture' },
] as const

/** The tab of a view from the menu. The view's own key could equal that of another tab. */
const OTHER = 'other'

interface FigureTabsProps {
  readonly lab: AnyLab
  readonly tab: ViewTab
  readonly figure: PhoneFigure
}

/** A phone's single row of tabs: the two parts of the Overview, the results, and any other view that is open. */
export function FigureTabs({ lab, tab, figure }: FigureTabsProps) {
  const results = useResultsTabs()
  const overview = listViewTabs(lab).find(({ kind }) => kind === 'overview') ?? tab
  const other = tab.key === overview.key ? undefined : tab.key
  // The next lab opens with its diagram again.
  useEffect(() => () => usePanels.setState({ figure: undefined }), [])
  useEffect(() => {
    if (other !== undefined) usePanels.setState({ figure: undefined })
  }, [other])
  const tabs = [
    ...OVERVIEW_PARTS,
    ...(other === undefined ? [] : [{ key: OTHER, label: tab.label } as const]),
    ...results.tabs.map((each) => ({ ...each, panel: 'results' })),
  ]
  const select = (key: (typeof tabs)[number]['key']): void => {
    if (key === OTHER) showFigure('diagram')
    else if (key === 'diagram' || key === 'picture') {
      selectView(lab.id, overview.key)
      showFigure(key)
    } else showResultsTab(key)
  }
  const selected = figure === 'results' ? results.tab : other === undefined ? figure : OTHER
  return (
    <>
      <Tabs label="Views" panel="view" tabs={tabs} selected={selected} onSelect={select} />
      <MoreViewsMenu lab={lab} tabs={[overview]} onOpen={() => showFigure('diagram')} />
    </>
  )
}
