import { isTabInactive, listViewTabs, type ViewTab } from '../../../contract/display/layout.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { selectLearningTab } from '../../state/page/panels.ts'
import { useComparison } from '../../state/run/compare.ts'
import { useSelectedTab, useViewData } from '../../state/run/use-view-tab.ts'
import { useLesson } from '../../state/session/lesson.ts'
import { useSession } from '../../state/session/session.ts'
import { selectView, usePreferences } from '../../state/storage/preferences.ts'
import { Tabs } from '../../ui/Tabs.tsx'
import { ComparedRuns } from '../compare/Comparison.tsx'
import { SharedCaption } from '../summary/Headline.tsx'
import { CaptionBar } from './CaptionBar.tsx'
import { AllViewsMenu, ViewOptionsMenu } from './ViewMenus.tsx'
import { TabView } from './Views.tsx'

/** The centre column: view tabs, the selected view and the caption. */
export function Stage({ lab, stacked }: { readonly lab: AnyLab; readonly stacked: boolean }) {
  const tab = useSelectedTab(lab)
  const params = useSession((state) => state.frame?.params)
  const comparing = useComparison((state) => state.on)
  const showAll = usePreferences((state) => state.sideBySide) && tab.kind !== 'design'
  const lessonVisible = usePreferences((state) => state.controlsOpen && selectLearningTab(state) === 'learn')
  const inLesson = useLesson((state) => state.active !== undefined)
  const tabs = listViewTabs(lab).filter(({ key }) => key === tab.key || !isTabInactive(lab, key, params))
  const caption = <CaptionBar tab={tab} withSummary={!lessonVisible || (stacked && !inLesson)} />
  // In the single-column layout, put the caption right under the diagram so that it stays on screen.
  const inlineCaption = stacked && !showAll && tab.kind === 'overview'
  useViewData(lab, tab)
  return (
    <section id="main" className="stage" tabIndex={-1} aria-label="Simulation">
      <header className="column-head">
        <Tabs label="Views" panel="view" tabs={tabs} selected={tab.key} onSelect={(key) => selectView(lab.id, key)} />
        {!lab.derive && <AllViewsMenu lab={lab} />}
        <ViewOptionsMenu />
      </header>
      <SharedCaption />
      <div id="view" className="stage-body" role="tabpanel" aria-label={tab.label}>
        {comparing && (
          <ComparedRuns lab={lab}>
            {(runLab) => (
              <>
                <TabView lab={runLab} tab={tab} natural={stacked || tab.kind === 'diagram'} compact />
                <CaptionBar tab={tab} />
              </>
            )}
          </ComparedRuns>
        )}
        {!comparing && showAll && (
          <ViewGrid lab={lab} tabs={[tab, ...tabs.filter(({ key, kind }) => kind === 'diagram' && key !== tab.key)]} />
        )}
        {!comparing && !showAll && <TabView lab={lab} tab={tab} natural={stacked} caption={inlineCaption && caption} />}
      </div>
      {!comparing && !inlineCaption && caption}
    </section>
  )
}

function ViewGrid({ lab, tabs }: { readonly lab: AnyLab; readonly tabs: readonly ViewTab[] }) {
  return (
    <div className="view-grid">
      {tabs.map((tab) => (
        <section key={tab.key} aria-label={tab.label}>
          <h2>{tab.label}</h2>
          <TabView lab={lab} tab={tab} natural />
        </section>
      ))}
    </div>
  )
}
