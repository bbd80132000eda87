import { lazyComponent } from '../../../ui/lazy.tsx'

/** Loads with a run's first action. Without it, the schedule still edits every action. */
export const BandHandles = lazyComponent('The handles', () => import('./BandHandles.tsx'), { frame: () => null })
