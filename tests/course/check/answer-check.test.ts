import { expect, test } from 'vitest'
import { specOf } from '../../../src/contract/derive.ts'
import type { ParamValues } from '../../../src/contract/param.ts'
import { checkAnswer } from '../../../src/course/check/answer-check.ts'
import { system } from '../../../src/system/lab.ts'
import { builderChallenges } from '../../tasks/challenge/subjects.ts'

const taskOf = (key: string) => builderChallenges.find(({ name }) => name === `system/${key}`)!.task

async function check(key: string, changes: ParamValues) {
  const task = taskOf(key)
  const verdict = await checkAnswer(system, task, { ...task.starter, ...changes })
  expect(verdict.met).toHaveLength(task.requirements.length)
  return verdict
}

const alternatives: readonly [string, ParamValues][] = [
  ['autoscaling-overload', { 'orders.calls.database.propagateDeadline': true }],
  ['retry-amplification', { 'gateway.calls.orders.retry.attempts': 1, 'inventory.calls.database.retry.attempts': 1 }],
  ['cold-cache', { 'database.queue': 10 }],
  ['cache-server-failure', { 'catalog.pools.database.size': 3, 'catalog.calls.database.timeout': 1900 }],
  ['redelivery-backlog', { 'worker.workers': 10 }],
  ['redelivery-backlog', { 'invoices.visibilityTimeout': 120_000 }],
]

test.each(alternatives)('%s accepts the sensible alternative %o', async (key, changes) => {
  expect(await check(key, changes)).toMatchObject({ passed: true, text: expect.stringContaining('met every goal') })
})

test.each<[string, ParamValues, string, string | undefined]>([
  [
    'hpa-scale-down',
    { 'api.calls.recommendations.timeout': 1, 'api.calls.recommendations.optional': true, 'api.queue': 38 },
    'without a fault',
    undefined,
  ],
  ['redelivery-backlog', { 'invoices.visibilityTimeout': 3_600_000 }, 'when worker fails', 'worker.errors'],
  // Once all 160 workers are busy, a job takes 40 s on the slow database.
  ['redelivery-backlog', { 'invoices.visibilityTimeout': 30_000 }, 'lasts 3× as long', 'database.slow'],
])('%s rejects %o, which meets its goals, and shows the run', async (key, changes, condition, act) => {
  const { met, passed, run, text } = await check(key, changes)
  expect([passed, met]).toEqual([false, [true, true, true, false]])
  expect(text).toContain(condition)
  expect(run!.scenario.acts[0]?.do).toBe(act)
})

const TIMEOUT = 'orders.calls.database.timeout'
const ATTEMPTS = 'orders.calls.database.retry.attempts'

test.each<[string, ParamValues, string]>([
  ['autoscaling-overload', { 'database.queue': 2000, [TIMEOUT]: 0 }, 'when the database hangs'],
  ['autoscaling-overload', { [TIMEOUT]: 620, [ATTEMPTS]: 82 }, 'more than five queries per request'],
  [
    'retry-amplification',
    { 'gateway.calls.orders.retry.attempts': 100, 'orders.calls.inventory.retry.attempts': 100 },
    'the check stopped at',
  ],
  ['cache-server-failure', { 'catalog.calls.database.timeout': 0 }, 'when the database hangs'],
  ['cache-server-failure', { 'catalog.pools.database.size': 1 }, 'when database is 6× slower'],
  ['connection-exhaustion', { 'api.rollingUpdate.maxSurge': 0 }, 'too few replicas'],
  ['cold-cache', { 'database.queue': 0 }, 'rejects ordinary misses'],
  ['cold-cache', { 'catalog.calls.database.cache.ttl': 600_000 }, 'Users would see stale data'],
  ['autoscaling-overload', { 'orders.serviceTime': 5 }, 'a fact about the application'],
  ['cache-server-failure', { 'traffic.1.timeout': 60_000 }, 'not under your control'],
])('%s rejects its reference with %o', async (key, changes, cause) => {
  const task = taskOf(key)
  expect(await checkAnswer(system, task, { ...task.reference, ...changes })).toMatchObject({
    passed: false,
    text: expect.stringContaining(cause),
  })
})

test('a fact cannot be changed in the system’s text either', async () => {
  const task = taskOf('cold-cache')
  const spec = specOf(task.challenge.fixed as ParamValues).replace('keys: 1000', 'keys: 1000, skew: 2')
  expect((await checkAnswer(system, task, { ...task.reference, spec })).text).toContain('a fact about the application')
})
