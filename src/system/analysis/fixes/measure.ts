import type { Millis } from '../../../base/units.ts'
import type { Curves, FaultResponse } from '../../../contract/system/fault-response.ts'
import { HARMED_FROM, type Harm, harmProbes, readHarm } from '../../../contract/system/harm.ts'
import type { Inspection } from '../../../contract/system/remedies.ts'
import { exceedsNoise, measureRecovery, recoveryProbes } from '../weak-points/recovery.ts'
import type { Outcome } from './report.ts'

/** The time after the fault is divided into this many equal intervals, and recovery is assessed in the last one. */
const PARTS = 4
/** Fewer lost requests than this are treated as random noise. */
export const MIN_LOSS = 3

/** The probe keys, workloads and times needed to measure the runs of one system and its variants. */
export interface Yardstick
  extends Pick<Inspection, 'openSources' | 'replicas' | 'outdated' | 'restarts' | 'retries'>,
    Pick<FaultResponse, 'workloads' | 'queues' | 'addends'> {
  readonly faultEnd: Millis
  readonly until: Millis
  /**
   * The number of outdated replicas left by the incident's stalled rollout. A fix must leave fewer to end the stall.
   */
  readonly stuckReplicas?: number | undefined
}

export interface Measured extends Outcome {
  readonly retries: number
  readonly harm: Harm
}

export const listMeasuredProbes = ({
  addends = {},
  openSources,
  outdated,
  queues,
  replicas,
  restarts,
  retries,
  workloads,
}: Yardstick): readonly string[] => [
  ...recoveryProbes,
  'failed',
  'late',
  'overdue',
  'meanLatency',
  ...Object.values(addends),
  ...queues,
  ...replicas,
  ...outdated,
  ...restarts,
  ...retries,
  ...harmProbes(workloads),
  ...openSources.flatMap((key) => [`${key}.failed`, `${key}.rejected`]),
]

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)
const mean = (values: readonly number[]): number => sum(values) / values.length

/**
 * Builds the baseline for recovery: the run's own arrivals at the success rate of the fault-free run. Using the
 * fault-free run's counts directly would mistake a random difference in arrivals for an outage.
 */
function createTarget(run: Curves, healthy: Curves): Curves {
  const usual = (probe: string): number => healthy(probe).at(-1)!
  const unserved = usual('failed') + Math.max(usual('overdue'), usual('inFlight') - 2 * healthy('inFlight')[1]!)
  const isHealthy = unserved < HARMED_FROM * usual('requests')
  const successRate = isHealthy ? 1 - usual('failed') / usual('requests') : 1
  return (probe) => {
    if (probe === 'succeeded') return run('requests').map((requests) => requests * successRate)
    return probe === 'inFlight' && !isHealthy ? healthy(probe).map(() => 0) : healthy(probe)
  }
}

export const countOutdated = ({ outdated }: Yardstick, run: Curves, at: number): number =>
  sum(outdated.map((probe) => run(probe)[at] || 0))

/** Reads the harm that was done between two samples. */
export function readHarmBetween(yardstick: Yardstick, run: Curves, from: number, to: number): Harm {
  const { stuckReplicas = Infinity, workloads } = yardstick
  // Slower health probes only delay the report of a stall, so a rollout that leaves as many outdated replicas as in
  // the incident also counts as stalled.
  const isStuck = countOutdated(yardstick, run, to) >= stuckReplicas
  const stalled = run('stalledReplicas')[to] || (isStuck ? stuckReplicas : 0)
  return readHarm(workloads, (probe) => (probe === 'stalledReplicas' ? stalled : run(probe)[to]! - run(probe)[from]!))
}

/** Whether a workload still loses work as the run ends. A loss that it also has when healthy is tolerated. */
function isStillHarmed(yardstick: Yardstick, run: Curves, healthy: Curves): boolean {
  const end = run('requests').length - 1
  const from = end - Math.max(1, Math.floor((end * (1 - yardstick.faultEnd / yardstick.until)) / PARTS))
  const { stalledReplicas, workloads } = readHarmBetween(yardstick, run, from, end)
  const usual = readHarmBetween(yardstick, healthy, 0, end).workloads.map(({ share }) =>
    share < HARMED_FROM ? share : 0,
  )
  return (
    stalledReplicas > 0 ||
    workloads.some(
      ({ lost, share, useful }, i) => share >= HARMED_FROM + usual[i]! && lost >= Math.min(MIN_LOSS, useful),
    )
  )
}

