import type { Millis } from '../../../../base/units.ts'
import type { Speed } from '../../../../contract/preset.ts'
import { withDisplayOptions } from '../../../../scenario/sharing/bookmark.ts'

/** A design task of one of the seven exercises, with a run that exercises the lab's solution. */
export interface ExerciseTask {
  /** The exercise and the task within it: "3.2". Links contain it, so it must not change. */
  readonly number: string
  readonly lab: string
  readonly title: string
  /** What the user should design. */
  readonly design: string
  /** What to look for while the run plays. */
  readonly watch: string
  /** The scenario, as the part of a link that follows the lab: a preset and an optional query. */
  readonly scenario: string
  /** Key of the view tab. */
  readonly view: string
  readonly speed?: Speed
  /** Settings that are listed first in the left column. */
  readonly controls: readonly string[]
  /** The transitions that `watch` describes. Tests check that all of them occur by the given time. */
  readonly shows: { readonly by: Millis; readonly parts: readonly string[] }
}

const parts = (diagram: string, keys: string): readonly string[] => keys.split(' ').map((key) => `${diagram}.${key}`)

const shortOutage = 'outage?acts=5000:kill;13000:heal'
const cyclicLoad = 'resonance?cooldownUp=60000&cooldownDown=60000'

/** All tasks in course order. */
export const tasks: readonly ExerciseTask[] = [
  {
    number: '1.1',
    lab: 'circuit-breaker',
    title: 'Circuit breaker state machine',
    design: 'Draw the Closed, Open and Half-open states, and give each transition its trigger and condition.',
    watch:
      'The backend is down from 5 s to 13 s. Failures open the breaker. Its first probe fails and reopens it, and ' +
      'later probes succeed and close it.',
    scenario: shortOutage,
    view: 'machine',
    controls: ['failuresToOpen', 'openWait', 'probesToClose'],
    shows: { by: 20_000, parts: parts('machine', 'opens tooEarly halfOpens reopens closes') },
  },
  {
    number: '1.2',
    lab: 'circuit-breaker',
    title: 'Request flow',
    design:
      'Trace one request through the breaker in each state. Decide when it calls the backend, when it gets the ' +
      'fallback, and how its result is recorded.',
    watch:
      'Requests take the Closed branch until the outage at 5 s opens the breaker. They then get the fallback, ' +
      'except for the probes that test the backend.',
    scenario: shortOutage,
    view: 'flow',
    controls: ['fallback', 'openWait'],
    shows: {
      by: 20_000,
      parts: parts('flow', 'whenClosed limitReached whenOpen standsIn waitOver probeFails probeSucceeds enoughProbes'),
    },
  },
  {
    number: '1.3',
    lab: 'circuit-breaker',
    title: 'Thread safety',
    design: 'Let several threads share one breaker. Decide which reads and writes belong in the critical section.',
    watch:
      'At first there is no lock, so threads overwrite each other’s updates and take the same probe permit twice. ' +
      'From 13 s, they wait for a lock and enter one at a time.',
    scenario: 'stampede?acts=3000:kill;11000:heal;13000:lock=true,sectionTime=1',
    view: 'threads',
    controls: ['lock', 'threads'],
    shows: { by: 18_000, parts: parts('threads', 'walksIn loses doubles waits checks counts') },
  },
  {
    number: '2.1',
    lab: 'rate-limiting',
    title: 'Rate limiting algorithms compared',
    design:
      'Compare a token bucket, a sliding window and a leaky bucket. From the state that each one stores, ' +
      'predict how it handles a burst.',
    watch:
      'All three receive the same bursts. The token bucket spends its saved tokens, the sliding window log ' +
      'rejects until old requests expire, and the leaky bucket queues requests and releases them at a constant rate.',
    scenario: 'token-bucket?showSlidingLog=true&showLeakyQueue=true',
    view: 'side',
    controls: ['capacity', 'refill', 'limit', 'window'],
    shows: { by: 15_000, parts: parts('bucket', 'allows refuses') },
  },
  {
    number: '2.2',
    lab: 'rate-limiting',
    title: 'Token bucket flow',
    design:
      'Write the steps for one request: refill by elapsed time, cap at the capacity, then take a token or reject.',
    watch:
      'Every request refills the bucket before it is checked. When a burst has drained the bucket, requests ' +
      'switch to the reject branch until a whole token has accumulated.',
    scenario: 'token-bucket?background=1',
    view: 'bucket',
    controls: ['capacity', 'refill'],
    shows: { by: 15_000, parts: parts('bucket', 'refills caps takes allows lacks refuses') },
  },
  {
    number: '2.3',
    lab: 'rate-limiting',
    title: 'Multi-user rate limiter',
    design: 'Combine per-user, per-IP and global limits, so that one user cannot use up everyone’s capacity.',
    watch:
      'One of 100 users floods the service, and the per-user limit rejects that excess first. The per-IP and ' +
      'global limits reject a few of the remaining requests.',
    scenario: 'noisy?commit=asItGoes&addressRate=6&globalRate=40&acts=',
    view: 'gates',
    controls: ['userRate', 'addressRate', 'globalRate'],
    shows: { by: 14_000, parts: parts('gates', 'allows userDenies addressDenies globalDenies') },
  },
  {
    number: '3.1',
    lab: 'distributed-lock',
    title: 'Lock acquisition',
    design:
      'Draw the messages with which a client acquires a lock with a time to live (TTL). Include the case in which ' +
      'another client holds it.',
    watch:
      'The diagram follows one of four competing clients. While the lock is held, the client backs off and ' +
      'retries. When it is free, the service grants it with a new fencing token.',
    scenario: 'contention',
    view: 'acquisition',
    controls: ['clients', 'backoff'],
    shows: { by: 15_000, parts: parts('acquisition', 'acquire held retry grant') },
  },
  {
    number: '3.2',
    lab: 'distributed-lock',
    title: 'Fencing token state machine',
    design:
      'Model the life cycle of a lock: acquired, extended, released and expired. Decide what frees it after a crash.',
    watch:
      'Holders extend the lock with heartbeats and then release it. At 5 s a holder crashes, so its lock expires ' +
      'and goes to the next client with a higher token.',
    scenario: 'contention?clients=2&workDistribution=constant&workTime=1400&acts=5000:crash',
    view: 'life',
    controls: ['ttl', 'heartbeat'],
    shows: { by: 14_000, parts: parts('life', 'acquires extends prolongs releases frees expires reclaims') },
  },
  {
    number: '3.3',
    lab: 'distributed-lock',
    title: 'Lock safety with fencing tokens',
    design: 'Show how a paused holder can corrupt data after its lock has expired, and how the storage can prevent it.',
    watch:
      'At 3 s a holder pauses past its TTL, and it writes when it resumes. The view shows that write twice: unfenced ' +
      'storage accepts it, and fenced storage rejects it because its token is too old.',
    scenario: 'fenced?acts=3000:pause',
    view: 'fencing',
    controls: ['fencing', 'ttl'],
    shows: { by: 10_000, parts: parts('storage', 'passes rejects') },
  },
  {
    number: '4.1',
    lab: 'backpressure',
    title: 'Backpressure state machine',
    design: 'Define Accepting, Pressuring and Rejecting states from the queue depth, with a high and a low watermark.',
    watch:
      'The consumer slows down at 2 s, and the queue cycles between its watermarks. From 8 s, one producer ignores ' +
      'the signal, so the queue fills and rejects items until the faults clear at 18 s.',
    scenario: 'disobedient?acts=2000:slow;8000:defy;18000:heal',
    view: 'machine',
    controls: ['high', 'low'],
    shows: { by: 18_000, parts: parts('machine', 'presses relaxes fillsUp drops eases') },
  },
  {
    number: '4.2',
    lab: 'backpressure',
    title: 'Backpressure flow',
    design: 'Connect producers, a queue and a consumer. Map the queue depth to green, yellow and red signals.',
    watch:
      'A burst at 3 s pushes the queue through the yellow band into the red one, where new items are rejected. ' +
      'The signal returns to green as the consumer drains the queue.',
    scenario: 'bands',
    view: 'flow',
    controls: ['high', 'low'],
    shows: { by: 10_000, parts: parts('flow', 'green yellow red loses tellsYellow tellsRed tellsGreen') },
  },
  {
    number: '4.3',
    lab: 'backpressure',
    title: 'Multi-level backpressure',
    design: 'Chain the application, TCP and operating system buffers, so that a slow network slows the client down.',
    watch:
      'The network slows down at 4 s. The OS buffer fills first and signals TCP, which signals the application. ' +
      'The application then slows its clients and responds with HTTP 429.',
    scenario: 'cascade',
    view: 'outbound',
    controls: ['networkRate', 'bufferSize'],
    shows: { by: 15_000, parts: parts('outbound', 'osSignals tcpSignals slowsDown tooMany') },
  },
  {
    number: '5.1',
    lab: 'autoscaling',
    title: 'Autoscaler decision flow',
    design: 'Turn a CPU reading into one of three decisions: scale up, scale down or hold. Add a cooldown check.',
    watch:
      'The load rises and falls, so readings land above, between and below the thresholds. A decision is applied ' +
      'only if no cooldown is running.',
    scenario: cyclicLoad,
    view: 'decision',
    speed: 20,
    controls: ['upper', 'lower'],
    shows: { by: 400_000, parts: parts('decision', 'above between below skips applies starts') },
  },
  {
    number: '5.2',
    lab: 'autoscaling',
    title: 'Anti-flapping state machine',
    design: 'Add a Cooldown state that keeps the autoscaler from acting again before its last action has taken effect.',
    watch:
      'Each scale-up and scale-down leads to Cooldown. The autoscaler returns to Stable only when the timer ' +
      'expires, however the load changes in the meantime.',
    scenario: cyclicLoad,
    view: 'machine',
    speed: 20,
    controls: ['cooldownUp', 'cooldownDown'],
    shows: { by: 400_000, parts: parts('machine', 'exceeds added underuses removed expires') },
  },
  {
    number: '5.3',
    lab: 'autoscaling',
    title: 'Multi-metric decision table',
    design: 'Write a table that maps CPU, memory and request rate to a number of instances to add or remove.',
    watch:
      'The table drives the autoscaler. As the load rises and falls, different rows match and add or remove instances.',
    scenario: 'resonance?policy=matrix&cooldownUp=30000&cooldownDown=30000',
    view: 'matrix',
    speed: 20,
    controls: ['heavyCpu', 'idleCpu'],
    shows: { by: 400_000, parts: parts('machine', 'added removed') },
  },
  {
    number: '6.1',
    lab: 'gossip',
    title: 'Gossip propagation',
    design:
      'Sketch how an update spreads if every informed node tells one random peer per round. Estimate the rounds needed.',
    watch:
      'One node of 1,000 starts a rumor. The informed group grows exponentially at first. Near the end, most ' +
      'messages reach nodes that already know it.',
    scenario: 'rumor?acts=',
    view: 'propagation',
    speed: 0.5,
    controls: ['fanout', 'way'],
    shows: { by: 5000, parts: parts('rumor', 'begins hears knew') },
  },
  {
    number: '6.2',
    lab: 'gossip',
    title: 'Membership merge',
    design: 'Define how two nodes merge their membership tables, so that the result does not depend on the order.',
    watch:
      'The view merges the live tables of two nodes. A node crashes at 5 s and is declared dead. Each row names ' +
      'the rule that decided it. Edit a version to change the winner.',
    scenario: 'death',
    view: 'merge',
    controls: [],
    shows: { by: 20_000, parts: parts('members', 'suspects confirms') },
  },
  {
    number: '6.3',
    lab: 'gossip',
    title: 'Failure detection timeline',
    design: 'Draw a timeline of a crashed node as each of its peers sees it: alive, suspect, then dead.',
    watch:
      'Node 0 crashes at 1 s and its heartbeats stop. Its peers suspect it after a timeout. One declares it dead, ' +
      'and the others learn that at different times.',
    scenario: 'timeline',
    view: 'detection',
    speed: 2,
    controls: ['suspectAfter', 'deadAfter'],
    shows: { by: 25_000, parts: parts('members', 'quiets expires') },
  },
  {
    number: '7.1',
    lab: 'health-checks',
    title: 'Health check aggregation',
    design: 'Combine critical and non-critical checks into one status, and choose the HTTP response for each status.',
    watch:
      'The cache fails at 2 s. It is not critical, so the status is Degraded and the response is still 200. The ' +
      'database fails at 10 s, so the status is Unhealthy and replicas leave the load balancer until both recover.',
    scenario: 'cache-down?acts=2000:cacheDown;10000:dbDown;18000:heal',
    view: 'flow',
    controls: ['cacheCritical', 'dbCritical'],
    shows: { by: 24_000, parts: parts('flow', 'saysHealthy saysDegraded saysUnhealthy takesOut letsIn') },
  },
  {
    number: '7.2',
    lab: 'health-checks',
    title: 'Health check state flow',
    design: 'A check ends in success, failure or a timeout. Decide how each result changes the state of a replica.',
    watch:
      'Checks pass at first. From 2 s the cache is down and its checks fail at once. From 6 s the database ' +
      'responds too slowly and its checks time out.',
    scenario: 'slow-database?acts=2000:cacheDown;6000:slowDb;20000:heal',
    view: 'check',
    controls: ['dbTimeout'],
    shows: { by: 20_000, parts: parts('check', 'passes fails timesOut') },
  },
  {
    number: '7.3',
    lab: 'health-checks',
    title: 'Health dashboard',
    design:
      'Lay out a matrix of services and their dependencies, and decide what the liveness, readiness and detailed ' +
      'endpoints return.',
    watch:
      'Two services each lose a dependency, at 4 s and at 14 s. One is only degraded and the other is unhealthy. ' +
      'Compare the responses of their endpoints.',
    scenario: 'cache-down',
    view: 'dashboard',
    controls: ['readyReads', 'liveReads'],
    shows: { by: 20_000, parts: parts('flow', 'saysDegraded saysUnhealthy') },
  },
]

/** Returns the URL fragment that plays the built-in mechanism of a task, with what to watch beside it. */
export const referenceRunLink = ({ number, lab, scenario, view, speed }: ExerciseTask): string =>
  `#${withDisplayOptions(`/${lab}/${scenario}`, { picture: view, speed, course: number })}`
