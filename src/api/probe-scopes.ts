import type { AnyLab } from '../contract/lab.ts'
import { isSystem } from '../contract/system/lab.ts'

// The probes that cover less than their names suggest. Only a goal's verdict reads this, so labs do not load it.

/** The probe of the outcomes that another leaves out, and the probe that counts both, if there is one. */
interface Omission {
  readonly omits: string
  readonly total?: string
}

interface Scopes {
  /** The probes that describe only the present or a sliding window, separated by spaces. */
  readonly momentary: string
  /** For some of those, the nearest probe that covers the whole run. */
  readonly wholeRun?: Readonly<Record<string, string>>
  readonly partial?: Readonly<Record<string, Omission>>
}

const percentilesTo = (probe: string) => ({ p50: probe, p95: probe, p99: probe })

/**
 * By lab. A key of the system builder also applies to the probe of that name in each service, queue and call.
 * @internal
 */
export const probeScopes: Readonly<Record<string, Scopes>> = {
  'api-gateway': {
    momentary:
      'p50 p95 p99 hurtNow recovery costNow watchedShare mostShare leastShare watchedInFlight mostInFlight ' +
      'leastInFlight usable crashed idleBackends checkWait',
    wholeRun: { ...percentilesTo('slowShare'), hurtNow: 'hurtShare', costNow: 'cost' },
    partial: { failed: { omits: 'limited', total: 'hurt' } },
  },
  autoscaling: {
    momentary:
      'p50 p95 p99 capacity waiting desired pending starting warming ready terminating cpu cpuSeen memorySeen ' +
      'actionsLastHour flapsLastHour',
    wholeRun: { ...percentilesTo('slowShare'), actionsLastHour: 'actions', flapsLastHour: 'flaps' },
    partial: { refused: { omits: 'gaveUp' }, gaveUp: { omits: 'refused' } },
  },
  backpressure: {
    momentary: 'p50 p99 depth outside fairness inWork limit applicationFill tcpFill osFill',
    wholeRun: { p99: 'runP99' },
    partial: { dropped: { omits: 'rejected', total: 'lost' }, rejected: { omits: 'dropped', total: 'lost' } },
  },
  'cascading-timeouts': {
    momentary:
      'p50 p95 p99 inFlight perUser inA inB inC line forNobody budget closedBreakers halfOpenBreakers openBreakers',
    wholeRun: { ...percentilesTo('slowOrFailed'), forNobody: 'wasted', perUser: 'extraCalls' },
    partial: { failed: { omits: 'refused' } },
  },
  'circuit-breaker': {
    momentary: 'p50 p95 p99 failures failureRate slowRate inFlight working waiting probesOut',
    wholeRun: { p99: 'runP99', failures: 'failed' },
    partial: {
      rejected: { omits: 'fallback', total: 'notPermitted' },
      failed: { omits: 'notPermitted', total: 'unserved' },
    },
  },
  'deployment-controller': {
    momentary: 'available1 available2 pods share errors1 errors2 true1 true2',
    wholeRun: { pods: 'mostPods' },
    partial: { failed: { omits: 'refused', total: 'hurt' } },
  },
  'distributed-lock': { momentary: 'p50 p95 longestWait holding waiting', wholeRun: { p95: 'runP95' } },
  'feedback-loops': { momentary: 'capacity work pending lately recent', wholeRun: { capacity: 'most' } },
  gossip: {
    momentary: 'agreement suspected dead down detected50 detected95 detected99',
    wholeRun: { suspected: 'falseSuspicions', dead: 'falseDeaths' },
  },
  'health-checks': { momentary: 'auth orders search available dbRun apiRun cacheRun queueRun dbLine failing unknowns' },
  'hierarchical-control': { momentary: 'recent', wholeRun: { recent: 'handed' } },
  hysteresis: { momentary: 'reading level' },
  oscillation: { momentary: 'ready missed difference swing', wholeRun: { difference: 'missing' } },
  'push-or-pull': { momentary: 'right wrong drifted', wholeRun: { wrong: 'wrongShare' } },
  'rate-limiting': { momentary: 'waiting queued inLog estimate inWindow inSet selectedLevel' },
  'split-brain': {
    momentary: 'p50 p95 readP95 queued leaders',
    wholeRun: { p95: 'runP95' },
    partial: { refused: { omits: 'unanswered' }, unanswered: { omits: 'refused' } },
  },
  'thundering-herd': {
    momentary: 'p50 p95 p99 running waiting age oldestNow',
    wholeRun: { ...percentilesTo('p999'), running: 'mostAtOnce', oldestNow: 'oldest' },
  },
  'traffic-shaper': {
    momentary:
      'served used filmGets uploadsGet homeA homeB callP50 callP99 filmP50 filmP99 quality queued drainTime inModem ' +
      'fairness pageP50 pageP95',
    wholeRun: { callP99: 'runCallP99' },
    partial: { lost: { omits: 'dropped' } },
  },
  system: {
    momentary:
      'p50 p95 p99 recentSuccessRate inFlight overdue messagesStored queue busy blocked cpu latency replicas ready ' +
      'pending responseTime backlog stranded oldestAge',
    wholeRun: { p50: 'runP50', p95: 'runP95', p99: 'runP99', recentSuccessRate: 'successRate' },
    partial: {
      failed: { omits: 'messagesLost', total: 'lostWork' },
      successRate: { omits: 'messagesLost', total: 'lostWork' },
    },
  },
}

export const isMomentary = (lab: AnyLab, probe: string): boolean =>
  probeScopes[lab.id]?.momentary.split(' ').includes(probe.split('.').at(-1)!) ?? false

export const findWholeRunProbe = (lab: AnyLab, probe: string): string | undefined =>
  probeScopes[lab.id]?.wholeRun?.[probe]

/** Returns what a probe leaves out. A system may lack the probes that it names. */
export function findOmission(lab: AnyLab, probe: string): Omission | undefined {
  // A call that its breaker or bulkhead rejects is never sent, so it is no failed attempt.
  if (isSystem(lab) && /\.calls\.[^.]+\.failed$/.test(probe)) return { omits: probe.replace(/failed$/, 'rejected') }
  return probeScopes[lab.id]?.partial?.[probe]
}
