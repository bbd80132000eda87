import { useRef } from 'react'
import { listFirstCharts } from '../../../../contract/display/first-screen.ts'
import { hasOwnTab, isTabInactive, listViewTabs, type ViewTab } from '../../../../contract/display/layout.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { usePanels } from '../../../state/page/panels.ts'
import { useIsComparing, usePairing } from '../../../state/run/compare.ts'
import { useSelectedTab, useViewData } from '../../../state/run/use-view-tab.ts'
import { useSession } from '../../../state/session/session.ts'
import { workbenchOf } from '../../../state/session/workbench.ts'
import { selectView, usePreferences } from '../../../state/storage/preferences.ts'
import { Tabs } from '../../../ui/Tabs.tsx'
import { useMediaQuery } from '../../../ui/use-media.ts'
import { usePinned } from '../../../ui/use-pinned.ts'
import { WhyButton } from '../inspect/WhyButton.tsx'
import { SharedCaption } from '../summary/Headline.tsx'
import { CaptionBar } from './CaptionBar.tsx'
import { FittedCharts } from './ChartArea.tsx'
import { ComparedViews, PairedViews } from './lazy-views.tsx'
import { FIGURE_TABS, usePhoneFigure } from './use-phone-figure.ts'
import { MoreViewsMenu, ViewOptionsMenu } from './ViewMenus.tsx'
import { PHONE_WIDTH, TabView } from './Views.tsx'

/** The largest part of a small window's height that the stage may cover while the settings scroll below it. */
const MAX_PINNED_SHARE = 0.72

interface StageProps {
  readonly lab: AnyLab
  readonly stacked: boolean
  /** A notice above the view. */
  readonly children: React.ReactNode
}

/** The centre column: view tabs, the selected view and the caption. */
export function Stage({ lab, stacked, children }: StageProps) {
  const { explainsSteps, hasGraph, listsAllViews } = workbenchOf(lab)
  const tab = useSelectedTab(lab)
  const params = useSession((state) => state.frame?.params)
  const comparing = useIsComparing()
  const pairing = usePairing()
  const showAll = usePreferences((state) => state.sideBySide) && tab.kind !== 'design' && !pairing
  const hasColumn = usePreferences((state) => state.controlsOpen)
  const hasSummary = usePanels(({ tool }) => tool === undefined) && hasColumn && !stacked
  const root = useRef<HTMLElement>(null)
  const isOverview = tab.kind === 'overview' && !showAll && !comparing
  const isPhone = useMediaQuery(`(max-width: ${PHONE_WIDTH - 1}px)`)
  // On a phone, a diagram's tab gets the height that leaves the sliders of load and fault in view.
  const isDiagram = tab.kind === 'diagram' || lab.layout.exercise?.includes(tab.key) === true
  const hasWindow = stacked && isPhone && isDiagram && !showAll && !comparing && !pairing && !hasGraph
  const pinned = usePinned(root, hasWindow || (stacked && isOverview && !hasGraph) ? MAX_PINNED_SHARE : 0)
  const { figure, select, items } = usePhoneFigure(isOverview && !hasGraph)
  const [chart] = figure === 'chart' && params ? listFirstCharts(lab, params) : []
  const tabs = listViewTabs(lab).filter(({ key }) => key === tab.key || !isTabInactive(lab, key, params))
  const ownTabs = listViewTabs(lab).filter((view) => (isPhone ? view.kind === 'overview' : hasOwnTab(lab, view)))
  const shown = listsAllViews ? tabs : [...ownTabs, ...(ownTabs.some(({ key }) => key === tab.key) ? [] : [tab])]
  const caption = (
    <CaptionBar tab={tab} withSummary={!hasSummary} prefersStep={explainsSteps}>
      {explainsSteps && <WhyButton />}
    </CaptionBar>
  )
  // In the single-column layout, put the caption right under the graph so that it stays on screen.
  const inlineCaption = stacked && isOverview && hasGraph
  useViewData(lab, tab)
  return (
    <section
      ref={root}
      id="main"
      className="stage"
      data-pinned={pinned}
      data-figure={figure}
      data-window={hasWindow || undefined}
      tabIndex={-1}
      aria-label="Simulation"
    >
      <header className="column-head" data-menus-only={items.length > 0 || undefined}>
        {figure && figure !== 'both' && items.length === 0 && (
          <Tabs label="Views" panel="view" tabs={FIGURE_TABS} selected={figure} onSelect={select} />
        )}
        {!figure && (
          <Tabs
            label="Views"
            panel="view"
            tabs={shown}
            selected={tab.key}
            onSelect={(key) => selectView(lab.id, key)}
          />
        )}
        {!listsAllViews && <MoreViewsMenu lab={lab} tabs={figure ? [tab] : ownTabs} />}
        <ViewOptionsMenu figures={items} />
      </header>
      <SharedCaption />
      {children}
      <div id="view" className="stage-body" data-follows-state={figure && true} role="tabpanel" aria-label={tab.label}>
        {comparing && <ComparedViews lab={lab} tab={tab} stacked={stacked} />}
        {!comparing && showAll && (
          <ViewGrid lab={lab} tabs={[tab, ...tabs.filter(({ key, kind }) => kind === 'diagram' && key !== tab.key)]} />
        )}
        {pairing && (
          <PairedViews pairing={pairing} lab={lab} tab={tab} natural={stacked} compact={figure !== undefined} />
        )}
        {!comparing && !showAll && !pairing && (
          <TabView
            lab={lab}
            tab={tab}
            natural={stacked && !hasWindow}
            brief={hasWindow || figure === 'both'}
            caption={inlineCaption && caption}
          />
        )}
        {chart && <FittedCharts lab={lab} charts={[chart]} />}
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
