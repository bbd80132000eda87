import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { stringify } from 'yaml'
import { removeOperation, renameService } from '../../../src/system/format/edit.ts'
import { removeQueue, setProducer } from '../../../src/system/format/edit-queues.ts'
import { parseSystem } from '../../../src/system/format/parse.ts'
import { listWarnings } from '../../../src/system/format/warnings/index.ts'
import { writeParams } from '../../../src/system/format/write.ts'
import { compile, estimate, type Run, start } from '../run.ts'

const fixed = (serviceTime: string) => ({ serviceTime, distribution: 'constant' })
const burst = (messages: number, at = '0s') => ({ at, queue: 'jobs', burst: messages })
const consume = (worker: object, queue: object, ...faults: readonly object[]) => ({
  services: { worker },
  queues: { jobs: { consumer: 'worker', ...queue } },
  faults,
})
const read = (run: Run, ...probes: readonly string[]): number[] => probes.map((probe) => run.read(`jobs.${probe}`))

describe('closed-form results', () => {
  test('the workers of all replicas form one M/M/c queue (Erlang C)', () => {
    // c = 4 and a load of 3 give a probability of waiting of 27/53.
    const expected = 100 + ((27 / 53) * 100) / (4 - 3)
    const spec = consume({ replicas: 2, workers: 2, serviceTime: '100ms' }, { rate: 30 })
    const { error, mean } = estimate(
      [1, 2, 3, 4, 5, 6].map((seed) => start(spec, { seed }).until(400_000).read('jobs.meanLatency')),
    )
    expect(error).toBeLessThan(0.03 * expected)
    expect(Math.abs(mean - expected)).toBeLessThan(3 * error)
  })

  test('a bounded queue rejects as M/M/1/K does', () => {
    // At a load of 1, each of the states from 0 to 5 messages is equally likely.
    const run = start(consume({ workers: 1, serviceTime: '20ms' }, { rate: 50, capacity: 4 })).until(600_000)
    expect(run.read('jobs.rejected') / run.read('messages')).toBeCloseTo(1 / 6, 1.6)
  })

  test('with an error rate p and n deliveries, pⁿ are dead-lettered after p + … + pⁿ⁻¹ redeliveries each', () => {
    const run = start(consume({ errorRate: 0.5 }, { visibilityTimeout: '1s', maxDeliveries: 3 }, burst(20_000))).until(
      5000,
    )
    expect(run.read('jobs.deadLettered') / 20_000).toBeCloseTo(0.125, 2)
    expect(run.read('jobs.redelivered') / 20_000).toBeCloseTo(0.75, 1.6)
    expect(run.read('jobs.processed') + run.read('jobs.deadLettered')).toBe(20_000)
  })

  test('the autoscaler settles at the messages in flight (Little’s law) divided by its target', () => {
    const autoscaler = { metric: 'backlog', target: 5, max: 20 }
    const run = start(consume({ ...fixed('2s'), autoscaler }, { rate: 20, arrivals: 'constant' }))
    expect(run.until(100_000).read('worker.replicas')).toBe(8)
  })
})

