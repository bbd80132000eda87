import { formatNumber } from '../../../base/units.ts'
import { applicable, fileText, formatComments } from '../../../formats/export.ts'
import { log } from '../../../sim/exact.ts'
import type { GossipParams } from '../params/index.ts'
import { formatDecimal, initialSuspicionTimeout } from './settings.ts'

/** Cassandra's gossip interval is fixed at one second. */
const HEARTBEAT = 1000
/** Cassandra refuses to start with a threshold outside this range (org.apache.cassandra.config.DatabaseDescriptor). */
const MIN = 5
const MAX = 16
const DEFAULT_THRESHOLD = 8

const isCassandraDetector = ({ phiModel, watch }: GossipParams): boolean =>
  watch === 'phi' && phiModel === 'exponential'

export const cassandraLimitations = (params: GossipParams): readonly string[] =>
  applicable(
    !isCassandraDetector(params) &&
      'Cassandra uses an exponential phi accrual detector, which is not the simulated detector.',
  )

/** Exports a `phi_convict_threshold` whose detection time approximates the simulated detector's. */
export function exportCassandra(params: GossipParams): string {
  const wait = params.probeInterval + initialSuspicionTimeout(params)
  const usesCassandraPhi = isCassandraDetector(params)
  const wanted = usesCassandraPhi
    ? (params.phiThreshold * params.heartbeatInterval) / HEARTBEAT
    : wait / HEARTBEAT / log(10)
  const threshold = Math.min(MAX, Math.max(usesCassandraPhi ? MIN : DEFAULT_THRESHOLD, wanted))
  const notes = [
    usesCassandraPhi
      ? 'This threshold gives the same detection time as the simulated detector.'
      : `SWIM declares a member dead ${formatNumber(wait / 1000)} s after a failed probe, if other nodes confirm ` +
        'the suspicion.',
    'Cassandra convicts a node after threshold · ln 10 · mean heartbeat interval (1 s). Its detector assumes',
    'exponentially distributed intervals and sends no probes.',
  ]
  if (!usesCassandraPhi && wanted < threshold) {
    notes.push(`Raised the equivalent threshold of ${formatDecimal(wanted, 1)} to the default, to tolerate GC pauses.`)
  } else if (threshold !== wanted) {
    notes.push(`The equivalent threshold is ${formatDecimal(wanted, 1)}, but Cassandra accepts only ${MIN} to ${MAX}.`)
  }
  return fileText([
    '# cassandra.yaml',
    ...formatComments('#', notes),
    ...formatComments('#', [
      'Each second, Cassandra exchanges digests with one live node, and sometimes with a down node and a seed.',
      'The period, fan-out and stop rule are not configurable, and there is no suspect state:',
      'a convicted node is marked up again on its next heartbeat.',
    ]),
    `phi_convict_threshold: ${formatDecimal(threshold, 1)}`,
  ])
}
