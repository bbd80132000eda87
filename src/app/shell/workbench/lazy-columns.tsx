import { afterFirstPicture } from '../../ui/first-picture.ts'
import { lazyComponent } from '../../ui/lazy.tsx'

const side = { fallback: <p className="panel-section note">Loading…</p> }

/** Play's side columns follow its picture and diagram. */
export const SettingsColumn = lazyComponent(
  'The settings',
  () => afterFirstPicture(() => import('./SettingsColumn.tsx')),
  side,
)
export const ResultsColumn = lazyComponent(
  'The results',
  () => afterFirstPicture(() => import('./ResultsColumn.tsx')),
  side,
)

export const preloadSideColumns = (): Promise<unknown> =>
  Promise.all([SettingsColumn.preload(), ResultsColumn.preload()])
