import { lazyComponent } from '../../../ui/lazy.tsx'

export const SweepMapView = lazyComponent('This map', () => import('../sweep/SweepMap.tsx'), {
  fallback: <div className="diagram-wait" />,
})

export const OutcomeCurveView = lazyComponent('This curve', () => import('../sweep/Outcomes.tsx'), {
  fallback: <div className="diagram-wait" />,
})
