import { lazyComponent } from '../../../ui/lazy.tsx'

export const BuiltDiagram = lazyComponent('This diagram', () => import('./BuiltDiagram.tsx'), {
  fallback: <p className="ending-diagram">Loading…</p>,
})
