import { expect, test } from 'vitest'
import { startRun } from '../../../src/experiment/condition.ts'
import { SettlingMonitor } from '../../../src/experiment/settling.ts'
import { specScenario } from '../../../src/scenario/scenario.ts'
import { compile } from '../run.ts'
import { earlyStop, throttled } from './slow-incidents.ts'

/** Returns a function that advances the system to a time in seconds. */
function watch(system: string): (seconds: number) => SettlingMonitor {
  const lab = compile(system)
  const simulation = startRun(lab, specScenario(lab))
  const monitor = new SettlingMonitor(lab, specScenario(lab).acts, simulation)
  simulation.observer = { sampled: (time) => monitor.sample(time) }
  return (seconds) => {
    simulation.advance({ time: 1000 * seconds, event: Infinity })
    return monitor
  }
}

const api = (settings: string, faults = '') =>
  `traffic: { to: api, rate: 5, timeout: 10s }\nservices: { api: { ${settings} } }\nfaults: [${faults}]`
const jobs = (queue: string, faults = '') =>
  `queues: { jobs: { consumer: worker, ${queue} } }\nservices: { worker: { workers: 1, serviceTime: 200ms } }
faults: [${faults}]`
const cached = `traffic: { to: api, rate: 5 }
services: { api: { calls: { db: { cache: { ttl: 2m, keys: 5 } } } }, db: {} }
faults: [{ at: 10s, set: { api.calls.db.cache.ttl: 1s } }]`
const brief = api('', '{ at: 20s, for: 5s, service: api, slow: 2 }')

test.each([
  ['a fault is to come', brief, 10, 'faults are not over', 35],
  ['a fault has just ended', brief, 34, 'may still react', 35],
  ['a lasting fault has just begun', api('', '{ at: 20s, service: api, slow: 2 }'), 49, 'may still react', 50],
  ['a rollout is under way', earlyStop, 40, 'rollout of api', 150],
  ['a replica starts', api('startupTime: 1m', '{ at: 5s, set: { api.replicas: 2 } }'), 60, 'still starting', 200],
  ['messages are hidden', throttled, 430, 'audits are hidden', 1200],
  [
    'a lasting fault has yet to dead-letter its first messages',
    jobs('rate: 0.2, visibilityTimeout: 5m, maxDeliveries: 1', '{ at: 5s, service: worker, errors: 100% }'),
    200,
    'jobs are hidden',
    3600,
  ],
  ['a cache holds entries with an earlier TTL', cached, 60, 'earlier TTL', 600],
  ['no work has had time to complete', jobs('rate: 0.01').replace('200ms', '20s'), 5, 'no work of worker', 3600],
  ['a backlog drains', jobs('rate: 1', '{ at: 5s, queue: jobs, burst: 400 }'), 60, 'jobs is still falling', 600],
])('a run is unsettled while %s, and settles afterwards', (_, system, open, reason, settled) => {
  const at = watch(system)
  expect(at(open).findUnsettled()?.reason).toContain(reason)
  expect(at(settled).findUnsettled()).toBeUndefined()
})

test.each([
  ['growing', 'a backlog of messages', jobs('rate: 8')],
  ['growing', 'a queue of requests', api('workers: 1, serviceTime: 400ms')],
  ['saturated', 'a service just below its capacity', api('workers: 1, serviceTime: 185ms, distribution: constant')],
  [undefined, 'a healthy service', api('')],
  [undefined, 'an overload that a queue limit holds steady', api('workers: 1, queue: 2, serviceTime: 1s')],
])('the trend is %s for %s', (kind, _, system) => {
  expect(watch(system)(120).findUnsettled()?.kind).toBe(kind)
})

test('a run must stay settled for 20 s, and for a fifth of the time since its last act', () => {
  const [short, long] = [brief, brief].map(watch)
  expect([30, 40, 50].map((time) => short!(time).staysSettled())).toEqual([false, false, true])
  expect([225, 270, 275].map((time) => long!(time).staysSettled())).toEqual([false, false, true])
})

test('the 20 s count from the last unsettled moment', () => {
  const at = watch(brief)
  expect([10, 34, 53, 54].map((time) => at(time).staysSettled())).toEqual([false, false, false, true])
})
