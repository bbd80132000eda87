import { expect, test } from 'vitest'
import { designOf } from '../../src/contract/design/design-slot.ts'
import { checkTask } from '../../src/course/check/task-check.ts'
import type { DiagramTask } from '../../src/course/model/course-task.ts'
import { withDesignChallenges } from '../../src/course/model/design-challenge.ts'
import { loadLab } from '../../src/labs/catalog.ts'

/** Checks a design challenge's starter or reference, after an optional replacement. */
async function check(id: string, key: string, answer: 'starter' | 'reference', from: string | RegExp = '', to = '') {
  const lab = (await loadLab(id))!
  const task = withDesignChallenges(lab, []).find((each) => each.key === key) as DiagramTask
  const design = designOf(task[answer]).replace(from, to)
  return { ...checkTask(lab, task, { design }), titles: task.requirements.map(({ title }) => title) }
}

test('each goal has its own status, and the verdict gives the cause and the value of a miss', async () => {
  expect(await check('backpressure', 'busy', 'starter')).toMatchObject({
    titles: [
      'Total items lost: none',
      'Items served: at least 2,000',
      'Signal changes: at most 50',
      'Consumer utilization: at least 98%',
    ],
    met: [true, true, true, false],
    text: expect.stringMatching(/^The arrow from Pressuring to Accepting .* green too late/),
    evidence: expect.stringMatching(/^Consumer utilization: 9\d\.\d%, but it must be at least 98%. 10 of 10 test runs/),
  })
})

test('the goal that most runs miss decides, although an earlier one is missed too', async () => {
  const slow = [/recent failures >= 8(.*)after 2 s/s, 'failures in a row >= 4$1after 60 s'] as const
  expect(await check('circuit-breaker', 'forgive', 'reference', ...slow)).toMatchObject({
    met: [false, true, false],
    evidence: expect.stringMatching(/^Calls rejected while the backend was up/),
  })
})

test('a short recovery timeout does not excuse false trips', async () => {
  expect(await check('circuit-breaker', 'forgive', 'starter', 'after 2 s', 'after 0.3 s')).toMatchObject({
    met: [false, true, true],
    text: expect.stringContaining('fired on an occasional error'),
  })
})

test('a fixed timer is told that it probes too often, and every goal has its values', async () => {
  expect(await check('circuit-breaker', 'backoff', 'starter')).toMatchObject({
    met: [false, false, true],
    measured: [/^\d+ to \d+$/, /% to .*%$/, /% to .*%$/].map((range) => expect.stringMatching(range)),
    text: 'The arrow from Open to HalfOpen (after 2 s) starts a probe too often while the backend is down.',
  })
})

test('a breaker that opens on chance errors is told which arrow fired, and on what', async () => {
  expect((await check('circuit-breaker', 'forgive', 'starter')).text).toContain(
    'The arrow from Closed to Open (a call fails, if at least 3 failed in a row) fired on an occasional error',
  )
})

test.each([
  [' / wait = 1 s', '', 'The variable “wait” starts at zero and stays there, so its timer ends at once.'],
  ['after wait', 'after 2 s', 'The variable “wait” has no effect, because no timer or condition uses it.'],
])('the verdict on a backoff with “%s” changed to “%s” leads with the variable', async (from, to, cause) => {
  expect((await check('circuit-breaker', 'backoff', 'reference', from, to)).text.slice(0, cause.length)).toBe(cause)
})

test('a design that passes meets every goal', async () => {
  expect(await check('backpressure', 'lossless', 'reference')).toMatchObject({ passed: true, met: [true, true] })
})

test('an infinite loop leaves every goal unjudged', async () => {
  const { met, text } = await check('backpressure', 'lossless', 'reference', '< capacity', '>= capacity')
  expect([met, text]).toEqual([undefined, expect.stringContaining('infinite loop')])
})

test.each([
  ['back', 'a bad release reached all users. It fails 30% of requests, and the stable version 0%.', '', ''],
  ['compare', 'rolled back a good release. It fails 12% of requests, and the stable version 12%.', '', ''],
  ['widen', 'A bad release was still running', '', ''],
  ['widen', 'A good release had not been promoted', '>= 100', '>= 20'],
])('the verdict on a release in “%s” says: %s', async (key, cause, from, to) => {
  expect((await check('deployment-controller', key, 'starter', from, to)).text).toContain(cause)
})
