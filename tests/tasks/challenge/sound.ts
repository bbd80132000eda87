import type { SoundMutants } from '../mutant.ts'

const NEAR = 'It is close to the reference.'
const BUDGET = 'The retry budget limits the extra load.'

/** Generated answers that pass, by what they change in the reference. The reasons are model-labelled. */
export const soundAnswers: Readonly<Record<string, SoundMutants>> = {
  'circuit-breaker/outage': {
    'No call fails by chance here, so one result is enough evidence.': [/^failuresToOpen=1$/, /^probesToClose=1$/],
    'Twenty probes still close the breaker in time.': [/^probesToClose=20$/],
  },
  'circuit-breaker/client-errors': {
    'The threshold is limited to the window of ten calls.': [/^failuresToOpen=(70|100)$/],
    [NEAR]: [/^failuresToOpen=5$/],
  },
  'circuit-breaker/storm': { 'The wait reaches the same maximum sooner.': [/^openWaitGrowth=4$/] },
  'rate-limiting/bursts': {
    'Another of the limits still caps the user at 1,000 calls per minute.': [/^hybrid\w+=(1000|2000|10000)$/],
  },
  'rate-limiting/distributed': {
    'No race between gateways can exceed the limit.': [/^order=(addThenRemove|divided)$/],
  },
  'distributed-lock/pauses': {
    'The storage still learns each token before its holder works.': [
      /^guard=\w+$/,
      /^(ttl=2230 guard=service )?fencing=stamped$/,
    ],
  },
  'distributed-lock/ttl': {
    'A Kubernetes Lease has timings of its own, which meet the same goals.': [/^starter with service=lease$/],
    'More heartbeats cost only messages, which the challenge does not limit.': [/^heartbeat=30$/],
  },
  'distributed-lock/crowd': { 'Clients in a wait queue do not poll.': [/^(backoff\w*=\w+ ?)+$/] },
  'backpressure/burst': {
    'Blocking makes the burst wait at the producers too.': [/^starter with overflow=block$/],
    'Credits do not use the watermark.': [/^high=\S+$/],
  },
  'backpressure/fair': {
    'Equal credits give equal shares.': [/^reaction=credit( decrease=0\.5)?$/],
    'It is still AIMD, which uses no credits.': [/^decrease=0\.9?5$/, /^prefetch=\d+$/],
  },
  'backpressure/overload': {
    'The short queue bounds latency, whichever item is dropped.': [/^overflow=(dropOldest|codel)$/],
  },
  'autoscaling/day': {
    'The predictive policy uses no thresholds.': [/^(upper|lower)=\S+$/],
    'The spare capacity covers the slow rise during a startup.': [/^lead=(0|12000)$/],
  },
  'autoscaling/noise': {
    'It aggregates readings, and follows a real rise and fall.': [
      /^(smoothing=max )?metricWindow=60000$/,
      /^metricWindow=(1034000|408000) .*$/,
    ],
  },
  'autoscaling/spike': { 'Evaluations are 15 s apart anyway.': [/^cooldownDown=(0|2000)$/] },
  'gossip/cheap': { 'A counter sends as often as the coin does on average.': [/^interest=counter$/] },
  'gossip/detect': {
    'Probes stay frequent, and a running node refutes each suspicion in time.': [
      /^probeTimeout=(20|1200|30000)$/,
      /^indirectProbes=10$/,
      /^suspicionStretch=(1|10)$/,
    ],
  },
  'health-checks/detect': {
    'Probes are faster, and several must still fail.': [/^readyPeriod=500( readyFall=3)?$/, /^readyTimeout=100$/],
  },
  'health-checks/keep-serving': {
    'A shared outage still leaves the replicas in rotation.': [
      /^readyReads=(own|all)$/,
      /^readyPeriod=500$/,
      /^panicThreshold=0\.05$/,
    ],
  },
  'health-checks/gray': {
    'Only replicas with five errors in a row are ejected.': [/^outlierShare=1$/],
    'A replica that still fails is ejected again.': [/^outlierEjection=[13]000$/],
  },
  'thundering-herd/fresh': {
    'One client still refreshes the value before it expires.': [
      /^scope=lease$/,
      /^early=chance$/,
      /^background=false$/,
    ],
  },
  'thundering-herd/crash': { 'A lease expires as the lock does.': [/^scope=lease$/] },
  'thundering-herd/spread': { [NEAR]: [/^ttlJitter=0\.52$/] },
  'cascading-timeouts/serve': {
    'C still starts only calls that can finish.': [
      /^cancels=true( queueRoom=3133)?$/,
      /^passesDeadline=true$/,
      /^queueRoom=1000$/,
    ],
  },
  'cascading-timeouts/storm': {
    'C serves the calls that can still succeed.': [/^starter with (begins=canFinish|order=last)$/],
    'Errors are retried, but timeouts are not.': [/^starter with (retryTimeouts|perAttempt)=false$/],
    'Another strict budget, or a breaker, stops the retries.': [
      /^budget=(maxRetries|aws|aws2026)$/,
      /^(budget=\w+ )?breaker=true$/,
    ],
  },
  'cascading-timeouts/tail': { [NEAR]: [/^hedgeAfter=1[24]0$/] },
  'split-brain/reads': { 'A shorter lease tolerates more clock drift.': [/^leaseShare=0\.31$/] },
  'api-gateway/three': {
    'The balancer avoids a backend whose requests pile up.': [
      /^balance=leastConnections( tries=2)?$/,
      /^starter with choices=12$/,
      /^tryTimeout=[16]0000$/,
    ],
    [BUDGET]: [/^tries=(2|12)$/],
  },
  'api-gateway/poison': {
    'Only failed connections are retried, so a poison request reaches one backend.': [
      /^tries=12$/,
      /^(tries=2 )?balance=\w+$/,
    ],
  },
  'api-gateway/accounts': {
    'The limits are the same, and all backends are healthy.': [
      /^balance=(roundRobin|twoChoices|leastRequest|peakEwma)$/,
    ],
  },
  'deployment-controller/three-kinds': { 'It is another sequential test of the same two rates.': [/^judge=sprt$/] },
  'deployment-controller/ten-must-serve': { 'It rounds up to the same three pods.': [/^surge=0\.25$/] },
  'traffic-shaper/full-line': { 'With the exact overhead, the shaper does not outrun the modem.': [/^shapedTo=1$/] },
  'traffic-shaper/households': { 'It is another fair scheduler between the households.': [/^scheduler=(wfq|htb)$/] },
  'traffic-shaper/liar': { 'Calls keep their guaranteed rate, and borrow nothing.': [/^callsCeil=0\.\d+$/] },
  'oscillation/rest': { 'A smaller step overshoots less, so it needs a narrower band.': [/^step=1 band=5$/] },
  'push-or-pull/words': { 'Agents that watch do not poll.': [/^pullEvery=\d+( resyncEvery=3000)?$/] },
  'without-consensus/share': { 'Quotas still follow demand.': [/^asksBelow=1$/] },
  'feedback-loops/second-try': {
    'No request can time out in so short a queue.': [/^starter with room=50$/],
    [BUDGET]: [/^tries=3$/],
    'The retry is within the budget, and the challenge does not limit latency.': [/^tryAfter=30000$/],
  },
  'hierarchical-control/few-words': { 'A partitioned cell stays within the budget with any lease.': [/^lease=1\.?5$/] },
  'hierarchical-control/only-use': { 'Less headroom still lets a busy cell’s share grow.': [/^extra=0\.05$/] },
  'system/autoscaling-overload': {
    'The queue is still short enough to drain once the database recovers.': [/^database\.queue=200$/],
    'The database skips the queries that have timed out.': [
      /^starter with \S+\.(cancelOnTimeout|propagateDeadline)=true$/,
    ],
  },
  'system/hpa-scale-down': { 'With the timeout, a worker is almost always free.': [/^api\.queue=(0|1|50|100)$/] },
  'system/cold-cache': {
    'The rate limit keeps the queue short, whatever its capacity.': [/^database\.queue=(20|2000|10000)$/],
    'The database skips the queries that have timed out.': [/^starter with \S+\.cancelOnTimeout=true$/],
  },
  'system/probe-cascade': { [NEAR]: [/^api\.queue=31$/] },
  'system/expensive-operation': {
    'The rate limit keeps the queue short, whatever its capacity.': [/^web\.queue=5000$/],
  },
  'system/connection-exhaustion': {
    'Nineteen replicas with twelve connections each fit within the limit.': [/^\S+size=12 \S+maxSurge=0\.84$/],
    'Closing idle connections leaves room for the new replicas.': [/^starter with \S+\.idleTimeout=10000$/],
  },
  'system/cache-server-failure': {
    'The bulkhead keeps the queue short, whatever its capacity.': [/^database\.queue=(20|2000|10000)$/],
  },
  'system/redelivery-backlog': {
    [NEAR]: [/^invoices\.visibilityTimeout=100000$/],
    'Few workers keep each job short, so repeats end with the slowdown.': [
      /^(invoices\.visibilityTimeout=(813|5000|6761) )?worker\.workers=[145]$/,
    ],
    'The backlog moves to the database, which drains it within the timeout.': [/^worker\.workers=(400|1000)$/],
  },
}

