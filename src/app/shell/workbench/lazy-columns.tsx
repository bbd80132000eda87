import { Charts } from '../../charts/lazy-charts.tsx'
import { getFirstDrawingUrl, loadColumn } from '../../ui/first-picture.ts'
import { lazyComponent } from '../../ui/lazy.tsx'
import { LabQuestion } from './LabQuestion.tsx'

/** Play's side columns follow its picture and diagram. */
export const SettingsColumn = lazyComponent('The settings', () => loadColumn(() => import('./SettingsColumn.tsx')), {
  fallback: <LabQuestion />,
})
export const ResultsColumn = lazyComponent('The results', () => loadColumn(() => import('./ResultsColumn.tsx')), {
  fallback: (
    <p className="panel-section note" style={{ gridArea: 'results' }}>
      Loading…
    </p>
  ),
})

/** In a first visit to Play, the charts load with their column, instead of after it has been laid out. */
export const preloadSideColumns = (): Promise<unknown> =>
  Promise.all([SettingsColumn.preload(), ResultsColumn.preload(), getFirstDrawingUrl() && Charts.preload()])
