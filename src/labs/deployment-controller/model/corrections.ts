import { type Correction, proseCorrection } from '../../../contract/correction.ts'
import type { params } from '../params/index.ts'

/** Model changes that can alter the results of older links, oldest first. */
export const corrections: readonly Correction<typeof params>[] = [
  {
    semantics: 3,
    description: 'Undoing a promoted Argo canary now repeats its steps, even while the old pods are still running.',
    affects: (run) => run.performs('undo') && run.ever(({ router, strategy }) => strategy === 'canary' && router),
  },
  {
    semantics: 3,
    description: 'A canary without a router now scales down to max surge when its limits shrink.',
    affects: (run) =>
      run.ever(({ router, strategy }) => strategy === 'canary' && !router) &&
      (run.changes('replicas', 'surge', 'autoscaler') || run.ever(({ autoscaler }) => autoscaler)),
  },
  {
    semantics: 3,
    description: 'With dynamic stable scale, an abort now goes back through the step weights.',
    affects: (run) => run.ever(({ router, shrinkStable, strategy }) => strategy === 'canary' && router && shrinkStable),
  },
  {
    semantics: 4,
    description: 'The z test, SPRT and CUSUM now count responses from more than 12 minutes before a check.',
    affects: (run) =>
      run.ever(({ judge }) => judge === 'zTest' || judge === 'sprt' || judge === 'cusum') &&
      run.ever((set) => Math.max(set.interval, set.initialDelay) + set.metricsLate + set.scrapeInterval > 720_000),
  },
  proseCorrection(5),
]