const oneProbe = { 'It still allows one probe at a time.': [/⇒ .*in flight >= 0\.1/] }
const checksWrites = {
  'The check before each write covers a lock that was lost.': [/^(Holding --> Idle|Idle) : .* ⇒$/],
}
const waits = { 'It still waits for the action to complete.': [/⇒ Cooldown --> Stable : after 2(00)? s/] }
const ownTimer = { 'It declares a node dead by its own timer.': [/declared dead ⇒$/] }
const oneRelease = { 'The challenge has one release in each run.': [/release ⇒$/] }

/** Mutants of design challenges' references that pass. The reasons are model-labelled. */
export const soundDesigns: Readonly<Record<string, SoundMutants>> = {
  'circuit-breaker/forgive': { ...oneProbe, 'Its probes stay within the stated waste.': [/⇒ .*after 0\.2 s/] },
  'circuit-breaker/backoff': oneProbe,
  'rate-limiting/quiet': { 'The bucket is full after the first idle period.': [/^\[\*\] --> Bucket/] },
  'distributed-lock/clock': {
    ...checksWrites,
    'The margin still covers the write’s latency.': [/⇒ .*left < 10 ms/],
  },
  'distributed-lock/look': checksWrites,
  'distributed-lock/alone': { 'Fencing rejects a stale write, whatever the client does.': [/^(Holding|Idle :).* ⇒$/] },
  'autoscaling/noise': { ...waits, 'The number is the same.': [/⇒ .*0\.[28]0 /] },
  'autoscaling/spike': waits,
  'gossip/return': ownTimer,
  'gossip/group': ownTimer,
  'health-checks/last': {
    'Unlike a timeout, one response is evidence of the replica’s state.': [
      /⇒ .*fail \[in a row >= 0\.3/,
      /⇒ .* : pass$/,
    ],
  },
  'deployment-controller/back': oneRelease,
  'deployment-controller/compare': oneRelease,
  'deployment-controller/widen': {
    ...oneRelease,
    'Few requests are enough to tell 1% of errors from 31%.': [/⇒ .*requests seen >= [18]0 /],
  },
}
