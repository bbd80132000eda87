import { expect, test } from 'vitest'
import { readCaption } from '../../../src/explain/caption.ts'
import type { GraphData } from '../../../src/system/view-data.ts'
import { duplicatedJobs, killedJobs, longJobs, scaledInJobs, smallSourceDown, stalledRollout } from '../harm-cases.ts'
import { type Run, start } from '../run.ts'
import { caption, why } from './explained.ts'
import { reconnectHerd } from './fix-cases.ts'

function causesOf({ lab, simulation: { now, params, world } }: Run): string {
  const { calls, services } = lab.views![0]!.read(world, params, now) as GraphData
  return [...services, ...calls]
    .filter(({ role }) => role.kind === 'cause')
    .map(({ role, scope }) => `${scope}: ${role.text}`)
    .join(', ')
}

const ejecting = `
traffic: { to: web, rate: 20 }
services:
  web:
    calls:
      app: { outlierDetection: { consecutiveErrors: 1, baseEjectionTime: 10s, maxEjectionPercent: 100%, panicThreshold: 0 } }
  app: { replicas: 2 }
faults: [{ at: 10s, for: 500ms, service: app, errors: 100% }]`

const scalingUp = `
traffic: { to: api, rate: 30, timeout: 2s }
services: { api: { replicas: 2, cores: 1, serviceTime: 30ms, startupTime: 2m, autoscaler: { max: 4 } } }
faults: [{ at: 10s, service: api, slow: 3 }]`

const draining = `
traffic:
  - { to: app, rate: 1 }
  - { to: app, operation: stream, rate: 6/min }
services:
  app:
    terminationGracePeriod: 5h
    livenessProbe: { checkDependencies: true }
    readinessProbe: { checkDependencies: true }
    calls: [db]
    operations: { stream: { serviceTime: 1h } }
  db: {}
faults: [{ at: 1m, for: 1m, service: db, crash: 1 }]`

const hidden = `
services: { w: { workers: 8, serviceTime: 200ms, calls: [db] }, db: {} }
queues: { q: { consumer: w, rate: 5, visibilityTimeout: 12h } }
faults: [{ at: 10s, for: 60s, service: db, errors: 20% }]`

test.each([
  ['a small source', smallSourceDown, 20, 65, 'checkout: crashed', /requests to checkout failed.*no ready replica/],
  [
    'a very rare source',
    smallSourceDown.replace('rate: 60', 'rate: 2').replace('rate: 0.3', 'rate: 2/min'),
    70,
    200,
    'checkout: crashed',
    /requests to checkout failed.*no ready replica/,
  ],
  ['long jobs', longJobs(), 1800, 3600, 'encoder: overloaded', /backlog of \d+ messages.*encoder is overloaded/],
  ['killed jobs', killedJobs(), 240, 3000, 'w: jobs killed', /2 messages that will be overdue.*killed 2 jobs/],
  ['jobs killed by scale-in', scaledInJobs, 780, 1500, 'w: jobs killed', /killed 2 jobs/],
  ['duplicates', duplicatedJobs(), 600, 1800, 'q: visibility timeout', /56 duplicates\*\* among \d+ messages.*outlast/],
  [
    'hidden messages',
    hidden,
    120,
    300,
    'db: started here, q: visibility timeout',
    /overdue messages.*until the visibility timeout/,
  ],
  [
    'a stalled rollout',
    stalledRollout(),
    130,
    600,
    'api: rollout stalled',
    /stalled with 2 replicas.*CrashLoopBackOff/,
  ],
  ['ejections', ejecting, 14, 19, 'web.calls.app: replicas ejected', /has ejected 2 of 2 replicas/],
  [
    'a slowdown while replicas are added',
    scalingUp,
    20,
    60,
    'api: slow',
    /timed out\. Service api is 3× slower than usual\.$/,
  ],
  ['a long drain', draining, 200, 600, 'app: draining, db: started here', /cannot restart while it drains 8 requests/],
])('the graph and the caption name the cause of %s', (_, spec, from, to, cause, text) => {
  const run = start(spec)
  const seen = new Set<string>()
  for (let step = 0; step <= 20; step += 1) seen.add(causesOf(run.until(1000 * from + 50 * step * (to - from))))
  expect([...seen]).toEqual([cause])
  const shown = readCaption(run.lab, run.simulation as never)
  expect(shown.text).toMatch(text)
  expect(shown.text).not.toContain('restarts')
  expect(shown.tone).not.toBe('fine')
  expect(run.read(`${cause.replace('db: started here, ', '').split(':')[0]}.causeTime`)).toBeGreaterThanOrEqual(
    1000 * (to - from),
  )
})

test('a caption gives the bound that late successes exceeded', () => {
  const spec = `
traffic: { to: api, rate: 10 }
services: { api: { calls: [db] }, db: {} }
faults: [{ at: 10s, for: 20s, service: api, cut: db }]`
  expect(caption(spec, 31_000)).toMatch(/\d+ of \d+ requests succeeded too late.*after more than 5 s/)
})

test('a caption names a reconnect herd during and between its waves, but not clients that are spread out', () => {
  for (const time of [31_000, 35_000]) expect(caption(reconnectHerd, time)).toContain('thundering herd')
  const spread = reconnectHerd.replace('service: api, cut: auth', 'service: auth, errors: 100%')
  expect(caption(spread, 15_000)).not.toContain('herd')
})

test('timeouts that a slowdown caused are not blamed on the timeout once it has ended', () => {
  const run = start(`traffic: { to: web, rate: 5 }
services: { web: { calls: { db: { timeout: 400ms } } }, db: { serviceTime: 100ms, distribution: constant } }
faults: [{ at: 5s, for: 10s, service: db, slow: 10 }]`)
  const seen = Array.from({ length: 20 }, (_, second) => causesOf(run.until(10_000 + 1000 * second)))
  expect([...new Set(seen)]).toEqual(['db: slow', ''])
})

test('a caption says what the run has not seen yet', () => {
  expect(caption(smallSourceDown, 2000)).toContain('No request to checkout has completed yet.')
  expect(caption(longJobs(), 60_000)).toContain('Too little work has completed to judge the system.')
})

test('Why explains a small source that is down', () => {
  expect(why(smallSourceDown, 20_000, 'status.losesWork').at(-1)).toContain('checkout')
})
