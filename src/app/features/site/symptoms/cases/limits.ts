import { formatCount, formatDuration, formatNumber, formatQuantity, pluralize } from '../../../../../base/units.ts'
import { defineField, defineSymptom, gradeValue, SECOND } from '../symptom.ts'

/** Capacity advice aims for this utilization, because queues grow steeply above it. */
const TARGET_UTILIZATION = 0.8

const capacityFor = (load: number): number => Math.ceil(load / TARGET_UTILIZATION)

export const boundaryBurst = defineSymptom({
  lab: 'rate-limiting',
  fields: {
    limit: defineField('Rate limit', 100, 'calls per window', [2, 2000], 'limit, points or requests_per_unit', {
      min: 2,
      reason: 'the fix splits the limit between a burst and a refill',
    }),
    window: defineField('Window length', 60, 'seconds', [1, 3600], 'windowMs or duration'),
    burst: defineField('Burst size', 200, 'calls', [2, 2000, 2], '', {
      min: 2,
      step: 2,
      reason: 'half of the burst falls in each window',
    }),
  },
  setUp: ({ limit, window, burst }) => ({
    params: {
      limit,
      window: window * SECOND,
      pattern: 'straddler',
      patternCalls: burst / 2,
      patternSpread: 100,
      background: 0,
      focus: 'fixedWindow',
    },
    until: 2 * window * SECOND,
    fault: { label: 'first window', from: 0, to: window * SECOND },
  }),
  assumptions: 'All replicas share one fixed-window counter. One client sends a 200 ms burst across a window boundary.',
  chart: { probe: 'admitted', title: 'Total calls allowed' },
  metrics: { admitted: ['Allowed', ''], refused: ['Rejected', ''] },
  judge: ({ admitted }, { limit }) => gradeValue(admitted, limit + 1),
  criteria: 'A run fails when the allowed part of the burst exceeds the limit.',
  describe: ({ admitted }, { limit, window }) => ({
    failed:
      `${formatNumber(admitted)} calls are allowed at once, ` +
      `although your limit is ${formatNumber(limit)} per ${formatDuration(window * SECOND)}.`,
    fine: `${formatCount(admitted, 'calls')} ${pluralize(admitted, 'is', 'are')} allowed, which is within your limit.`,
  }),
  threshold: { field: 'burst', phrase: 'a burst of # calls', near: ['limit'] },
  fixes({ limit, window }) {
    const kong = {
      params: { focus: 'slidingCounter' },
      name: 'Sliding window',
      advice:
        'Use a sliding window. A fixed window resets its count at each boundary, so it can allow twice the limit.',
      tradeOff: 'The sliding counter is an estimate and can allow a few extra calls. It requires Kong Enterprise.',
      note: 'With several Kong nodes, set strategy: redis. With strategy: local, each node allows the full limit.',
    }
    // Capacity plus one window's refill must not exceed the limit. The lab refills whole tokens per minute.
    const capacity = Math.floor(limit / 2)
    const perMinute = Math.floor(((limit - capacity) * 60) / window)
    if (perMinute === 0) return { kong }
    const bucket = {
      params: { focus: 'tokenBucket', capacity, refill: perMinute / 60 },
      name: 'Token bucket',
      advice: `Use a bucket of ${formatCount(capacity, 'tokens')} that refills at ${formatNumber(perMinute)} per minute.`,
      tradeOff: 'No window can exceed the limit, but a steady client gets only about half of it.',
      replaces: false as const,
    }
    const envoyLocal = {
      ...bucket,
      params: { ...bucket.params, countBy: 'everyone' },
      note: 'All clients share this bucket.',
    }
    const buckets = { nginx: bucket, envoyLocal, bucket4j: bucket, goRate: bucket }
    // From 10 calls per second, the sliding estimate decays by a whole call in the burst's last 100 ms.
    return limit / window < 10 ? { kong, ...buckets } : { ...buckets, kong }
  },
  otherSystems: ({ limit }) => ({
    'express-rate-limit, rate-limiter-flexible, Envoy global':
      `These use fixed windows. If ${limit} is a hard maximum, set limit, points or ` +
      `requests_per_unit to ${Math.floor(limit / 2)}.`,
  }),
  pitfall: 'If each replica has its own counter, each allows the full limit with any algorithm. Check that first.',
})

