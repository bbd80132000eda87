import { lazyComponent } from '../../../ui/lazy.tsx'

export const ComparedViews = lazyComponent('The comparison', () => import('./ComparedViews.tsx'))
export const WithoutViews = lazyComponent('The comparison', () => import('./WithoutViews.tsx'))
