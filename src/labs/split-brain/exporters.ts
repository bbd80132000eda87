import { formatCount } from '../../base/units.ts'
import type { Exporter } from '../../contract/tools.ts'
import { majority } from '../../engines/raft/node.ts'
import { hasElectionOverlap, hasWriteOverlap } from '../../engines/raft/quorums.ts'
import { applicable, fileText } from '../../formats/export.ts'
import { compared, validated } from '../../formats/export-evidence.ts'
import type { ClusterParams, params } from './params.ts'

type Target = Exporter<typeof params>
type Lines = (values: ClusterParams, name?: string) => readonly (string | undefined)[]

const met = (holds: boolean): string => (holds ? 'met' : 'NOT met')

/** With a shorter `down-after-milliseconds`, one slow command can trigger a failover. */
const MIN_DOWN_AFTER = 5000

const applicationLimitations = ({ fencing, minority }: ClusterParams): readonly string[] =>
  applicable(
    fencing && 'Fencing is not a setting of this system. Your storage must reject writes from older terms.',
    minority === 'queue' && 'This configuration does not queue writes while there is no leader.',
  )

const raftLimitations = (system: string, values: ClusterParams): readonly string[] =>
  applicable(
    (values.votesNeeded !== majority(values.nodes) || values.copiesNeeded !== majority(values.nodes)) &&
      `${system} always uses majority quorums, so the simulated quorums cannot be configured.`,
    !(values.checkQuorum && values.randomTimeouts) && `${system} cannot disable check-quorum or randomized timeouts.`,
    (values.reads !== 'confirmed' || values.minority === 'stale') &&
      'Clients choose the read mode per request, so this file does not set it.',
  )

const limitations = {
  etcd: (values) => [
    ...raftLimitations('etcd', values),
    ...applicable(
      values.periodicChecks && 'etcd has no periodic leader checks, so it fails over sooner than simulated.',
    ),
  ],
  consul: (values) => [
    ...raftLimitations('Consul', values),
    ...applicable(
      !values.preVote && 'This file does not disable pre-vote.',
      !values.periodicChecks && 'Consul always uses periodic leader checks, so it fails over later than simulated.',
    ),
  ],
  sentinel: (values) =>
    applicable(
      values.copiesNeeded > 1 &&
        'Redis does not wait for replicas before it acknowledges a write, so a failover can lose writes despite this quorum.',
      !hasElectionOverlap(values) && 'A Sentinel failover always needs a majority, even with a lower quorum.',
    ),
  kafka: (values) =>
    applicable(
      values.votesNeeded !== majority(values.nodes) &&
        'Kafka’s controller picks partition leaders, so there is no election quorum to set.',
      values.copiesNeeded > 1 &&
        !hasWriteOverlap(values) &&
        'With acks=all, Kafka waits for every in-sync replica, so it does not lose the writes that this write quorum loses.',
    ),
  akka: (values) =>
    applicable(
      values.copiesNeeded > 1 &&
        'The resolver has no write quorum. The minority side keeps running until stable-after has passed.',
      !hasElectionOverlap(values) && 'With a quorum of half the nodes or fewer, the resolver shuts down all sides.',
    ),
  elasticsearch: (values) =>
    applicable(
      values.copiesNeeded > 1 && 'minimum_master_nodes sets only the election quorum. The write quorum is omitted.',
    ),
} satisfies Record<string, Target['limitations']>

/** Creates an exporter whose output starts by stating whether the two quorum safety conditions are met. */
const target = (key: keyof typeof limitations, label: string, language: Target['language'], lines: Lines): Target => ({
  key,
  label,
  language,
  limitations: (values) => [...limitations[key](values), ...applicationLimitations(values)],
  text: (values, name) =>
    fileText([
      `# Simulated settings: ${formatCount(values.nodes, 'nodes')}, election quorum ${values.votesNeeded}, write quorum ` +
        `${values.copiesNeeded}.`,
      `# One leader per term (election quorum > nodes / 2): ${met(hasElectionOverlap(values))}.`,
      '# Every leader has all committed writes (election quorum + write quorum > nodes): ' +
        `${met(hasWriteOverlap(values))}.`,
      ...lines(values, name),
    ]),
})

