import { lazyComponent } from '../../ui/lazy.tsx'

/** The full workbench's columns, which a lesson does not need for its first picture. */
export const FullColumns = lazyComponent('The workbench', () => import('./FullColumns.tsx'), {
  fallback: <p className="starting">Loading…</p>,
})
