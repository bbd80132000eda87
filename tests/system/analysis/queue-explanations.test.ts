import { expect, test } from 'vitest'
import { graphToMermaid } from '../../../src/app/features/builder/system/graph/mermaid.ts'
import { listCompletions } from '../../../src/app/features/builder/system/yaml/completion.ts'
import type { Millis } from '../../../src/base/units.ts'
import { readWorstCase } from '../../../src/experiment/measure-goals.ts'
import { specScenario } from '../../../src/scenario/scenario.ts'
import { redeliveryBacklog } from '../../../src/system/examples/incidents/redelivery-backlog.ts'
import { system } from '../../../src/system/lab.ts'
import type { Command, Frame } from '../../../src/worker/protocol.ts'
import { Session } from '../../../src/worker/session.ts'
import { compile, start } from '../run.ts'
import { caption, why } from './explained.ts'

function open(text: string, until: Millis) {
  const session = new Session([system], () => 0)
  const send = (command: Command): Frame => session.handle({ ...command, id: 0 })
  send({ kind: 'open', scenario: specScenario(compile(text)) })
  send({ kind: 'go', to: { time: until, event: Infinity }, budget: 1e9, jump: true })
  function trace(request: number) {
    const result = send({ kind: 'trace', query: { request } }).trace!
    if ('error' in result) throw new Error(result.error)
    return result.trace
  }
  return { trace, list: () => send({ kind: 'requests' }).requests!.lists }
}

const shop = (queue: string, faults: string): string => `
traffic: { to: web, rate: 1, arrivals: constant }
services:
  web: { serviceTime: 10ms, distribution: constant, publishes: [jobs] }
  worker: { workers: 4, serviceTime: 1s, distribution: constant }
queues: { jobs: { consumer: worker, ${queue} } }
faults: [${faults}]`

const crashed = shop('', '{ at: 5s, service: worker, crash: 1 }')
const failing = shop('visibilityTimeout: 3s, maxDeliveries: 2', '{ at: 0s, service: worker, errors: 100% }')
const standalone = `
services: { worker: { replicas: 0, serviceTime: 1s, autoscaler: { metric: backlog, max: 1, min: 0 } } }
queues: { jobs: { consumer: worker, rate: 1, arrivals: constant } }`

const losing = '{ consumer: worker, rate: 1, arrivals: constant, visibilityTimeout: 1s, maxDeliveries: 1 }'
const threeQueues = `
services: { worker: { errorRate: 1 } }
queues: { a: ${losing}, b: ${losing}, c: ${losing} }`

test('a trace follows a request’s message through its deliveries', () => {
  const { failurePath, isComplete, spans } = open(failing, 10_000).trace(1)
  expect(spans.map(({ depth, end, outcome, start, title }) => `${depth} ${title} ${outcome} ${end - start}`)).toEqual([
    '0 Client Succeeded 10',
    '1 web Succeeded 10',
    '2 jobs Dead-lettered 6000',
    '3 worker Error 1000',
    '3 worker Error 1000',
  ])
  expect(spans[2]!.segments.map(({ activity }) => activity)).toEqual([
    'delivered',
    'invisible',
    'delivered',
    'invisible',
  ])
  expect(spans.flatMap(({ segments }) => segments).filter(({ isAbandoned }) => isAbandoned)).toEqual([])
  expect([isComplete, failurePath.at(-1)!.text]).toEqual([true, expect.stringContaining('Injected fault')])
})

test('a message from outside has a trace of its own, and is listed', () => {
  const { list, trace } = open(standalone, 30_000)
  expect(trace(1).spans[0]).toMatchObject({ title: 'jobs', outcome: 'Processed', start: 1000 })
  expect(list().all.map(({ request }) => request)).toContain(1)
})