const CUSTOMERS = 24

/** Three times the rate of an average customer. */
const customerLimit = (totalRate: number): number => Math.ceil((3 * totalRate) / CUSTOMERS)

export const noisyNeighbor = defineSymptom({
  lab: 'api-gateway',
  fields: {
    capacity: defineField('Backend capacity', 200, 'requests per second', [100, 1200, 100], '', {
      min: 100,
      step: 100,
      reason: 'each simulated backend serves 100 requests per second',
    }),
    others: defineField('Load from all other customers', 80, 'per second', [10, 1000]),
    loud: defineField('Load from the noisy customer', 240, 'per second', [1, 1000]),
  },
  setUp: ({ capacity, others, loud: noisyRate }) => ({
    params: {
      backends: capacity / 100,
      arrivalRate: others,
      users: CUSTOMERS,
      userRate: 0,
      guard: 'none',
      tries: 1,
      badTokens: 0,
      noScope: 0,
    },
    acts: [{ at: 2 * SECOND, set: { noisyRate } }],
    until: 20 * SECOND,
    fault: { label: 'noisy customer active', from: 2 * SECOND, to: 20 * SECOND },
  }),
  assumptions:
    `The other ${CUSTOMERS} customers send equal traffic. ` +
    'Requests take 40 ms and time out after 1 s. There is no rate limit.',
  chart: { probe: 'hurt', title: 'Other customers’ failed requests per second', isHarm: true },
  metrics: {
    hurtShare: ['Others’ error rate', 'share'],
    slowShare: ['Others’ requests over 250 ms', 'share'],
    limited: ['Rate limited', ''],
  },
  judge: ({ hurtShare: errorRate, slowShare }) => gradeValue(Math.max(errorRate, slowShare), 0.02, 0.05),
  criteria:
    'A run passes if under 2% of other customers’ requests fail and under 2% are slow. It fails at 5% of either.',
  describe: ({ hurtShare: errorRate, slowShare }) => ({
    failed:
      `${formatQuantity(errorRate, 'share')} of other customers’ requests fail, ` +
      `and ${formatQuantity(slowShare, 'share')} are slow.`,
    fine: 'Other customers are barely affected.',
  }),
  threshold: { field: 'loud', phrase: 'a noisy customer at #/s', near: ['capacity'] },
  describeShortfall({ capacity, others, loud: noisyRate }) {
    const load = others + Math.min(noisyRate, customerLimit(others))
    if (capacityFor(load) <= capacity) return undefined
    return `Even with a rate limit, the load is ${load} requests per second. Plan for a capacity of ${capacityFor(load)}.`
  },
  fixes({ others }) {
    const userRate = customerLimit(others)
    const fix = {
      params: { userRate, userBurst: 2 * userRate },
      name: 'Per-customer limit',
      advice: `Limit each customer to ${userRate} requests per second, about three times the average customer’s rate.`,
      tradeOff: 'Any customer above the limit gets 429 responses, even while the backends have spare capacity.',
    }
    return { envoy: fix, kong: { ...fix, params: { ...fix.params, balance: 'leastConnections' } }, nginx: fix }
  },
  otherSystems: ({ others }) => ({
    NGINX: `Use limit_req_zone with rate=${customerLimit(others)}r/s, keyed by a customer ID that clients cannot forge.`,
  }),
  pitfall: 'A single global limit protects the backends, but rejects other customers along with the noisy one.',
})

/** Runs are sized in messages so that slow queues have time to fill. */
const MESSAGES_PER_RUN = 15_000

/** Finds the consumer count and service time that best match a rate per second. */
function consumersFor(rate: number): { readonly consumers: number; readonly serviceTime: number } {
  // Whole milliseconds are too coarse for high rates.
  if (rate > 625) return { consumers: 32, serviceTime: Math.round((32 * SECOND * 1000) / rate) / 1000 }
  const choices = Array.from({ length: 32 }, (_, i) => ({
    consumers: i + 1,
    serviceTime: Math.min(Math.max(500, SECOND / rate), Math.round(((i + 1) * SECOND) / rate)),
  }))
  const error = ({ consumers, serviceTime }: (typeof choices)[number]): number =>
    Math.abs((consumers * SECOND) / serviceTime - rate)
  return choices.reduce((best, choice) => (error(choice) < error(best) ? choice : best))
}

