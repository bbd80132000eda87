import type { Exporter } from '../../../contract/tools.ts'
import { validated } from '../../../formats/export-evidence.ts'
import type { params } from '../params/index.ts'
import { exportEtcd } from './etcd.ts'
import { exportClientGo, exportLeaderElection } from './kubernetes.ts'
import { electionLimitations, etcdLimitations, redisLimitations, redlockLimitations } from './limitations.ts'
import { exportRedis } from './redis.ts'
import { exportRedlock } from './redlock.ts'
import { toLockSettings } from './settings.ts'

/** Exports the current settings as configuration or code for real systems. */
export const lockExporters: readonly Exporter<typeof params>[] = [
  {
    key: 'redis',
    label: 'Redis',
    evidence: validated('Redis 7.0'),
    language: 'javascript',
    text: (settings) => exportRedis(toLockSettings(settings)),
    limitations: redisLimitations,
  },
  {
    key: 'redlock',
    label: 'Redlock',
    evidence: validated('redlock 5.0.0-beta.2'),
    language: 'javascript',
    text: (settings) => exportRedlock(toLockSettings(settings)),
    limitations: redlockLimitations,
  },
  {
    key: 'etcd',
    label: 'etcd',
    evidence: validated('etcd 3.4', 'Features that require etcd 3.5 were not tested.'),
    language: 'go',
    text: (settings) => exportEtcd(toLockSettings(settings)),
    limitations: etcdLimitations,
  },
  {
    key: 'kubernetes',
    label: 'Kubernetes, client-go',
    language: 'go',
    text: exportClientGo,
    limitations: electionLimitations,
  },
  {
    key: 'leaderElection',
    label: 'Kubernetes components',
    language: 'yaml',
    text: exportLeaderElection,
    limitations: electionLimitations,
  },
]