describe('publishing', () => {
  const shop = (web: object, queue: object = {}, worker: object = { workers: 1, ...fixed('10s') }) => ({
    traffic: { to: 'web', rate: 1, arrivals: 'constant' },
    services: { web: { ...fixed('10ms'), publishes: ['jobs'], ...web }, worker },
    queues: { jobs: { consumer: 'worker', ...queue } },
  })

  test('a producer does not wait for the consumer', () => {
    const run = start(shop({})).until(5500)
    expect([run.read('succeeded'), run.read('meanLatency')]).toEqual([5, 10])
    expect(read(run, 'published', 'backlog', 'inFlight', 'oldestAge')).toEqual([5, 4, 1, 4490])
  })

  test('a full queue rejects the message and fails its request', () => {
    const run = start(shop({}, { capacity: 2 })).until(5500)
    expect([run.read('failed'), ...read(run, 'backlog', 'rejected')]).toEqual([2, 2, 2])
    expect(run.count('web-request.callFails')).toBe(2)
  })

  test('a capacity rejects the publisher and loses no message, as x-overflow: reject-publish does', () => {
    const stalled = shop({}, { capacity: 100, visibilityTimeout: '10m' }, { workers: 1, ...fixed('5m') })
    const run = start({ ...stalled, traffic: { ...stalled.traffic, rate: 10 } }).until(29_950)
    expect(['requests', 'failed', 'messagesLost'].map((probe) => run.read(probe))).toEqual([299, 198, 0])
    expect(read(run, 'inFlight', 'backlog', 'rejected')).toEqual([1, 100, 198])
  })

  test('the docs and the KEDA export say that a capacity needs x-overflow: reject-publish', () => {
    for (const page of ['system-reference', 'system-model'])
      expect(readFileSync(`docs/reference/${page}.md`, 'utf8')).toContain('`x-overflow: reject-publish`')
    const mentions = (queue: object): boolean => {
      const { simulation, lab } = start(shop({}, queue, { autoscaler: { metric: 'backlog', target: 1, max: 4 } }))
      const keda = lab.exporters.find(({ key }) => key === 'worker.keda')!
      return keda.text(simulation.params).includes('x-overflow: reject-publish')
    }
    expect([mentions({ capacity: 100 }), mentions({})]).toEqual([true, false])
  })

  test('neither a failed request nor a health probe publishes', () => {
    const run = start(shop({ errorRate: 1, livenessProbe: { period: '1s', checkDependencies: true } })).until(5500)
    expect(run.read('jobs.published')).toBe(0)
  })

  test('the calls that a health probe causes publish nothing, at any depth', () => {
    const run = start({
      traffic: { to: 'web', rate: 0 },
      services: {
        web: { readinessProbe: { period: '1s', checkDependencies: true }, calls: ['orders'] },
        orders: { publishes: ['jobs'], calls: ['stock'] },
        stock: { publishes: ['jobs'] },
        worker: {},
      },
      queues: { jobs: { consumer: 'worker' } },
    }).until(60_000)
    expect(run.read('stock.requests')).toBeGreaterThan(50)
    expect(run.read('jobs.published')).toBe(0)
  })

  test('a spike multiplies a queue’s own rate', () => {
    const run = start(consume({}, { rate: 10, arrivals: 'constant' }, { at: '1s', spike: 4 }))
    expect(run.during(1010, 2010, 'jobs.published')).toEqual([40])
  })
})