/** Measures a run against the unchanged system without a fault. A run that could not finish loses everything. */
export function measure(yardstick: Yardstick, run: Curves, healthy: Curves): Measured {
  const { openSources, queues, until, workloads } = yardstick
  const baseline = createTarget(run, healthy)
  const final = (probe: string): number => run(probe).at(-1)!
  const usual = (probe: string): number => baseline(probe).at(-1)!
  const excess = (more: number, fewer: number): number => (exceedsNoise(more, fewer) ? more - fewer : 0)
  const isStopped = Number.isNaN(final('requests'))
  const allLost = new Map(workloads.map(({ key, rate }) => [`${key}.lostWork`, (rate * until) / 1000]))
  const harm = isStopped
    ? readHarm(workloads, (probe) => allLost.get(probe) ?? 0)
    : readHarmBetween(yardstick, run, 0, run('requests').length - 1)
  const recovery = isStopped ? NaN : Number(measureRecovery(run, baseline, queues, yardstick))
  // A system that has recovered has no backlog, even if a lasting slowdown keeps more requests in progress.
  const backlog = Number.isNaN(recovery) ? excess(final('inFlight'), usual('inFlight')) : 0
  const stuck = Math.max(final('overdue'), backlog)
  const failedOf = (key: string): number => final(`${key}.failed`) + final(`${key}.rejected`) - final(`${key}.retries`)
  return {
    requests: isStopped ? usual('requests') : final('requests'),
    failed: final('failed') || 0,
    unfinished: isStopped ? usual('requests') : stuck + excess(usual('requests'), final('requests')),
    late: final('late') || 0,
    meanLatency: final('meanLatency'),
    recoveryTime: recovery,
    replicas: sum(yardstick.replicas.map((probe) => mean([...run(probe)]))),
    usefulWork: harm.useful,
    lostWork: harm.lost,
    hung: isStopped ? harm.lost : sum(openSources.map((key) => Math.max(0, final(`${key}.lostWork`) - failedOf(key)))),
    stalledReplicas: harm.stalledReplicas,
    harmedAtEnd: isStopped || isStillHarmed(yardstick, run, healthy),
    restarts: sum(yardstick.restarts.map(final)) || 0,
    retries: sum(yardstick.retries.map(final)) || 0,
    harm,
  }
}

export function average(runs: readonly Measured[]): Measured {
  const of = (read: (run: Measured) => number): number => mean(runs.map(read))
  const { workloads } = runs[0]!.harm
  const stalledReplicas = of((run) => run.stalledReplicas)
  const work = new Map(
    workloads.flatMap(({ key }, i) => [
      [`${key}.usefulWork`, of(({ harm }) => harm.workloads[i]!.useful)],
      [`${key}.lostWork`, of(({ harm }) => harm.workloads[i]!.lost)],
    ]),
  )
  return {
    requests: of(({ requests }) => requests),
    failed: of(({ failed }) => failed),
    unfinished: of(({ unfinished }) => unfinished),
    late: of(({ late }) => late),
    meanLatency: of(({ meanLatency }) => meanLatency),
    recoveryTime: Math.max(...runs.map(({ recoveryTime }) => recoveryTime)),
    replicas: of(({ replicas }) => replicas),
    usefulWork: of(({ usefulWork }) => usefulWork),
    lostWork: of(({ lostWork }) => lostWork),
    hung: of(({ hung }) => hung),
    stalledReplicas,
    harmedAtEnd: runs.some(({ harmedAtEnd }) => harmedAtEnd),
    restarts: of(({ restarts }) => restarts),
    retries: of(({ retries }) => retries),
    harm: readHarm(workloads, (probe) => work.get(probe) ?? stalledReplicas),
  }
}

export const toOutcome = ({ harm: _harm, retries: _retries, ...outcome }: Measured): Outcome => outcome
