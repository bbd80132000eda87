// One process of a small shop. Its work is waiting, in timers and pg_sleep, so that a busy machine changes it little.
import { once } from 'node:events'
import type * as Http from 'node:http'
import { createRequire } from 'node:module'
import { setTimeout as delay } from 'node:timers/promises'
import { trace } from '@opentelemetry/api'
import type * as Amqp from 'amqplib'
import type * as Pg from 'pg'
import type { Millis } from '../../../src/base/units.ts'
import { LOOPBACK } from '../loopback.ts'
import { createUniform } from './chance.ts'
import { CALL_TIMEOUTS, type Deployment, POOL_SIZES, POOL_TIMEOUT, type ServiceName, WORKERS } from './settings.ts'
import { startTracing } from './telemetry.ts'

type Task = () => Promise<void>

const CACHE_MISS_RATIO = 0.6
const ITEMS_PER_ORDER = 3
const QUEUE = 'receipts'

const deployment = JSON.parse(process.env['SHOP']!) as Deployment
startTracing(deployment)
const require = createRequire(import.meta.url)
const http = require('node:http') as typeof Http
const { Pool } = require('pg') as typeof Pg
const amqp = require('amqplib') as typeof Amqp

const uniform = createUniform(deployment.name)
/** Draws from a gamma distribution of shape 3, which is not one that the importer can fit. */
const draw = (mean: Millis): Millis => (-mean / 3) * Math.log((1 - uniform()) * (1 - uniform()) * (1 - uniform()))
const work = (mean: Millis): Promise<void> => delay(draw(mean))

/** Rejects unless the response is 200 and in time. The called service keeps working after a timeout. */
const call = (name: keyof typeof CALL_TIMEOUTS, method: string, path: string): Promise<void> =>
  new Promise((resolve, reject) => {
    const signal = AbortSignal.timeout(CALL_TIMEOUTS[name])
    http
      .request({ host: LOOPBACK, port: deployment.ports[name], method, path, signal }, (response) => {
        response.resume()
        if (response.statusCode === 200) resolve()
        else reject(new Error(`Status ${response.statusCode}`))
      })
      .on('error', reject)
      .end()
  })

/** Returns a function that runs a statement, whose parameter is its duration in seconds. */
function openPool(max: number): (statement: string, mean: Millis) => Promise<void> {
  const pool = new Pool({ ...deployment.database, max, connectionTimeoutMillis: POOL_TIMEOUT, idleTimeoutMillis: 0 })
  return async (statement, mean) => {
    const client = await pool.connect()
    await client.query(statement, [draw(mean) / 1000]).finally(() => client.release())
  }
}

async function openChannel(): Promise<Amqp.Channel> {
  const channel = await (await amqp.connect(deployment.broker)).createChannel()
  await channel.assertQueue(QUEUE)
  return channel
}

/** Serves routes such as `GET /products`. Requests wait for a worker in an unbounded FIFO queue. */
async function serve(routes: Readonly<Record<string, Task>>): Promise<void> {
  const waiting: (() => void)[] = []
  let busy = 0

  async function handle(task: Task): Promise<number> {
    if (busy < WORKERS[deployment.name]) busy += 1
    else await new Promise<void>((resolve) => waiting.push(resolve))
    const status = await task().then(
      () => 200,
      () => 500,
    )
    const next = waiting.shift()
    if (next) next()
    else busy -= 1
    return status
  }

  const server = http.createServer({ keepAliveTimeout: 60_000 }, ({ method, url }, response) => {
    const route = `${method} ${url}`
    const task = routes[route]
    // A web framework's instrumentation would do this.
    trace.getActiveSpan()?.updateName(route).setAttribute('http.route', url!)
    if (task) void handle(task).then((status) => response.writeHead(status).end())
    else response.writeHead(404).end()
  })
  await once(server.listen(deployment.ports[deployment.name], LOOPBACK), 'listening')
}

const services: Readonly<Record<ServiceName, Task>> = {
  web: () =>
    serve({
      'GET /product': () => work(15).then(() => call('catalog', 'GET', '/item')),
      'POST /checkout': () => work(25).then(() => call('orders', 'POST', '/orders')),
    }),

  catalog() {
    const query = openPool(POOL_SIZES.catalog)
    return serve({
      async 'GET /item'() {
        await work(20)
        if (uniform() < CACHE_MISS_RATIO) await query('SELECT pg_sleep($1 * factor) FROM slowdown', 120)
      },
    })
  },

  async orders() {
    const query = openPool(POOL_SIZES.orders)
    const channel = await openChannel()
    await serve({
      async 'POST /orders'() {
        await work(20)
        for (let item = 0; item < ITEMS_PER_ORDER; item += 1) await call('catalog', 'GET', '/item')
        await call('payments', 'POST', '/charges')
        await query('INSERT INTO orders SELECT now() FROM slowdown, pg_sleep($1 * factor)', 40)
        channel.sendToQueue(QUEUE, Buffer.from('receipt'))
      },
    })
  },

  payments: () => serve({ 'POST /charges': () => work(120) }),

  async mailer() {
    const channel = await openChannel()
    await channel.prefetch(WORKERS.mailer)
    await channel.consume(QUEUE, (message) => {
      if (message) void work(80).then(() => channel.ack(message))
    })
  },
}

await services[deployment.name]()
console.log('Service is ready')
