import { scenarioTerms } from './scenario-terms.ts'
import { systemTerms } from './system-terms.ts'
import { unmarkedTerms } from './unmarked-terms.ts'

/** A glossary entry. */
export interface GlossaryTerm {
  readonly term: string
  /** Alternative spellings and synonyms. */
  readonly also?: readonly string[]
  readonly text: string
  /** Ids of the labs that demonstrate the term. */
  readonly labs: readonly string[]
  /** Set for a word that has this meaning only in its own labs. */
  readonly isLocal?: boolean
  /** Set for a widely known word, which is marked only if its sentence has no harder ones. */
  readonly isBasic?: boolean
  /** Set for a word that is never marked, and is explained only by a tap. */
  readonly isUnmarked?: boolean
}

/** All glossary entries, in alphabetical order. */
export const glossaryTerms: readonly GlossaryTerm[] = [
  {
    term: 'arrival rate',
    also: ['arrival rates', 'request rate'],
    text: 'The number of requests that arrive per second, whether or not they are served. Also called offered load.',
    labs: ['circuit-breaker', 'rate-limiting', 'backpressure'],
  },
  {
    term: 'AIMD',
    text:
      'Additive increase, multiplicative decrease: raise a limit by a fixed step on success, and cut it by a ' +
      'factor on overload.',
    labs: ['backpressure'],
  },
  {
    term: 'anti-entropy',
    text: 'A periodic exchange in which two nodes compare their full state and repair any differences.',
    labs: ['gossip'],
  },
  {
    term: 'back-off',
    also: ['backoff', 'backs off', 'exponential backoff'],
    text: 'Waiting before a retry, usually longer after each failure, so that an overloaded service can recover.',
    labs: ['circuit-breaker', 'distributed-lock'],
  },
  {
    term: 'backpressure',
    text:
      'A signal from an overloaded consumer that makes producers slow down, ' +
      'instead of having their messages dropped.',
    labs: ['backpressure'],
  },
  {
    term: 'burst',
    also: ['bursts'],
    text: 'Many requests in a short time, well above the average rate.',
    labs: ['rate-limiting', 'traffic-shaper'],
  },
  {
    term: 'check-quorum',
    text: 'A Raft option: the leader steps down if it has not heard from a majority within an election timeout.',
    labs: ['split-brain'],
  },
  {
    term: 'circuit breaker',
    also: ['breaker'],
    text:
      'A client-side mechanism that stops calling a failing service for a while, ' +
      'then probes whether it has recovered.',
    labs: ['circuit-breaker', 'api-gateway'],
  },
  {
    term: 'cooldown',
    text:
      'A period after an action during which a controller takes no further action, ' +
      'so that the first can take effect.',
    labs: ['autoscaling', 'oscillation'],
  },
  {
    term: 'CRDT',
    also: ['CRDTs'],
    text:
      'Conflict-free replicated data type: ' +
      'replicas are updated independently and converge when merged in any order.',
    labs: ['without-consensus'],
  },
  {
    term: 'deadline',
    also: ['deadlines'],
    text:
      'The time after which a response is no longer useful. ' +
      'Propagating it lets downstream services cancel wasted work.',
    labs: ['cascading-timeouts'],
  },
  {
    term: 'drift',
    isLocal: true,
    text: 'Divergence of the actual state from the desired state, caused by crashes or manual changes.',
    labs: ['push-or-pull'],
  },
  {
    term: 'election timeout',
    text: 'How long a follower waits without hearing from a leader before it starts an election in a new term.',
    labs: ['split-brain'],
  },
  {
    term: 'escrow',
    text: 'Dividing a total among replicas in advance, so that each can spend its quota without coordination.',
    labs: ['without-consensus'],
  },
  {
    term: 'fallback',
    text: 'What a client returns when a call fails or is rejected: a cached value, a default or an explicit error.',
    labs: ['circuit-breaker'],
  },
  {
    term: 'fan-out',
    isLocal: true,
    text: 'The number of peers that a node contacts in each round.',
    labs: ['gossip'],
  },
  {
    term: 'fencing token',
    also: ['fencing tokens', 'fencing'],
    text:
      'A number that increases with every grant of a lock. Storage rejects writes with an older token, which ' +
      'blocks stale holders.',
    labs: ['distributed-lock'],
  },
  {
    term: 'flapping',
    also: ['flaps', 'flap', 'flapped'],
    text: 'Switching rapidly between states, often because each action removes the condition that triggered it.',
    labs: ['autoscaling', 'hysteresis', 'health-checks'],
  },
  {
    term: 'gain',
    isLocal: true,
    text: 'How strongly a controller responds to an error. High gain combined with delay causes oscillation.',
    labs: ['oscillation', 'autoscaling'],
  },
  {
    term: 'goodput',
    text: 'Useful throughput: the rate of successful responses that arrive while the caller is still waiting.',
    labs: ['cascading-timeouts'],
  },
  {
    term: 'gossip',
    text: 'A protocol in which each node periodically sends updates to a few random peers until all nodes have them.',
    labs: ['gossip'],
  },
  {
    term: 'half-open',
    also: ['HalfOpen'],
    text: 'The state in which a circuit breaker allows a few probe requests to test whether the service has recovered.',
    labs: ['circuit-breaker'],
  },
  {
    term: 'hysteresis',
    text:
      'Using two thresholds to prevent flapping: switch on above the upper one, ' +
      'off below the lower one, and hold in between.',
    labs: ['hysteresis', 'backpressure'],
  },
  {
    term: 'idempotent',
    text: 'An operation is idempotent if repeating it has the same effect as performing it once.',
    labs: ['gossip', 'without-consensus'],
  },
  {
    term: 'invariant',
    also: ['invariants'],
    text: 'A condition that must hold after every event. Each lab checks its invariants while it runs.',
    labs: ['circuit-breaker'],
  },
  {
    term: 'jitter',
    text: 'Random variation added to delays, so that many clients do not act at the same time.',
    labs: ['circuit-breaker', 'thundering-herd'],
  },
  {
    term: 'last write wins',
    also: ['the newest write wins'],
    text:
      'Conflict resolution that keeps the value with the later timestamp and silently discards the other, even ' +
      'if clocks are skewed.',
    labs: ['without-consensus'],
  },
  {
    term: 'lease',
    also: ['leases'],
    text: 'A time-limited grant, such as a lock or leadership, that expires unless it is renewed.',
    labs: ['distributed-lock', 'split-brain', 'hierarchical-control'],
  },
  {
    term: 'liveness',
    also: ['liveness probe'],
    text: 'A health check whose failure restarts the pod’s container. It should depend only on the process itself.',
    labs: ['health-checks'],
  },
  {
    term: 'open loop',
    also: ['open-loop'],
    text: 'A load model in which requests arrive at their own rate, however slowly the service responds.',
    labs: ['circuit-breaker'],
  },
  {
    term: 'overshoot',
    also: ['overshoots'],
    text: 'A correction so large that the controlled value passes its target.',
    labs: ['oscillation'],
  },
  {
    term: 'percentile',
    also: ['p50', 'p95', 'p99', 'percentiles'],
    text:
      'The value below which a given percentage of measurements fall. ' +
      'One request in 100 is slower than the p99 latency.',
    labs: ['circuit-breaker'],
  },
  {
    term: 'pre-vote',
    text:
      'A Raft extension: a node checks that it could win before incrementing its term, ' +
      'so it cannot disrupt a healthy leader.',
    labs: ['split-brain'],
  },
  {
    term: 'probe',
    also: ['probes', 'probing'],
    text: 'A request that tests whether a service is healthy.',
    labs: ['circuit-breaker', 'health-checks'],
  },
  {
    term: 'probe (files and CLI)',
    text: 'In scenario files and the CLI, a probe is a named metric.',
    labs: ['circuit-breaker'],
  },
  {
    term: 'quorum',
    also: ['majority'],
    text:
      'The number of nodes that must agree. ' +
      'Any two majority quorums overlap, so only one side of a partition can commit.',
    labs: ['split-brain', 'distributed-lock', 'without-consensus'],
  },
  {
    term: 'readiness',
    also: ['readiness probe'],
    text: 'A health check whose failure removes a pod from load balancing until it passes again.',
    labs: ['health-checks'],
  },
  {
    term: 'reconcile',
    also: ['reconciles', 'reconciliation', 'reconcile loop'],
    text: 'To compare the actual state with the desired state and correct the difference, in a continuous loop.',
    labs: ['deployment-controller', 'push-or-pull'],
  },
  {
    term: 'recovery timeout',
    also: ['recovery timeout'],
    text: 'How long a breaker stays open before it probes.',
    labs: ['circuit-breaker'],
  },
  {
    term: 'resync',
    text: "A periodic reconciliation against the agent's cached desired state, even if no change was received.",
    labs: ['push-or-pull'],
  },
  {
    term: 'retry storm',
    also: ['retry storms'],
    text: 'A feedback loop in which retries add load to a service that is already failing from overload.',
    labs: ['circuit-breaker', 'feedback-loops'],
  },
  {
    term: 'seed',
    also: ['seeds'],
    text: "The number that initializes a run's random number generators. The same seed and settings give the same run.",
    labs: ['circuit-breaker'],
  },
  {
    term: 'single flight',
    also: ['singleflight'],
    text:
      'Request coalescing: concurrent calls ' +
      'for one key within a process share a single execution and its result or error.',
    labs: ['thundering-herd'],
  },
  {
    term: 'sliding window',
    also: ['rolling window', 'sliding window log'],
    text: 'A window that always covers the most recent N requests or N seconds. Its log holds the time of each request.',
    labs: ['rate-limiting', 'circuit-breaker'],
  },
  {
    term: 'sloppy quorum',
    text: 'A quorum in which substitute nodes stand in for unreachable replicas. Two such quorums may not overlap.',
    labs: ['without-consensus'],
  },
  {
    term: 'split brain',
    text: 'A failure in which both sides of a network partition act as the leader.',
    labs: ['split-brain'],
  },
  {
    term: 'stale-while-revalidate',
    text: 'A cache policy that serves an expired value for a limited time while refreshing it in the background.',
    labs: ['thundering-herd'],
  },
  {
    term: 'stampede',
    also: ['thundering herd'],
    text:
      'Many clients making the same request at once, for example when a cache entry expires. ' +
      'Also called a thundering herd.',
    labs: ['thundering-herd', 'circuit-breaker'],
  },
  {
    term: 'suspicion',
    isLocal: true,
    also: ['suspect', 'suspected'],
    text: 'A grace period in which an unresponsive member can prove that it is alive before it is declared dead.',
    labs: ['gossip'],
  },
  {
    term: 'timeout',
    also: ['timeouts', 'time-out', 'time-outs', 'timed out'],
    text: 'The maximum time that a caller waits for a response. The server may still complete the work afterwards.',
    labs: ['cascading-timeouts', 'circuit-breaker'],
  },
  {
    term: 'token bucket',
    text:
      'A rate limiter that adds tokens at a steady rate up to a capacity. ' +
      'Each request takes a token or is rejected.',
    labs: ['rate-limiting', 'traffic-shaper'],
  },
  {
    term: 'TTL',
    text: 'Time to live: how long a cache entry or a lock remains valid.',
    labs: ['distributed-lock', 'thundering-herd'],
  },
  {
    term: 'virtual time',
    text: "The simulation's clock. It can be sped up, paused and rewound, and results never depend on real time.",
    labs: ['circuit-breaker'],
  },
  {
    term: 'watermark',
    also: ['watermarks', 'high watermark', 'low watermark'],
    text: 'A queue depth threshold. Backpressure starts above the high watermark and stops below the low watermark.',
    labs: ['backpressure'],
  },
  {
    term: 'windup',
    text: "Growth of a controller's integral term while its output is saturated, which causes overshoot afterwards.",
    labs: ['oscillation'],
  },
  {
    term: 'XFetch',
    text:
      'Probabilistic early expiration: ' +
      'readers refresh a cached value with a probability that rises as its expiry nears.',
    labs: ['thundering-herd'],
  },
  ...scenarioTerms,
  ...systemTerms,
  ...unmarkedTerms.map((entry) => ({ ...entry, isUnmarked: true })),
].sort((a, b) => a.term.localeCompare(b.term, 'en'))
