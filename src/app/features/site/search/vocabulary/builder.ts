/** An example incident of the system builder, or something that only the builder models. */
interface BuilderTopic {
  /** The key of the incident, whose title this has. Without it, the result opens the builder. */
  readonly preset?: string
  readonly title: string
  readonly note: string
  /** Phrases in the syntax of `Phrases`, including those of log lines. */
  readonly phrases: string
}

/** Search does not load the builder, so its incidents are listed here. */
export const builderTopics: readonly BuilderTopic[] = [
  {
    preset: 'autoscaling-overload',
    title: 'Autoscaling overloads a slow database',
    note: 'Added replicas send more retries than the database can serve.',
    phrases: `autoscaler|autoscaling|hpa overloads|kills database|db, more pods|replicas overload database|db,
      scaling|autoscaling made outage worse`,
  },
  {
    preset: 'hpa-scale-down',
    title: 'The HPA scales down while threads are blocked',
    note: 'Workers that wait for a slow dependency use no CPU, so the autoscaler removes replicas.',
    phrases: `autoscaler|hpa removes|removed pods|replicas dependency slow, autoscaler|hpa scales down dependency slow,
      autoscaler|hpa scales down during outage|incident, cpu low|drops threads|workers blocked|waiting`,
  },
  {
    preset: 'retry-amplification',
    title: 'Retries multiply across three layers',
    note: 'Three layers of three attempts cause 27 queries per request.',
    phrases: 'retries every|each|multiple layer|hop|tier, nested|layered retries',
  },
  {
    preset: 'cold-cache',
    title: 'A cold cache cannot refill',
    note: 'Responses arrive after the timeout, so they are never cached.',
    phrases: 'cache never warms|refills|fills, hit rate never recovers, cache flush|flushed database never recovers',
  },
  {
    preset: 'probe-cascade',
    title: 'Health checks remove the remaining capacity',
    note: 'Probes time out in the queues of overloaded replicas, which are then restarted.',
    phrases: 'remaining|other|surviving pods|replicas restarted|killed probes, probe cascade',
  },
  {
    preset: 'expensive-operation',
    title: 'A crawler starves ordinary requests',
    note: 'A few requests for an expensive operation hold the workers that all operations share.',
    phrases: `crawler, scraper, googlebot, expensive|heavy|slow endpoint|operation|report|export,
      expensive|heavy|slow endpoint|operation|report|export|requests starves|blocks other|cheap|fast,
      bot|bots overload|hammering, WORKER TIMEOUT gunicorn, reached max_children, reached MaxRequestWorkers`,
  },
  {
    preset: 'connection-exhaustion',
    title: 'A rollout exhausts the database’s connections',
    note: 'Old and new replicas each keep a full pool open, which exceeds the database’s connection limit.',
    phrases: `too many clients, too many connections, max_connections, remaining connection slots reserved,
      connection limit database|db|postgres|mysql, rollout|deploy|deployment|surge exhausts|exhausted connections,
      idle connections database|db|postgres|mysql`,
  },
  {
    preset: 'cache-server-failure',
    title: 'A cache server failure takes down the database',
    note: 'Every read falls back to a database that was sized for the misses.',
    phrases: `redis|memcached|valkey down|outage|crash|crashed|restart|unreachable database|db, cache server,
      cache|redis|memcached fallback|falls database|db, cache avalanche, cache down|outage database|db,
      redis|memcached|valkey connection refused, redis ConnectionError, RedisConnectionException,
      RedisConnectionFailureException, ECONNREFUSED 6379|11211`,
  },
  {
    title: 'Connection pools',
    note: 'Give each replica a pool with a size and a timeout, which its calls and health checks share.',
    phrases: `connection pool size|sizing, maximumPoolSize, pool timeout, timeout exceeded when trying to connect,
      connection not available request timed out, QueuePool limit overflow, ConnectionTimeoutError obtain connection,
      health check same connection pool, pgbouncer, pgpool, proxysql, rds proxy, connection pooler, default_pool_size`,
  },
  {
    title: 'Transactions that hold a connection',
    note: 'A request keeps its database connection while it waits for another service, which exhausts the pool.',
    phrases:
      'idle in transaction, transaction holds|holding connection, open-in-view, http|remote call inside transaction',
  },
  {
    title: 'Balancing per connection',
    note: 'Keep-alive and gRPC clients stay on their replicas, so new replicas get no requests.',
    phrases: 'balancePer, pick_first, headless service, haproxy mode tcp',
  },
  {
    title: 'Idle timeouts of reused connections',
    note: 'A server whose idle timeout is shorter than its caller’s closes connections as they are reused.',
    phrases: `keepAliveTimeout, keepalive|keep-alive|idle timeout 502, keepalive|keep-alive race|ECONNRESET|502,
      idle connection closed|reset reused, upstream prematurely closed connection`,
  },
  {
    preset: 'redelivery-backlog',
    title: 'Redelivery feeds a backlog',
    note: 'Jobs outlast the visibility timeout, so their messages are delivered again and slow the other jobs.',
    phrases: `visibility timeout, redelivery, redelivered, backlog never drains, receipt handle expired,
      delivery acknowledgement timed out, consumer_timeout, ack deadline, max.poll.interval.ms`,
  },
  {
    title: 'Message queues and scaling on backlog',
    note: 'Add a queue with its consumers, dead letters and partitions, and scale the consumers from zero.',
    phrases: `message queue|broker, dead letter, dlq, maxReceiveCount, poison message|pill, consumer lag,
      ApproximateAgeOfOldestMessage, sqs|rabbitmq|kafka consumers|workers, background job|jobs,
      scale|scaling|autoscaler queue length|depth, keda kills|killed|terminates busy|running worker|job|pod`,
  },
  {
    title: 'Closed-loop clients',
    note: 'A fixed set of clients waits for each result and then thinks, or reconnects after a fixed delay.',
    phrases: `closed loop clients|load|workload|test, virtual users, think time, coordinated omission, concurrent users,
      k6|locust|jmeter vus|users|threads, fixed number|set clients`,
  },
  {
    title: 'Operations, repeated calls and weighted routes',
    note: 'Give a service several kinds of request, and a call a probability, a repeat count or a weight.',
    phrases: `n+1 query|queries, weighted route|routing|clusters, route weight, call probability, rpc methods,
      several|multiple|different endpoints|operations service`,
  },
  {
    title: 'Memory limits and OOM kills',
    note: 'Queued and running requests hold memory, and a replica above its limit is killed and restarted.',
    phrases: `exit code 137, memory cgroup killed process, pods|replicas|containers OOMKilled|oom cascade|spike|load|traffic,
      memory per request, container|pod memory limit exceeded`,
  },
  {
    title: 'Warm-up of new replicas',
    note: 'Give a service a warmup, during which each new or restarted replica is slow.',
    phrases: `warmup, warm up, jvm|jit|java warmup|warming, jvm|jit|java warm up, jit compilation|compiler, slow start,
      new|fresh|restarted pods|replicas|instances slow|cold, first requests slow after deploy|restart|startup`,
  },
  {
    title: 'Outlier detection and faults of single replicas',
    note: 'Make one replica slow or failing, and let each caller eject it.',
    phrases: `one|single bad|slow|failing pod|replica eject|ejected, outlier per caller|sidecar, all hosts|pods ejected,
      black hole|holed|holes server|node|host|pod|replica|backend,
      blackhole|blackholed|blackholing server|node|host|pod|replica|backend,
      one|single stuck|hung|unresponsive server|node|host|pod|replica|backend`,
  },
  {
    title: 'Startup probes, endpoint delays and grace periods',
    note: 'See what a crash or release costs a whole system when Kubernetes’ controllers take their time.',
    phrases: `liveness kills|killed pod|container during|before startup|starts, stale endpoints,
      endpoint removal|propagation delay, metrics-server delay|resolution`,
  },
]
