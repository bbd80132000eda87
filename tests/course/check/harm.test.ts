import { expect, test } from 'vitest'
import type { ParamValues } from '../../../src/contract/param.ts'
import { checkTask } from '../../../src/course/check/task-check.ts'
import { readProbe } from '../../../src/experiment/condition.ts'
import { runToCondition } from '../../../src/experiment/run-to-condition.ts'
import { builderChallenges, challenges } from '../../tasks/challenge/subjects.ts'

/** Checks the reference with some changes on one seed, and reads probes in the run that the verdict shows. */
function miss(name: string, changes: ParamValues) {
  const { lab, task } = [...challenges, ...builderChallenges].find((each) => each.name === name)!
  const quick = { ...task, challenge: { ...task.challenge, seeds: [1] } }
  const { passed, run } = checkTask(lab, quick, { ...task.reference, ...changes })
  expect(passed).toBe(false)
  const { position, scenario } = run!
  const read = (probe: string, at = position.time): number =>
    readProbe(lab, runToCondition(lab, scenario, { at }, at)!, probe)
  return { time: position.time, read }
}

test.each<[string, ParamValues, string]>([
  ['circuit-breaker/client-errors', { countsClientErrors: true, failuresToOpen: 5 }, 'falseOpens'],
  ['distributed-lock/pauses', { fencing: 'none' }, 'conflictsSoFar'],
  ['backpressure/burst', { reaction: 'none' }, 'lost'],
  ['split-brain/copies', { votesNeeded: 4 }, 'lost'],
])('%s with %j stops the first time that %s rises', (name, changes, probe) => {
  const { read, time } = miss(name, changes)
  expect(read(probe, time - 1)).toBe(0)
  expect(read(probe)).toBeGreaterThan(0)
})

test('a breaker that never opens is shown when the outage begins at 5 s, not at the end of the run', () => {
  const { time } = miss('circuit-breaker/client-errors', { countsConnectionErrors: false })
  expect(time).toBeGreaterThan(5000)
  expect(time).toBeLessThan(6000)
})

test('a latency that is too high is shown at its peak', () => {
  const { read, time } = miss('backpressure/overload', { capacity: 100 })
  for (const at of [10_000, 20_000, 30_000, 40_000])
    expect(read('p99', time + 100)).toBeGreaterThan(0.99 * read('p99', at))
})

test('harm that peaks just after the database has healed is shown during its outage', () => {
  const { time } = miss('health-checks/keep-serving', { panicThreshold: 0, readyPeriod: 10_000, readyFall: 3 })
  expect(time).toBeGreaterThan(50_000)
  expect(time).toBeLessThan(80_000)
})

test('a throughput is shown when it is judged, not while the senders start up', () => {
  expect(miss('traffic-shaper/households', { scheduler: 'fifo' }).time).toBe(15_000)
})

test('a rollout that is too slow is shown at its deadline', () => {
  expect(miss('system/connection-exhaustion', { 'api.rollingUpdate.maxSurge': 0.1 }).time).toBe(45_000)
})

test('a slow recovery is shown once its 5 s have passed, also with settings that the challenge does not explain', () => {
  const { read, time } = miss('circuit-breaker/outage', { failuresToOpen: 5, openWait: 5000, countsClientErrors: true })
  expect(read('timeToRecover')).toBeGreaterThan(5000)
  expect(time).toBeLessThan(46_000)
})