describe('delivery', () => {
  test('a failed delivery returns after the visibility timeout, counted from its start', () => {
    const errors = { at: '0s', for: '2s', service: 'worker', errors: 1 }
    const run = start(consume(fixed('1s'), { visibilityTimeout: '5s' }, errors, burst(1)))
    expect(read(run.until(4999), 'inFlight', 'redelivered')).toEqual([1, 0])
    expect(read(run.until(6000), 'processed', 'redelivered', 'meanLatency')).toEqual([1, 1, 6000])
  })

  test('the failure of an expired delivery does not fail the next delivery of its message', () => {
    // Every delivery fails after 1.5 s, when its message has been delivered again.
    const run = start(consume({ ...fixed('1500ms'), errorRate: 1 }, { visibilityTimeout: '1s' }, burst(1))).until(4900)
    expect([run.count('jobs-message.expires'), run.count('jobs-message.fails')]).toEqual([4, 0])
  })

  test('a delivery whose replica crashed returns after the visibility timeout', () => {
    const crash = { at: '500ms', for: '1s', service: 'worker', crash: 1 }
    const run = start(consume(fixed('1s'), { visibilityTimeout: '5s' }, burst(1), crash)).until(7000)
    expect(read(run, 'processed', 'meanLatency')).toEqual([1, 6000])
  })

  test('a returned message goes before newer ones', () => {
    const errors = { at: '0s', for: '1500ms', service: 'worker', errors: 1 }
    const run = start(
      consume({ workers: 1, ...fixed('1s') }, { visibilityTimeout: '2500ms' }, errors, burst(1), burst(9, '1s')),
    )
    expect(read(run.until(4000), 'redelivered', 'oldestAge')).toEqual([1, 3000])
  })

  test('a delivery that is still running is duplicated, and the first success acknowledges the message', () => {
    const run = start(consume(fixed('25s'), { visibilityTimeout: '10s' }, burst(1))).until(60_000)
    expect(read(run, 'processed', 'meanLatency', 'redelivered', 'duplicates')).toEqual([1, 25_000, 2, 2])
  })

  test.each([
    [1, 0],
    [2, 1],
  ])(
    'the first success of a message that was dead-lettered after %i deliveries is no duplicate',
    (maxDeliveries, duplicates) => {
      const run = start(consume(fixed('12s'), { visibilityTimeout: '5s', maxDeliveries }, burst(1))).until(30_000)
      expect(read(run, 'processed', 'deadLettered', 'duplicates')).toEqual([0, 1, duplicates])
    },
  )

  test('a late acknowledgement removes a message that is waiting again', () => {
    const run = start(consume({ workers: 1, ...fixed('15s') }, { visibilityTimeout: '10s' }, burst(1)))
    expect(read(run.until(12_000), 'backlog')).toEqual([1])
    expect(read(run.until(60_000), 'processed', 'redelivered', 'backlog')).toEqual([1, 0, 0])
  })

  test('a message is dead-lettered when its last delivery times out', () => {
    const run = start(consume({ errorRate: 1 }, { visibilityTimeout: '2s', maxDeliveries: 3 }, burst(1)))
    expect(read(run.until(5999), 'deadLettered')).toEqual([0])
    expect(read(run.until(6000), 'deadLettered', 'redelivered', 'inFlight')).toEqual([1, 2, 0])
  })

  test('a shorter visibility timeout applies to the deliveries that have begun', () => {
    const acts = [{ at: 1000, set: { 'jobs.visibilityTimeout': 2000 } }]
    const run = start(consume(fixed('10s'), {}, burst(1)), { acts })
    expect(run.until(2000).read('jobs.redelivered')).toBe(1)
  })

  test('consumers that join share the backlog, as with a prefetch of 1', () => {
    // One consumer takes 30 of 120 messages in 15 s, and five take the other 90 in 9 s.
    const late = { at: '0s', for: '15s', service: 'worker', crash: 4 }
    const run = start(consume({ replicas: 5, workers: 1, ...fixed('500ms') }, {}, late, burst(120)))
    expect([15_000, 24_000].map((time) => run.until(time + 1).read('jobs.processed'))).toEqual([30, 120])
  })

  test('partitions limit concurrent deliveries', () => {
    const run = start(consume({ replicas: 4, workers: 8, ...fixed('1s') }, { partitions: 3 }, burst(100))).until(5500)
    expect([run.read('worker.busy'), run.read('jobs.processed')]).toEqual([3, 15])
  })

  test('a consumer of two queues takes the oldest message of either, and runs each queue’s operation', () => {
    const run = start({
      services: { worker: { workers: 1, ...fixed('1s'), operations: { resize: { serviceTime: '2s' } } } },
      queues: { jobs: { consumer: 'worker' }, images: { consumer: 'worker', operation: 'resize' } },
      faults: [{ at: '0s', queue: 'images', burst: 2 }, burst(1, '1ms')],
    }).until(10_000)
    expect([run.read('images.meanLatency'), run.read('jobs.meanLatency')]).toEqual([3000, 4999])
  })

  test('deliveries share their replica’s pool, and a crash releases the connections', () => {
    const run = start({
      services: { worker: { serviceTime: 0, pools: { db: { size: 2 } }, calls: ['db'] }, db: fixed('1s') },
      queues: { jobs: { consumer: 'worker', visibilityTimeout: '10s' } },
      faults: [burst(6), { at: '1500ms', for: '1s', service: 'worker', crash: 1 }],
    })
    expect([run.until(500).read('worker.pools.db.waiting'), run.until(2000).read('db.connections')]).toEqual([4, 0])
    expect(read(run.until(12_500), 'processed', 'redelivered')).toEqual([6, 4])
  })

  test('a backlog that all workers take at once exhausts the memory, unless they are fewer', () => {
    const run = (workers: number): Run =>
      start(consume({ workers, ...fixed('1s'), memory: { limit: '10Mi', perRequest: '1Mi' } }, {}, burst(50))).until(
        20_000,
      )
    expect([run(50).read('worker.restarts') > 0, run(50).read('jobs.processed')]).toEqual([true, 0])
    expect([run(5).read('worker.restarts'), run(5).read('jobs.processed')]).toEqual([0, 50])
  })

  test('a replica takes no message before its process has started, even without a startup probe', () => {
    const worker = { ...fixed('1s'), startupTime: '5s', startupProbe: false }
    const run = start(consume(worker, {}, { at: '0s', for: '1s', service: 'worker', crash: 1 }, burst(1, '2s'))).until(
      20_000,
    )
    expect(read(run, 'processed', 'redelivered', 'meanLatency')).toEqual([1, 0, 5000])
  })

  test('neither a rate limit nor failed readiness stops a consumer', () => {
    const readinessProbe = { period: '1s', failureThreshold: 1, timeout: '1ms' }
    const worker = { workers: 1, ...fixed('5s'), rateLimit: { rate: 0.01 }, readinessProbe }
    const run = start(consume(worker, {}, burst(4)))
    expect(run.until(4000).read('worker.ready')).toBe(0)
    expect(run.until(21_000).read('jobs.processed')).toBe(4)
  })
})

