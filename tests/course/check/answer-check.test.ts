import { expect, test } from 'vitest'
import type { ParamValues } from '../../../src/contract/param.ts'
import { checkAnswer } from '../../../src/course/check/answer-check.ts'
import { toChallengeTask } from '../../../src/course/model/challenge-task.ts'
import { system } from '../../../src/system/lab.ts'

async function check(key: string, changes: ParamValues) {
  const task = toChallengeTask(system, system.challenges.find((challenge) => challenge.key === key)!)
  const verdict = await checkAnswer(system, task, { ...task.starter, ...changes })
  expect(verdict.met).toHaveLength(task.requirements.length)
  return verdict
}

test.each<[string, ParamValues]>([
  ['autoscaling-overload', { 'orders.calls.database.propagateDeadline': true }],
  ['retry-amplification', { 'gateway.calls.orders.retry.attempts': 1, 'inventory.calls.database.retry.attempts': 1 }],
  ['cold-cache', { 'database.queue': 10 }],
  ['redelivery-backlog', { 'worker.workers': 10 }],
  ['redelivery-backlog', { 'invoices.visibilityTimeout': 120_000 }],
])('%s accepts the sensible alternative %o', async (key, changes) => {
  expect(await check(key, changes)).toMatchObject({ passed: true, text: expect.stringContaining('met every goal') })
})

test.each<[string, ParamValues, string, string | undefined]>([
  [
    'hpa-scale-down',
    { 'api.calls.recommendations.timeout': 1, 'api.calls.recommendations.optional': true },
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
