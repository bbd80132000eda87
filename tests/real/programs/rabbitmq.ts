import { randomUUID } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import type { Channel, ConsumeMessage } from 'amqplib'
import type { Millis } from '../../../src/base/units.ts'
import { parseSystem } from '../../../src/system/format/parse.ts'
import type { QueueSpec } from '../../../src/system/format/types.ts'
import { type Case, countOf, type Program, replaceRequired } from '../case.ts'
import { aptInstall, packageVersion } from '../installed.ts'
import { faultAt } from '../services.ts'
import { DRAIN } from '../simulate.ts'
import { rabbitVersion, sharedBroker } from './rabbitmq-server.ts'

const slowConsumers = `
traffic: { to: web, rate: 8 }
services:
  web: { serviceTime: 0ms, publishes: [jobs] }
  worker: { replicas: 2, workers: 2, serviceTime: 400ms, distribution: constant }
queues:
  jobs: { consumer: worker, visibilityTimeout: 3s, capacity: 20 }
faults:
  - { at: 5s, for: 15s, service: worker, slow: 4 }
`

const failingConsumers = `
traffic: { to: web, rate: 6 }
services:
  web: { serviceTime: 0ms, publishes: [jobs] }
  worker: { replicas: 2, workers: 4, serviceTime: 400ms, distribution: constant }
queues:
  jobs: { consumer: worker, visibilityTimeout: 3s, maxDeliveries: 3 }
faults:
  - { at: 5s, for: 15s, service: worker, errors: 100% }
`

/** Only quorum queues count deliveries, and only classic queues enforce their length exactly. */
const argumentsOf = ({ capacity, maxDeliveries }: QueueSpec, deadLetters: string): object => ({
  ...(capacity !== undefined && { 'x-max-length': capacity, 'x-overflow': 'reject-publish' }),
  ...(maxDeliveries !== undefined && {
    'x-queue-type': 'quorum',
    // RabbitMQ counts returns, which are one fewer than deliveries.
    'x-delivery-limit': maxDeliveries - 1,
    'x-dead-letter-exchange': '',
    'x-dead-letter-routing-key': deadLetters,
  }),
})

/**
 * Starts a worker that takes one message at a time. RabbitMQ has no visibility timeout, so after a failure the worker
 * subscribes again for its next message, and holds the failed one until that time has passed.
 */
async function subscribe(
  channel: Channel,
  queue: string,
  visibilityTimeout: Millis,
  handle: (message: ConsumeMessage) => Promise<boolean>,
): Promise<void> {
  async function consume(message: ConsumeMessage): Promise<void> {
    const timeout = delay(visibilityTimeout)
    if (await handle(message)) {
      channel.ack(message)
      return
    }
    await subscribe(channel, queue, visibilityTimeout, handle)
    await channel.cancel(message.fields.consumerTag)
    await timeout
    channel.nack(message)
  }
  await channel.consume(queue, (message) => {
    if (message) void consume(message)
  })
}

const start: Case['start'] = async (run, sandbox) => {
  const { connect } = await import('amqplib')
  const spec = parseSystem(run.text).spec!
  const declared = spec.queues![0]!
  const { name, replicas, serviceTime, workers } = spec.services.find((service) => service.name === declared.consumer)!
  const connection = await connect(await sharedBroker(sandbox))
  let hasEnded = false
  connection.on('error', (error: Error) => {
    if (!hasEnded) throw error
  })
  sandbox.defer(() => {
    hasEnded = true
  })
  const producer = await connection.createConfirmChannel()
  const queue = randomUUID()
  const deadLetters = `${queue}-dead`
  await producer.assertQueue(deadLetters)
  await producer.assertQueue(queue, { arguments: argumentsOf(declared, deadLetters) })

  let startedAt = NaN
  let redelivered = 0
  const latencies: number[] = []
  async function handle({ content, fields }: ConsumeMessage): Promise<boolean> {
    if (fields.redelivered) redelivered += 1
    await delay(serviceTime * (faultAt(spec, name, 'slow', performance.now() - startedAt) ?? 1))
    if (faultAt(spec, name, 'errors', performance.now() - startedAt) === 1) return false
    latencies.push(performance.now() - Number(content.toString()))
    return true
  }
  for (let worker = 0; worker < replicas * workers; worker += 1) {
    const channel = await connection.createChannel()
    await channel.prefetch(1)
    await subscribe(channel, queue, declared.visibilityTimeout, handle)
  }

  const publish = (): Promise<boolean> =>
    new Promise((resolve) => {
      producer.sendToQueue(queue, Buffer.from(String(performance.now())), {}, (error) => resolve(!error))
    })
  return async () => {
    startedAt = performance.now()
    const confirmed = await sandbox.replay(run.arrivals, publish)
    await delay(DRAIN)
    return {
      'jobs.rejected': countOf(confirmed, false),
      'jobs.processed': latencies.length,
      'jobs.redelivered': redelivered,
      'jobs.deadLettered': (await producer.checkQueue(deadLetters)).messageCount,
      'jobs.meanLatency': Math.round(latencies.reduce((sum, latency) => sum + latency, 0) / latencies.length),
    }
  }
}

const consumers = {
  lab: 'system',
  duration: 30_000,
  load: { probe: 'requests', stop: { 'traffic.rate': 0 } },
  start,
} satisfies Partial<Case>

export const rabbitmq: Program = {
  name: 'RabbitMQ',
  install: aptInstall('rabbitmq-server'),
  version() {
    const version = rabbitVersion()
    return version && `${version} with amqplib ${packageVersion('amqplib')}`
  },
  cases: [
    {
      ...consumers,
      title: 'Slow consumers and a bounded queue',
      set: { spec: slowConsumers },
      compare: { 'jobs.rejected': 'system', 'jobs.processed': 'system', 'jobs.meanLatency': 'system' },
      control: { title: 'one worker per replica', edit: (text) => replaceRequired(text, 'workers: 2', 'workers: 1') },
    },
    {
      ...consumers,
      title: 'Failing consumers, redelivery and dead letters',
      set: { spec: failingConsumers },
      compare: {
        'jobs.deadLettered': 'system',
        'jobs.redelivered': 'system',
        'jobs.processed': 'system',
        'jobs.meanLatency': 'system',
      },
      control: {
        title: 'one more delivery',
        edit: (text) => replaceRequired(text, 'maxDeliveries: 3', 'maxDeliveries: 4'),
      },
    },
  ],
}
