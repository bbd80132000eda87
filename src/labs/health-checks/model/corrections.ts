import {
  type Correction,
  codeCorrection,
  dependentLimitCorrection,
  flowchartCorrection,
  proseCorrection,
  readingCorrection,
} from '../../../contract/correction.ts'
import type { params } from '../params/index.ts'
import { SERVICE_COUNT } from './topology.ts'

/** Model changes that can alter the results of older links, oldest first. */
export const corrections: readonly Correction<typeof params>[] = [
  {
    semantics: 3,
    description: 'Readiness is now probed as soon as a restarted container has started, as the kubelet does.',
    affects: (run) =>
      run.ever(({ liveReads, startupProbe }) => liveReads === 'critical' || liveReads === 'all' || startupProbe) ||
      run.ever((set) => set.probeLoss > 0 || set.checkErrors > 0) ||
      run.performs('kill', 'hang', 'leak', 'restartAll', 'loseProbes') ||
      run.changes('replicas'),
  },
  {
    semantics: 3,
    description: 'Outlier ejection and the panic threshold now follow Envoy.',
    affects: (run) => run.ever(({ outliers, panicThreshold }) => outliers || panicThreshold > 0),
  },
  {
    semantics: 3,
    description: 'A call to an overloaded dependency now fails after 30 seconds in its queue.',
    affects: (run) =>
      run.ever(
        (set) =>
          set.checkCost * set.replicas * SERVICE_COUNT >=
          Math.min(set.dbInterval, set.apiInterval, set.cacheInterval, set.queueInterval),
      ),
  },
  dependentLimitCorrection(3),
  {
    semantics: 4,
    description: 'The HAProxy check interval now starts when the previous check ends.',
    affects: (run) => run.ever(({ lbRules }) => lbRules === 'haproxy'),
  },
  flowchartCorrection(5),
  codeCorrection(6, ['lbRise', 'lbFall']),
  readingCorrection(7),
  {
    semantics: 8,
    description: 'The background checks of a hung process now time out instead of passing.',
    affects: (run) => run.performs('hang') || run.ever(({ hungShare }) => hungShare > 0),
  },
  proseCorrection(9),
]
