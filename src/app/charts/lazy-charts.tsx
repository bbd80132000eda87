import { loadColumn } from '../ui/first-picture.ts'
import { lazyComponent } from '../ui/lazy.tsx'

export const Charts = lazyComponent('The charts', () => loadColumn(() => import('./Charts.tsx')), {
  fallback: <div className="diagram-wait" />,
})
