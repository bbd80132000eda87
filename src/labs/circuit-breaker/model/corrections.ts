import {
  type Correction,
  codeCorrection,
  dependentLimitCorrection,
  flowchartCorrection,
  proseCorrection,
  readingCorrection,
} from '../../../contract/correction.ts'
import type { params } from '../params/index.ts'

/** Peak requests per second from which a run is assumed to be able to exhaust connections or the retry backlog. */
const HIGH_LOAD = 200

/** Model changes that can alter the results of older links, oldest first. */
export const corrections: readonly Correction<typeof params>[] = [
  {
    semantics: 3,
    description: 'Time windows and half-open permits now follow the selected library more closely.',
    affects: (run) => run.ever(({ profile }) => profile !== 'setpoint' && profile !== 'reference'),
  },
  {
    semantics: 3,
    description: 'Changes to the half-open rules now apply immediately.',
    affects: (run) => run.changes('profile', 'probes', 'probesToClose'),
  },
  {
    semantics: 3,
    description:
      'The client now limits waiting threads, connections and pending retries; the backend queue is bounded too.',
    affects: (run) =>
      run.ever(
        (set) => set.sectionTime > 0 || set.queueRoom >= 10_000 || set.arrivalRate * set.peakFactor >= HIGH_LOAD,
      ),
  },
  {
    semantics: 3,
    description: 'Recovery time no longer grows while the breaker is disabled.',
    affects: (run) => run.performs('disable'),
  },
  dependentLimitCorrection(3),
  {
    semantics: 4,
    description: 'A changed open-state wait now applies from the next time the breaker reopens.',
    affects: (run) => run.changes('profile', 'openWait', 'openWaitGrowth', 'openWaitLongest'),
  },
  flowchartCorrection(5),
  {
    semantics: 6,
    description: 'In a design, an informal label such as “5 failures” now counts only recent failures.',
    affects: (run) => run.hasDesign,
  },
  codeCorrection(7, ['windowCalls', 'failuresToOpen', 'minimumCalls', 'openWait', 'probes', 'probesToClose']),
  readingCorrection(8),
  proseCorrection(9),
  {
    semantics: 10,
    description: 'In a design, a label such as “5 consecutive failures within 60 s” now counts only failures in a row.',
    affects: (run) => run.hasDesign,
  },
  {
    semantics: 10,
    description: 'In a design, a label such as “probe fails, still in trouble” now reopens the breaker at one failure.',
    affects: (run) => run.hasDesign,
  },
]