describe('scaling on a backlog', () => {
  const autoscaler = { metric: 'backlog', target: 1, min: 0, max: 4, scaleDownWindow: '30s' }

  test('it starts from zero at its next evaluation, and returns to zero after the cooldown', () => {
    const run = start(
      consume({ replicas: 0, workers: 1, startupTime: '5s', ...fixed('10s'), autoscaler }, {}, burst(8, '20s')),
    )
    const replicas = [29, 30, 45].map((second) => run.until(1000 * second).read('worker.replicas'))
    expect(replicas).toEqual([0, 1, 4])
    expect(run.until(110_000).read('worker.replicas')).toBe(0)
    expect([run.read('jobs.processed'), run.count('status.degrades')]).toEqual([8, 0])
  })

  /** The oldest replica has finished its job when the autoscaler removes one of the two. */
  const longJobs = (worker: object, scaling: object = {}): Run =>
    start(
      consume(
        { replicas: 2, workers: 1, ...fixed('4m'), autoscaler: { ...autoscaler, ...scaling }, ...worker },
        { visibilityTimeout: '15m' },
        burst(1),
        burst(1, '2m'),
      ),
      { set: { 'worker.autoscaler.scaleDownWindow': 0 } },
    ).until(1_500_000)

  test('scaling in stops a busy worker, and its job waits for the visibility timeout', () => {
    expect(read(longJobs({}), 'processed', 'redelivered')).toEqual([2, 1])
  })

  test('sparing busy replicas prevents that', () => {
    expect(read(longJobs({}, { spareBusy: true }), 'processed', 'redelivered')).toEqual([2, 0])
  })

  test('so does a grace period that is as long as a job', () => {
    expect(read(longJobs({ terminationGracePeriod: '4m' }), 'processed', 'redelivered')).toEqual([2, 0])
  })

  test('it is exported for KEDA', () => {
    const { simulation, lab } = start(consume({ autoscaler }, { rate: 1 }))
    expect(lab.exporters.map(({ key }) => key)).toEqual(['worker.deployment', 'worker.keda'])
    expect(lab.exporters[1]!.text(simulation.params)).toMatch(
      /cooldownPeriod: 30\n {2}minReplicaCount: 0[\s\S]*queueName: jobs/,
    )
  })
})

