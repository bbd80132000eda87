import type { Answer } from './answer.ts'

/** Answers for the API gateway, deployment controller and traffic shaper. */
export const practicalScenarios: readonly Answer[] = [
  {
    key: 'gateway-limits',
    lab: 'api-gateway',
    question: 'How do you combine per-user and global rate limits?',
    explanation:
      'Give each user a token bucket, and check it before the global one. The global limit protects the backends, ' +
      'but it rejects whoever arrives next. The **per-user limit** provides isolation: a noisy user is rejected ' +
      'before it can spend the shared tokens.',
    title: 'with both limits',
    scenario: { preset: 'noisy', set: { userRate: 20 }, keepActs: false, acts: [{ at: 3000, do: 'noisy' }] },
    baseline: { title: 'with only a global limit', set: { userRate: 0 } },
    pauseAt: { at: 12_000 },
    result:
      'One user floods the gateway. With only a global limit, {against.hurt} legitimate requests fail. With a ' +
      'per-user limit as well, **{hurt} fail**.',
    claims: [
      { value: 'globalRate', above: 0 },
      { value: 'hurt', equals: 0 },
      { value: 'against.hurt', above: 500 },
    ],
  },
  {
    key: 'gateway-routing',
    lab: 'api-gateway',
    question: 'How do you route requests by load?',
    explanation:
      'Use what the gateway can measure itself: requests in flight and recent latency. **Peak EWMA** multiplies ' +
      'the two and prefers the backend with the lower product. Round robin ignores both, so a slow backend keeps ' +
      'receiving its full share and builds a queue.',
    title: 'with peak EWMA',
    scenario: { preset: 'slow', set: { balance: 'peakEwma' } },
    baseline: { title: 'with round robin', set: { balance: 'roundRobin' } },
    pauseAt: { at: 12_000 },
    result:
      'One of six backends becomes {slowFactor} times slower. Round robin still sends it {against.watchedShare} of ' +
      'the traffic, and {against.hurt} requests fail. Peak EWMA sends it **{watchedShare}**, and {hurt} fail.',
    claims: [
      { value: 'backends', equals: 6 },
      { value: 'against.watchedShare', above: 0.15 },
      { value: 'watchedShare', below: 0.03 },
      { value: 'hurt', below: 'against.hurt', factor: 0.05 },
    ],
  },
  {
    key: 'gateway-breakers',
    lab: 'api-gateway',
    question: 'Why does each backend need its own circuit breaker?',
    explanation:
      'A breaker **per backend** takes only the failing one out of rotation, whereas a shared one would block the ' +
      'healthy ones too. It also corrects a weakness of load-based routing: a backend that fails instantly has ' +
      'nothing in flight, so it looks idle and attracts more traffic.',
    title: 'with breakers',
    scenario: { preset: 'fast-failure', set: { guard: 'breaker' } },
    baseline: { title: 'without breakers', set: { guard: 'none' } },
    pauseAt: { at: 7500 },
    result:
      'Without breakers, the broken backend attracts {against.watchedShare} of the traffic and {against.hurt} ' +
      'requests fail. With them, **{hurt} fail** and the other {usable} backends stay in rotation.',
    claims: [
      { value: 'against.watchedShare', above: 2 / 6 },
      { value: 'hurt', below: 'against.hurt', factor: 0.05 },
      { value: 'usable', equals: 5 },
    ],
  },
  {
    key: 'gateway-auth',
    lab: 'api-gateway',
    question: 'Where do authentication and authorization belong?',
    explanation:
      '**Authentication** verifies the token and rejects with 401. **Authorization** checks its scope and rejects ' +
      'with 403. Both come before routing, and the per-user limit needs a verified identity. Verification costs ' +
      'CPU, so put a cheap per-IP limit in front of it.',
    title: 'with an IP limit first',
    scenario: { preset: 'forged', set: { gateOrder: 'twoWalls', addressRate: 100 } },
    baseline: { title: 'with authentication first', set: { gateOrder: 'kong', addressRate: 0 } },
    pauseAt: { at: 12_000 },
    view: 'gates',
    result:
      'A flood of forged tokens overloads verification, and {against.hurt} legitimate requests fail. With an IP ' +
      'limit first, **{hurt} fail**. The gateway still rejects {count.gates.invalid} invalid tokens and ' +
      '{count.gates.noScope} requests that lack the scope.',
    claims: [
      { value: 'against.count.gates.overloaded', above: 0 },
      { value: 'against.hurt', above: 500 },
      { value: 'hurt', equals: 0 },
      { value: 'count.gates.invalid', above: 0 },
      { value: 'count.gates.noScope', above: 0 },
    ],
  },
  {
    key: 'rollout-steps',
    lab: 'deployment-controller',
    question: 'How do you roll out a new version gradually?',
    explanation:
      'Use a **canary release**: send a small percentage of traffic to the new version, and raise it in steps. ' +
      'Move traffic only to pods that are ready, and pause at each step long enough to measure. Smaller steps ' +
      'limit the damage of a bad version, but make every good release slower.',
    title: 'with a good version',
    scenario: { preset: 'caught', set: { newErrors: 0.005 } },
    pauseAt: { at: 270_000 },
    view: 'history',
    result:
      'A good version moves through {weight1}, {weight2} and {weight3} of the traffic. The release is **complete ' +
      'after {untilDone}**, with {refused} rejected requests.',
    claims: [
      { value: 'share', equals: 1 },
      { value: 'untilDone', above: 'param.pause', factor: 3 },
      { value: 'refused', equals: 0 },
    ],
  },
  {
    key: 'rollout-errors',
    lab: 'deployment-controller',
    question: 'How should the controller monitor error rates?',
    explanation:
      'Measure the error rate **for each version separately**, because a small canary barely moves the overall ' +
      'rate. Compare it with a limit or with the stable version at regular intervals. A canary gets few requests, ' +
      'so require a minimum sample or several failed checks before you act.',
    title: 'with a bad canary',
    scenario: { preset: 'caught' },
    pauseAt: { at: 45_000 },
    view: 'judge',
    result:
      'The canary has {share} of the traffic. Its measured error rate is **{errors2}, against {errors1}** for the ' +
      'stable version, and {badChecks} checks have failed. The overall error rate is still below the {limit} limit.',
    claims: [
      { value: 'errors2', above: 'limit' },
      { value: 'errors1', below: 'limit' },
      { value: 'badChecks', atLeast: 2 },
      // Together these bound the overall rate at 0.05 * 0.5 + 0.01.
      { value: 'share', atMost: 0.05 },
      { value: 'errors2', below: 0.5 },
      { value: 'errors1', below: 0.01 },
      { value: 'limit', equals: 0.05 },
    ],
  },
  {
    key: 'rollout-rollback',
    lab: 'deployment-controller',
    question: 'How do you roll back automatically?',
    explanation:
      'When failed checks exceed a limit, **abort the release** and route all traffic to the stable version. Keep ' +
      'the stable pods running until promotion, so that a rollback is only a routing change. A plain rolling ' +
      'update checks readiness only, so it completes even if the new version returns errors.',
    title: 'with a canary',
    scenario: { preset: 'caught' },
    baseline: { title: 'with a rolling update', set: { strategy: 'rolling' } },
    pauseAt: { at: 120_000 },
    view: 'machine',
    result:
      'The canary is **rolled back after {untilBack}** and affects {hurt} users. A rolling update gives the same ' +
      'version all traffic and has affected {against.hurt} users by {pause.time}.',
    claims: [
      { value: 'rolledBack', equals: 1 },
      { value: 'share', equals: 0 },
      { value: 'against.share', equals: 1 },
      { value: 'hurt', below: 'against.hurt', factor: 0.05 },
    ],
  },
  {
    key: 'rollout-replicas',
    lab: 'deployment-controller',
    question: 'How do you maintain the desired number of replicas?',
    explanation:
      'Run a **reconciliation loop**: compare the pods that exist with the desired count, and create or delete the ' +
      'difference. It reacts to state rather than to events, so it repairs a loss whatever the cause. Count pods ' +
      'that are still starting, or the loop creates too many.',
    title: 'after three pods die',
    scenario: { preset: 'caught', keepActs: false, acts: [{ at: 10_000, do: 'kill' }] },
    pauseAt: { at: 40_000 },
    view: 'history',
    result:
      'Three of {replicas} pods are killed at 10 s. By {pause.time}, **{available1} are available again**, and ' +
      'there were never more than {mostPods}.',
    claims: [
      { value: 'count.reconcile.replaces', atLeast: 1 },
      { value: 'available1', equals: 'replicas' },
      { value: 'mostPods', equals: 'replicas' },
    ],
  },
  {
    key: 'shaper-priority',
    lab: 'traffic-shaper',
    question: 'How do you prioritize one type of traffic?',
    explanation:
      'Classify packets into one queue per class. With **strict priority**, the scheduler always sends from the ' +
      'highest class that has a packet, so voice never waits behind an upload. ' +
      'Cap the top class, or it can starve all the others.',
    title: 'with priority queues',
    scenario: { preset: 'upload', set: { scheduler: 'priority' }, keepActs: false, acts: [{ at: 2000, do: 'upload' }] },
    baseline: { title: 'with one queue', set: { scheduler: 'fifo' } },
    pauseAt: { at: 10_000 },
    result:
      'During uploads, the 99th percentile of voice delay is {against.callP99} in a single queue and **{callP99}** ' +
      'with priority. The link is fully used in both runs.',
    claims: [
      { value: 'callP99', below: 'against.callP99', factor: 0.05 },
      { value: 'used', above: 0.99 },
      { value: 'against.used', above: 0.99 },
    ],
  },
  {
    key: 'shaper-limits',
    lab: 'traffic-shaper',
    question: 'How do you apply a bandwidth limit?',
    explanation:
      'Meter the class with a token bucket that counts bytes. A **shaper** queues packets until tokens are ' +
      'available, which adds delay. A **policer** drops them instead. TCP treats drops as congestion, so a policer ' +
      'with a small bucket holds it far below the limit.',
    title: 'with a shaper',
    scenario: { preset: 'police', set: { uploadsLimit: 'shape' } },
    baseline: { title: 'with a policer', set: { uploadsLimit: 'police' } },
    pauseAt: { at: 11_000 },
    result:
      'With a limit of {uploadsRate} Mbit/s, a shaped upload reaches **{uploadsGet} Mbit/s**. A policer with the ' +
      'same bucket lets it reach only {against.uploadsGet} Mbit/s.',
    claims: [
      { value: 'uploadsGet', above: 'uploadsRate', factor: 0.98 },
      { value: 'uploadsGet', below: 'uploadsRate', factor: 1.02 },
      { value: 'against.uploadsGet', below: 'uploadsRate', factor: 0.5 },
    ],
  },
  {
    key: 'shaper-bursts',
    lab: 'traffic-shaper',
    question: 'How do you handle bursts?',
    explanation:
      'Size the token bucket to hold a typical burst. An idle class then saves enough tokens to send it at link ' +
      'speed, and the refill rate still bounds the long-term average. In Linux HTB, raise both **burst and ' +
      'cburst**, because the rate and the ceiling each have a bucket.',
    title: 'with large buckets',
    scenario: { preset: 'burst', set: { webBurst: 100_000, webCburst: 100_000 } },
    baseline: { title: 'with small buckets', set: { webBurst: 1600, webCburst: 1600 } },
    pauseAt: { at: 19_000 },
    result:
      'With buckets that hold a whole web page, the median page loads in **{pageP50} instead of ' +
      '{against.pageP50}**, under the same rate limit.',
    claims: [
      { value: 'pageP50', below: 'against.pageP50', factor: 0.5 },
      { value: 'webCeil', equals: 'against.webCeil' },
    ],
  },
  {
    key: 'shaper-fairness',
    lab: 'traffic-shaper',
    question: 'How do you share the link fairly?',
    explanation:
      'Give each party a queue and serve the queues with **deficit round robin**, which counts bytes rather than ' +
      'packets. Choose the party carefully: fairness between connections rewards whoever opens the most of them.',
    title: 'with a queue per household',
    scenario: { preset: 'eight-to-one', set: { between: 'household' } },
    baseline: { title: 'with a queue per connection', set: { between: 'connection' } },
    pauseAt: { at: 11_000 },
    result:
      'One household opens {uploads} connections and another opens {uploadsB}. Per connection, they get ' +
      '{against.homeA} and {against.homeB} Mbit/s. Per household, they get **{homeA} and {homeB} Mbit/s**.',
    claims: [
      { value: 'against.homeA', above: 'against.homeB', factor: 7 },
      { value: 'homeA', below: 'homeB', factor: 1.1 },
      { value: 'homeB', below: 'homeA', factor: 1.1 },
    ],
  },
]
