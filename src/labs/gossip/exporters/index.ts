import type { Exporter } from '../../../contract/tools.ts'
import { validated } from '../../../formats/export-evidence.ts'
import type { params } from '../params/index.ts'
import { cassandraLimitations, exportCassandra } from './cassandra.ts'
import { consulLimitations, exportConsul } from './consul.ts'
import { exportMemberlist, exportSerf } from './go.ts'
import { swimLimitations } from './settings.ts'

/** Configuration exporters for production systems. */
export const gossipExporters: readonly Exporter<typeof params>[] = [
  {
    key: 'memberlist',
    label: 'memberlist',
    evidence: validated('memberlist 0.2.2'),
    language: 'go',
    text: exportMemberlist,
    limitations: swimLimitations,
  },
  {
    key: 'serf',
    label: 'Serf',
    evidence: validated('Serf 0.9.4'),
    language: 'go',
    text: exportSerf,
    limitations: swimLimitations,
  },
  { key: 'consul', label: 'Consul', language: 'hcl', text: exportConsul, limitations: consulLimitations },
  { key: 'cassandra', label: 'Cassandra', language: 'yaml', text: exportCassandra, limitations: cassandraLimitations },
]
