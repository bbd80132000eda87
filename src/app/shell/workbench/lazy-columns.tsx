import { afterFirstPicture } from '../../ui/first-picture.ts'
import { lazyComponent } from '../../ui/lazy.tsx'
import { LabQuestion } from './LabQuestion.tsx'

/** Play's side columns follow its picture and diagram. */
export const SettingsColumn = lazyComponent(
  'The settings',
  () => afterFirstPicture(() => import('./SettingsColumn.tsx')),
  { fallback: <LabQuestion /> },
)
export const ResultsColumn = lazyComponent(
  'The results',
  () => afterFirstPicture(() => import('./ResultsColumn.tsx')),
  {
    fallback: (
      <p className="panel-section note" style={{ gridArea: 'results' }}>
        Loading…
      </p>
    ),
  },
)

export const preloadSideColumns = (): Promise<unknown> =>
  Promise.all([SettingsColumn.preload(), ResultsColumn.preload()])
