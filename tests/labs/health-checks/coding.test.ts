import { expect, test } from 'vitest'
import { codeScenario } from '../../../src/course/model/task-run.ts'
import { startRun } from '../../../src/experiment/condition.ts'
import { codingTask } from '../../../src/labs/health-checks/course/coding.ts'
import { healthChecks } from '../../../src/labs/health-checks/lab.ts'
import { answers } from '../../tasks/code/answers/health-checks.ts'
import { describeCodingTask } from '../../tasks/coding-contract.ts'

await describeCodingTask(healthChecks, {
  answers,
  bugs: {
    'it is always healthy': {
      replace: ["status = 'unknown'", "get status() { return 'pass' }; set status(_) {}"],
      rule: 'rise',
    },
    'it never removes': {
      replace: ["this.status = 'fail'", 'return'],
      rule: 'fall',
      says: /auth-1 has failed 3 probes/,
    },
    'it never removes a replica whose status is unknown': {
      replace: ["this.status = 'fail'", "this.status = this.status === 'unknown' ? 'unknown' : 'fail'"],
      rule: 'fall',
    },
    'one failure removes': { replace: ['=== -this.config.fall', '< 0'], rule: 'fall', says: /must not change yet/ },
    'timeouts are ignored': {
      replace: ['record(result) {', "record(result) { if (result === 'timeout') return"],
      rule: 'timeout',
    },
    'a timeout counts as a pass': { replace: ["result !== 'pass'", "result === 'fail'"], rule: 'timeout' },
    'a pass cancels only one failure': { replace: ['Math.max(0, this.streak)', 'this.streak'], rule: 'forgive' },
    'it never readmits': {
      replace: ['=== this.config.rise', "=== this.config.rise && this.status !== 'fail'"],
      rule: 'readmit',
    },
    'failures keep the passes of a removed replica': {
      replace: ['Math.min(0, this.streak) - 1', "this.status === 'fail' ? this.streak : Math.min(0, this.streak) - 1"],
      rule: 'relapse',
    },
    'a threshold is a constant': { replace: ['this.config.fall', '3'], rule: 'traffic' },
  },
})

test('only the class takes a hung replica out of rotation', () => {
  const availableWith = (answer: typeof codingTask.starter): number => {
    const run = startRun(healthChecks, codeScenario(healthChecks, codingTask.scenario, answer))
    run.advance({ time: 20_000, event: Infinity })
    return healthChecks.probes['auth']!.read(run.world as never, run.params as never, run.now)
  }
  expect([availableWith(codingTask.starter), availableWith(codingTask.reference)]).toEqual([3, 2])
})
