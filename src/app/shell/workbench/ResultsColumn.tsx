import { formatScope } from '../../../contract/display/text.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { isSystem } from '../../../contract/system/lab.ts'
import { RunDetails } from '../../features/play/inspect/RunDetails.tsx'
import { ChartArea } from '../../features/play/stage/ChartArea.tsx'
import { ComparedCharts } from '../../features/play/stage/ComparedCharts.tsx'
import { Metrics } from '../../features/play/stage/Metrics.tsx'
import { MainChart, PlayResults, TuningResults } from '../../features/play/stage/PlayResults.tsx'
import { selectResultsTab, showResultsTab, usePanels } from '../../state/page/panels.ts'
import { useSelectedScope } from '../../state/page/scope.ts'
import { useIsComparing } from '../../state/run/compare.ts'
import { getTuning, useSession } from '../../state/session/session.ts'
import { usePreferences } from '../../state/storage/preferences.ts'
import { afterFirstPicture } from '../../ui/first-picture.ts'
import { lazyComponent } from '../../ui/lazy.tsx'
import { Tabs } from '../../ui/Tabs.tsx'
import { NoticeDock } from '../Notices.tsx'

const WhyPanel = lazyComponent('The explanation', () => import('../../features/play/inspect/WhyPanel.tsx'))
const TradeOff = lazyComponent('The trade-off', () => import('../../features/play/tuning/TradeOff.tsx'))
const ServiceTable = lazyComponent('The services', () =>
  afterFirstPicture(() => import('../../features/builder/system/ServiceTable.tsx')),
)
const EventLog = lazyComponent('The log', () => import('../../features/play/inspect/EventLog.tsx'))

/** The right column, with the Charts, Why and Log tabs. Run details has a tab while it is open or an invariant is violated. */
export default function ResultsColumn({ lab, stacked }: { readonly lab: AnyLab; readonly stacked: boolean }) {
  const preferred = usePreferences(selectResultsTab)
  const tab = usePanels(({ isWhyOpen }) => (isWhyOpen ? 'why' : preferred))
  // In one column, the trade-off follows its slider instead.
  const tuned = useSession((session) => (stacked || tab !== 'charts' ? undefined : getTuning(session)?.setting))
  const hasCourseItem = usePanels(({ course }) => course !== undefined)
  const comparing = useIsComparing()
  const Results = isSystem(lab) ? SystemResults : PlayResults
  const violated = useSession(
    ({ detail }) => detail?.invariantStatuses.filter(({ state }) => state === 'broken').length,
  )
  const tabs = [
    { key: 'charts', label: 'Charts' },
    { key: 'why', label: 'Why' },
    { key: 'log', label: 'Log' },
    { key: 'details', label: 'Run details', note: violated ? `${violated} violated` : undefined },
  ] as const
  const shown = tabs.filter(({ key }) => key !== 'details' || tab === key || violated)
  return (
    <section id="results-column" className="column" aria-label="Run results">
      <header className="column-head">
        <h2 className="unseen">Results</h2>
        <Tabs label="Results" panel="results" tabs={shown} selected={tab} onSelect={showResultsTab} />
      </header>
      {comparing && tab !== 'charts' && <p className="run-label">Run A</p>}
      {(tab === 'why' || tab === 'details' || tuned) && <MainChart lab={lab} />}
      <div key={tab} id="results" className="column-body" role="tabpanel" aria-labelledby={`results-${tab}`}>
        {tab === 'charts' && comparing && <ComparedCharts lab={lab} />}
        {tab === 'charts' && !comparing && !tuned && <Results lab={lab} />}
        {tuned && (
          <TuningResults lab={lab}>
            <TradeOff lab={lab} setting={tuned} />
          </TuningResults>
        )}
        {tab === 'why' && <WhyPanel lab={lab} offersRecipe={!hasCourseItem} />}
        {tab === 'log' && <EventLog lab={lab} />}
        {tab === 'details' && <RunDetails />}
      </div>
      {!stacked && <NoticeDock />}
    </section>
  )
}

function SystemResults({ lab }: { readonly lab: AnyLab }) {
  const scope = useSelectedScope()
  return (
    <>
      <Metrics lab={lab} />
      <ServiceTable />
      {scope !== undefined && <h3 className="run-label">{formatScope(lab, scope)}</h3>}
      <ChartArea lab={lab} />
    </>
  )
}
