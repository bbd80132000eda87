import './figure.css'
import type { ReactNode } from 'react'
import type { AnyLab } from '../../../../contract/lab.ts'
import { ReadOnlyContext } from '../../../diagram/LiveDiagram.tsx'
import { useIsComparing, usePairing } from '../../../state/run/compare.ts'
import { useSelectedTab, useViewData } from '../../../state/run/use-view-tab.ts'
import { isEmbedded } from '../../../state/session/embedded.ts'
import { useMediaQuery } from '../../../ui/use-media.ts'
import { ComparedRuns } from '../compare/Comparison.tsx'
import { Headline } from '../summary/Headline.tsx'
import { PausePointActions } from '../summary/PausePointActions.tsx'
import { CaptionBar } from './CaptionBar.tsx'
import { FittedCharts } from './ChartArea.tsx'
import { PairedViews } from './lazy-views.tsx'
import { Metrics } from './Metrics.tsx'
import { TabView } from './Views.tsx'

/** A run on a slide or in an embed: headline, view, caption, metrics and timeline. Children go in the header. */
export function RunFigure({ lab, children }: { readonly lab: AnyLab; readonly children: ReactNode }) {
  const tab = useSelectedTab(lab)
  const comparing = useIsComparing()
  const pairing = usePairing()
  const narrow = useMediaQuery('(max-width: 479px)')
  useViewData(lab, tab)
  return (
    <ReadOnlyContext value>
      <main id="main" className="figure" tabIndex={-1} aria-label={lab.title}>
        <h1 className="unseen">{lab.title}</h1>
        <header>
          <Headline />
          {children}
        </header>
        {comparing ? (
          <div className="stage-body">
            <ComparedRuns lab={lab}>
              {(runLab) => (
                <>
                  <TabView lab={runLab} tab={tab} natural={narrow} compact />
                  <CaptionBar tab={tab} />
                  <Metrics lab={runLab} />
                </>
              )}
            </ComparedRuns>
          </div>
        ) : (
          <div className="figure-body" data-follows-state>
            <div id="view" className="figure-view">
              {pairing ? (
                <PairedViews pairing={pairing} lab={lab} tab={tab} natural={narrow} />
              ) : (
                <TabView lab={lab} tab={tab} natural={narrow} compact={isEmbedded} />
              )}
              <CaptionBar tab={tab} withSummary>
                <PausePointActions />
              </CaptionBar>
            </div>
            <div className="figure-results">
              <Metrics lab={lab} />
              <FittedCharts lab={lab} rows="story" />
            </div>
          </div>
        )}
      </main>
    </ReadOnlyContext>
  )
}
