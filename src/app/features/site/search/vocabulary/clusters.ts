import type { System } from './topic.ts'

/** Replicated stores, membership services and message brokers. */
export const clusters: readonly System[] = [
  {
    names: 'etcd, etcdserver',
    messages: {
      'split-brain': `etcdserver request timed out, etcdserver leader changed, became follower|candidate|leader term,
        higher|lower term, MsgVote, MsgPreVote, starting new election, stepped down follower, waiting ReadIndex, lost peer,
        fsync, fdatasync, slow disk, disk stall|latency, wal sync, etcd disk|io|iops, apply request|entries took too long,
        leader overloaded slow disk, took too long execute, etcd|etcdserver took too long, failed send out heartbeat time`,
    },
    alerts: {
      'split-brain': `etcdNoLeader, etcdInsufficientMembers, etcdMembersDown, HighNumberOfLeaderChanges, failed proposals,
        etcdMemberCommunicationSlow, etcd_server_has_leader, etcdHighFsyncDurations, etcdHighCommitDurations,
        backend commit duration`,
    },
    keys: { 'split-brain/electionTimeout': 'election-timeout', 'split-brain/heartbeat': 'heartbeat-interval' },
  },
  {
    names: 'Consul, Serf, memberlist, Nomad, Vault',
    messages: {
      'why/healthy-dead': `suspect failed no acks received, marking failed suspect timeout reached, EventMemberFailed,
        refuting suspect|dead|alive message, member failed marking health critical, agent not live unreachable, serfHealth`,
      gossip: 'EventMemberJoin, EventMemberLeave, failed fallback|udp ping, memberlist push pull, udp probes failed',
      'split-brain': `no cluster leader, heartbeat timeout reached, heartbeat timeout, failed contact quorum, leadership lost,
        entering candidate|follower state, raft failed contact`,
    },
    keys: { 'split-brain/electionTimeout': 'raft_multiplier' },
  },
  {
    names: 'Redis, Sentinel',
    messages: {
      'split-brain': `sentinel not failover, sentinel master|slave|replica|quorum|promote, sdown, odown, switch master,
        failover abort, NOQUORUM, NOREPLICAS, CLUSTERDOWN, not write against read only replica|slave`,
    },
    alerts: { 'split-brain': 'RedisMissingMaster', 'why/two-leaders': 'RedisTooManyMasters' },
    keys: {
      'split-brain/electionTimeout': 'down-after-milliseconds',
      'split-brain/copiesNeeded': 'min-replicas-to-write, min-slaves-to-write',
    },
  },
  {
    names: 'Kafka',
    messages: {
      'split-brain': `NotEnoughReplicas, NotLeaderForPartition, NotLeaderOrFollower, leader not available, isr, unclean leader,
        sync|insync replicas, acks all|producer`,
      'why/job-twice': 'CommitFailedException, consumer poll timeout expired, max.poll.interval.ms',
    },
    alerts: {
      'why/queue-grows': 'consumergroup lag, records-lag-max',
      'split-brain': 'UnderReplicated, OfflinePartitions',
    },
    keys: { 'split-brain/copiesNeeded': 'min.insync.replicas' },
  },
  {
    names: 'RabbitMQ, SQS',
    messages: { backpressure: 'memory resource limit alarm, connection blocked, publishers blocked, memory alarm' },
    alerts: { 'why/queue-grows': 'TooManyMessages, unacked|unacknowledged|ready messages' },
  },
  {
    names: 'Elasticsearch',
    messages: {
      'split-brain': 'master not discovered, not enough master nodes, master left',
      backpressure: 'es_rejected_execution_exception',
    },
  },
  {
    names: 'Cassandra, Riak',
    messages: {
      'why/healthy-dead': 'InetAddress now down, not marking nodes down local pause',
      gossip: 'Gossiper, not gossip seeds|peers',
      'without-consensus':
        'not achieve consistency level, not enough replicas available consistency, LOCAL_QUORUM, allow_mult',
    },
  },
  {
    names: 'Akka, Pekko',
    messages: { 'why/healthy-dead': 'marking node unreachable, heartbeat interval growing too large' },
    keys: {
      'gossip/acceptablePause': 'acceptable-heartbeat-pause',
      'gossip/phiThreshold': 'failure-detector.threshold',
    },
  },
]