/** Exports the current settings as configuration or code for real systems. */
export const exporters: readonly Target[] = [
  {
    ...target('etcd', 'etcd', 'yaml', ({ electionTimeout, heartbeat, preVote }) => {
      const timeout = Math.min(50_000, Math.max(electionTimeout, 5 * heartbeat))
      return [
        '# etcd always uses majorities and check-quorum. Reads are linearizable unless a client requests serializable.',
        '# Without a leader, requests wait unless the client uses WithRequireLeader. A timed-out write may still commit.',
        '# Keep election-timeout above your longest fsync (etcd_disk_wal_fsync_duration_seconds).',
        timeout === electionTimeout
          ? undefined
          : `# Adjusted from ${electionTimeout} ms because etcd requires between 5 heartbeat intervals and 50 s.`,
        `election-timeout: ${timeout}`,
        `heartbeat-interval: ${heartbeat}`,
        `pre-vote: ${preVote}`,
      ]
    }),
    evidence: compared('etcd 3.4.23'),
  },
  target('consul', 'Consul', 'hcl', ({ electionTimeout, nodes }) => [
    '# Consul always uses majorities. Reads rely on a leader lease unless you pass ?consistent.',
    'server = true',
    `bootstrap_expect = ${nodes}`,
    '# The election timeout in whole seconds, from 1 to 10.',
    `performance { raft_multiplier = ${Math.min(10, Math.ceil(electionTimeout / 1000))} }`,
  ]),
  {
    ...target(
      'sentinel',
      'Redis Sentinel',
      'conf',
      ({ copiesNeeded, electionTimeout, votesNeeded }, name = 'mymaster') => [
        '# sentinel.conf. A failover needs this quorum and also a majority of all Sentinels.',
        `sentinel monitor ${name} 192.0.2.1 6379 ${votesNeeded}`,
        electionTimeout < MIN_DOWN_AFTER
          ? `# Raised from ${electionTimeout} ms so that one slow command does not trigger a failover.`
          : undefined,
        `sentinel down-after-milliseconds ${name} ${Math.max(MIN_DOWN_AFTER, electionTimeout)}`,
        '# redis.conf. Replication stays asynchronous, so these settings limit data loss but do not prevent it.',
        `min-replicas-to-write ${copiesNeeded - 1}`,
        'min-replicas-max-lag 10',
      ],
    ),
    evidence: validated('Redis Sentinel'),
  },
  target('kafka', 'Kafka', 'conf', ({ copiesNeeded, nodes }) => [
    '# Broker. The controller picks an in-sync replica as leader, so acks=all does not need a majority.',
    '# The replication factor applies only to new topics.',
    `default.replication.factor=${nodes}`,
    `min.insync.replicas=${copiesNeeded}`,
    'unclean.leader.election.enable=false',
    '# Producer. With acks=1 it does not wait for min.insync.replicas.',
    `acks=${copiesNeeded > 1 ? 'all' : 1}`,
  ]),
  target('akka', 'Akka, Pekko', 'conf', ({ nodes, votesNeeded }) => [
    '# The resolver only shuts down the losing side. For Pekko, use pekko.cluster and org.apache.pekko.cluster.sbr.',

    'akka.cluster.downing-provider-class = "akka.cluster.sbr.SplitBrainResolverProvider"',
    'akka.cluster.split-brain-resolver {',
    `  active-strategy = ${votesNeeded === majority(nodes) ? 'keep-majority' : 'static-quorum'}`,
    `  static-quorum.quorum-size = ${votesNeeded}`,
    '  stable-after = 20s',
    '}',
  ]),
  target('elasticsearch', 'Elasticsearch 6', 'yaml', ({ votesNeeded }) => [
    '# Version 7 ignores this setting: the cluster keeps its own voting configuration and uses a majority of it.',
    `discovery.zen.minimum_master_nodes: ${votesNeeded}`,
  ]),
]