describe('the format', () => {
  const text = `traffic: { to: web, rate: 1 }
services:
  web: { publishes: [jobs] }
  worker: { workers: 2, autoscaler: { metric: backlog, target: 50, min: 0, max: 10 }, operations: { send: {} } }
queues:
  jobs: { consumer: worker, operation: send }
faults:
  - { at: 1s, queue: jobs, burst: 5 }
`
  test.each([
    ['[jobs]', '[job]', 3, 'Unknown queue “job”. Did you mean “jobs”?'],
    ['[jobs]', '[jobs, jobs]', 3, 'Duplicate queue'],
    ['consumer: worker, operation: send', 'consumer: worker, operation: sent', 6, 'has no operation “sent”'],
    ['queues:', 'queues:\n  web: { consumer: worker }', 6, 'already a service named “web”'],
    ['queues:', 'queues:\n  other: {}', 6, 'Missing key “consumer”'],
    ['send: {}', 'send: { publishes: jobs }', 4, 'cycle: worker.send → jobs → worker.send'],
    ['consumer: worker, operation: send', 'consumer: worker, capacity: 0', 6, '“capacity”'],
    [
      'web: { publishes',
      'web: { autoscaler: { metric: backlog, max: 2 }, publishes',
      3,
      'not the “consumer” of any queue',
    ],
    ['web: { publishes', 'web: { replicas: 0, publishes', 3, '“replicas” must be at least 1'],
    ['metric: backlog, target: 50, min: 0', 'spareBusy: true', 4, '“spareBusy” applies only with “metric: backlog”'],
    ['queue: jobs, burst: 5', 'queue: jobs, slow: 5', 8, 'does not apply to a queue'],
  ])('replacing %s with %s is an error on line %i', (from, to, line, message) => {
    expect(parseSystem(text.replace(from, to)).diagnostics).toContainEqual(
      expect.objectContaining({ line, message: expect.stringContaining(message) }),
    )
  })

  test.each([
    [consume({}, {}), 'No message reaches the queue'],
    [consume({ workers: 2 }, { rate: 1, partitions: 2 }), '“partitions” has no effect'],
    [consume({ serviceTime: '1m' }, { rate: 1 }), '“visibilityTimeout” does not cover'],
    [consume({ rateLimit: { rate: 1 } }, { rate: 1 }), '“rateLimit” has no effect on messages'],
  ])('%j gets one warning', (spec, message) => {
    const written = stringify(spec)
    expect(listWarnings(written, parseSystem(written).spec!).map((warning) => warning.message)).toEqual([
      expect.stringContaining(message),
    ])
  })

  test('sliders and edits keep the text valid', () => {
    const specOf = (edited: string) => parseSystem(edited).spec!
    const written = specOf(
      writeParams(text, { 'jobs.visibilityTimeout': 5000, 'worker.autoscaler.target': 7 }, () => true),
    )
    expect([written.queues![0]!.visibilityTimeout, written.services[1]!.autoscaler!.target]).toEqual([5000, 7])
    expect(specOf(renameService(text, 'worker', 'mailer')).queues![0]!.consumer).toBe('mailer')
    expect(specOf(removeOperation(text, 'worker', 'send')).queues![0]!.operation).toBeUndefined()
    expect(specOf(setProducer(text, { service: 'worker' }, 'jobs', true)).services[1]!.publishes).toEqual(['jobs'])
    expect(removeQueue(text, 'jobs')).not.toMatch(/jobs|queues|backlog|faults/)
    expect(Object.keys(compile(removeQueue(text, 'jobs')).probes)).not.toContain('messages')
  })
})