test('the status is degraded while messages are overdue, although every request succeeds', () => {
  const run = start(crashed)
  expect([run.until(60_000).count('status.fails'), run.read('overdue')]).toEqual([0, 0])
  expect([run.until(70_000).count('status.fails'), run.read('failed')]).toEqual([1, 0])
  expect(run.read('overdue')).toBe(run.read('jobs.overdue'))
  for (const probe of ['failed', 'jobs.deadLettered'])
    expect(readWorstCase(run.lab, run.simulation, probe)).toBe(run.read('overdue'))
  expect(readWorstCase(run.lab, run.simulation, 'runP99')).toBe(run.read('runP99'))
})

test('the status does not return to healthy while redelivery feeds a backlog', () => {
  const run = start(redeliveryBacklog.spec).until(60_000)
  const recoveries = run.count('status.recovers')
  expect(run.until(150_000).count('status.recovers')).toBe(recoveries)
  expect(run.count('status.degrades')).toBe(recoveries + 1)
})

test.each([
  ['every delivery fails', 'rate: 2', '100%', 5000],
  ['every delivery of a rare message fails', 'rate: 0.05', '100%', 150_000],
  ['most deliveries fail', 'rate: 2', '80%', 30_000],
  ['a failed message has no delivery left', 'rate: 2, maxDeliveries: 1', '10%', 30_000],
])('no goal about failures is met behind a long visibility timeout if %s', (_, queue, errors, until) => {
  const text = `
services: { ok: {}, bad: {} }
queues:
  events: { consumer: ok, rate: 10 }
  payments: { consumer: bad, visibilityTimeout: 5m, ${queue} }
faults: [{ at: 0s, service: bad, errors: ${errors} }]`
  const run = start(text).until(until)
  expect(run.read('overdue')).toBeGreaterThan(0)
  expect(readWorstCase(run.lab, run.simulation, 'failed')).toBe(run.read('overdue'))
  expect(caption(text, until)).toMatch(/Failed deliveries hide \d+ messages? until the visibility timeout expires/)
})

test('a message that failed in a brief fault is overdue only after three minutes', () => {
  const run = start(shop('visibilityTimeout: 5m', '{ at: 0s, for: 5s, service: worker, errors: 100% }'))
  expect([run.until(30_000).read('overdue'), run.until(180_000).read('overdue')]).toEqual([0, 0])
  expect(run.until(190_000).read('overdue')).toBeGreaterThan(0)
})

test.each([
  [300, 0],
  [1200, 1],
])(
  'a burst of %i messages for a consumer of 10 per second degrades the status %i times before any is overdue',
  (burst, count) => {
    const run = start(`
services: { worker: { workers: 1, serviceTime: 100ms, distribution: constant } }
queues: { jobs: { consumer: worker } }
faults: [{ at: 1s, queue: jobs, burst: ${burst} }]`).until(20_000)
    expect([run.count('status.degrades'), run.read('overdue')]).toEqual([count, 0])
  },
)

test('reports say that the overdue count includes messages', () => {
  expect(compile(crashed).overdue?.label).toBe('Overdue requests and messages')
})

test.each([
  ['calls: [jobs]', 'consumer: db', /“jobs” is a queue, not a service.*“publishes”/],
  ['publishes: [db]', 'consumer: db', /“db” is a service, not a queue.*“calls”/],
  ['', 'consumer: [web, db]', /“consumer” must name one service/],
  ['route: { db: 90 }', 'consumer: db', /Write \{ weight: 90 \}/],
  ['', 'consumer: db, maxReceiveCount: 3', /Did you mean “maxDeliveries”/],
  ['pools: { db: { maximumPoolSize: 5 } }', 'consumer: db', /Did you mean “size”/],
  ['autoscaler: { metric: backlog, target: 60%, max: 3 }', 'consumer: web', /number of messages per replica/],
])('the error for { %s } and the queue { %s } says what to write', (web, queue, expected) => {
  expect(() => compile(`services: { web: { ${web} }, db: {} }\nqueues: { jobs: { ${queue} } }`)).toThrow(expected)
})

test('the status of a system without clients recovers when its queue has drained', () => {
  const run = start(`${standalone}\nfaults: [{ at: 20s, for: 100s, service: worker, crash: 1 }]`).until(200_000)
  expect(run.count('status.recovers')).toBe(1)
})