export const queueGrowth = defineSymptom({
  lab: 'backpressure',
  fields: {
    sent: defineField('Producer rate', 120, 'per second', [1, 500]),
    finished: defineField('Total consumer capacity', 100, 'per second', [2, 500]),
    room: defineField('Queue capacity', 1000, 'messages', [100, 2000], 'RabbitMQ x-max-length, or queueCapacity'),
  },
  setUp: ({ sent, finished, room: capacity }) => ({
    params: { ...consumersFor(finished), offered: sent, capacity, reaction: 'ignore', prefetch: 32 },
    until: Math.ceil(MESSAGES_PER_RUN / Math.max(sent, finished)) * SECOND,
  }),
  assumptions:
    'Four producers sustain this rate, and a full queue rejects messages. ' +
    'Arrival and service times are random. A backpressure signal takes 200 ms to reach a producer.',
  chart: { probe: 'depth', title: 'Queue depth' },
  metrics: {
    served: ['Processed', ''],
    lost: ['Lost', ''],
    p99: ['Final latency, p99', 'ms'],
    peak: ['Peak queue depth', ''],
  },
  // Only a full queue loses messages.
  findPeak: ({ lost, peak }, { room }) => (lost > 0 ? room : peak),
  judge({ lost, peak }, { sent, finished }, params) {
    if (lost > 0) return 'failed'
    // Without more capacity, the backlog grows even if the run is too short to show it or it moves to the producers.
    const hasSameConsumers = Object.entries(consumersFor(finished)).every(([name, value]) => params[name] === value)
    return sent >= finished && hasSameConsumers ? 'caution' : gradeValue(peak, 200, Infinity)
  },
  criteria:
    'A run passes if capacity exceeds demand and the queue stays below 200 messages. It fails if a message is lost.',
  describe: ({ lost, peak }, { sent, finished, room: capacity }) => ({
    failed:
      `${sent < finished ? 'Consumers keep up on average, but not with bursts' : 'Consumers cannot keep up'}. ` +
      `The queue fills and loses ${formatCount(lost, 'messages')}.`,
    caution:
      sent > finished
        ? `No message is lost yet, but the queue grows to ${formatNumber(peak)} and will be full after about ` +
          `${formatDuration(Math.ceil(capacity / (sent - finished)) * SECOND)}.`
        : `The queue grows to ${formatCount(peak, 'messages')} and may fill.`,
    fine: 'The queue stays short, and no messages are lost.',
  }),
  threshold: { field: 'sent', phrase: 'a producer rate of #/s', near: ['finished'] },
  describeShortfall: ({ sent, finished }) =>
    sent > finished
      ? `Keeping up takes more than ${formatNumber(sent / finished)} times your current consumers. No queue setting changes that.`
      : 'Consumers have too little headroom to drain a backlog.',
  fixes({ sent, finished }) {
    const rate = Math.max(finished, capacityFor(sent))
    const backpressure = {
      advice: 'Make producers wait for the consumers. This prevents loss at the queue but does not raise throughput.',
      tradeOff: 'The backlog moves to the producers, which must buffer, drop or reject it.',
    }
    return {
      capacity: {
        params: consumersFor(rate),
        name: rate > finished ? 'More capacity' : 'Same capacity',
        advice: `Provide consumer capacity for ${rate} messages per second, which leaves headroom to drain a backlog.`,
        tradeOff: 'Consumers cost money, and their dependencies must handle the load too.',
      },
      reactiveStreams: {
        ...backpressure,
        name: 'Credit-based flow control',
        params: { reaction: 'credit', overflow: 'block' },
      },
      node: { ...backpressure, name: 'Blocking producers', params: { reaction: 'pause', overflow: 'block' } },
    }
  },
  otherSystems: () => ({
    Kafka:
      'A log has no credit and does not slow producers: lag grows until retention deletes unread messages. ' +
      'Add consumers, and at least as many partitions as there are consumers in the group.',
    RabbitMQ:
      'Add consumers. Set x-overflow to reject-publish and use publisher confirms, so that producers notice a full queue.',
  }),
  pitfall:
    'A larger queue only delays the loss and adds latency. Pausing at a watermark loses messages if the signal is late.',
})