test.each([
  [
    shop('', '{ at: 0s, service: worker, crash: 1 }'),
    70_000,
    'status.fails',
    /for a worker\.\nworker had no running replica\.\nInjected fault/,
  ],
  [
    failing,
    8000,
    'jobs-message.deadLetters',
    /dead-lettered after 6 s and 2 deliveries\.\nDelivery 2 failed\.[\s\S]*Injected fault/,
  ],
  [
    shop('capacity: 2', '{ at: 0s, service: worker, crash: 1 }'),
    5000,
    'status.fails',
    /jobs was full[\s\S]*no running replica/,
  ],
  [
    redeliveryBacklog.spec.replace('visibilityTimeout: 5s', 'visibilityTimeout: 5s\n    capacity: 20'),
    40_000,
    'invoices-message.rejects',
    /Redelivery added to the load[\s\S]*calls to database[\s\S]*Injected fault/,
  ],
  [
    shop('visibilityTimeout: 3s', '{ at: 0s, service: worker, slow: 5 }'),
    4500,
    'jobs-message.expires',
    /outlasted the visibility timeout of 3 s\.\nworker spent[\s\S]*Injected fault/,
  ],
])('Why follows queued work to its cause (%#)', (text, until, part, expected) => {
  expect(why(text, until, part).join('\n')).toMatch(expected)
})

test.each([
  [
    crashed,
    30_000,
    /All requests succeeded.*Queue jobs has a growing backlog of 25 messages.*worker has no ready replica/,
  ],
  [failing, 20_000, /Queue jobs has dead-lettered 13 messages.*worker fails 100%/],
  [shop('capacity: 2', '{ at: 0s, service: worker, crash: 1 }'), 5000, /Queue jobs was full, so web could not publish/],
  [standalone, 10_000, /^\*\*Queue jobs has a backlog.*worker is scaled to zero[^.]*\.$/],
  [
    redeliveryBacklog.spec,
    120_000,
    /Queue invoices has a backlog.*database is overloaded.*Redeliveries after the visibility timeout sustain/,
  ],
  [shop('', '{ at: 0s, service: worker, errors: 100% }'), 10_000, /Many deliveries of queue jobs fail\./],
  [threeQueues, 10_000, /Queue a has dead-lettered.*Queue b has dead-lettered.*1 more queue does not keep up/],
])('a caption reports queued work (%#)', (text, until, expected) => {
  expect(caption(text, until)).toMatch(expected)
})

test('a caption says that the backlog grows while the consumer has no replica, until the queue is full', () => {
  expect(caption(crashed, 4000)).not.toContain('growing')
  expect(caption(crashed, 7500)).toMatch(/worker has no ready replica.*The backlog of jobs is growing\./)
  expect(caption(shop('capacity: 2', '{ at: 0s, service: worker, crash: 1 }'), 5000)).not.toContain('growing')
})

test('the Mermaid export draws a queue with dotted arrows', () => {
  const { lab, simulation } = start(crashed).until(10_000)
  const source = graphToMermaid(lab.views[0]!.read(simulation.world, simulation.params, simulation.now))
  expect(source).toMatch(/n3\[\["jobs<br\/?>backlog 5[\s\S]*n1 -\.->\|"1\/s"\| n3\n {2}n3 -\.->\|"0\/s"\| n2/)
})

test.each([
  ['queues:\n  jobs: { consumer: ', 'worker'],
  ['queues:\n  jobs:\n    ', 'visibilityTimeout'],
  ['  web: { publishes: [', 'first'],
  ['  web: { autoscaler: { ', 'spareBusy'],
])('completion after %j offers %s', (typed, label) => {
  const before = `${typed.startsWith('queues') ? '' : 'queues:\n  first: {}\n'}services:\n  worker: {}\n${typed}`
  expect(listCompletions(before, before.length).map((completion) => completion.label)).toContain(label)
})
