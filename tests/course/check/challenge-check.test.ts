import { expect, test } from 'vitest'
import { salvage } from '../../../src/base/salvage.ts'
import { formatQuantity } from '../../../src/base/units.ts'
import { labOf, specOf } from '../../../src/contract/derive.ts'
import { formatResultRange } from '../../../src/contract/goal-text.ts'
import { defaults, type ParamValues } from '../../../src/contract/param.ts'
import { toChallengeAnswer } from '../../../src/course/answers/challenge-answer.ts'
import { readOwnAnswer } from '../../../src/course/answers/saved-answer.ts'
import { progressSchema } from '../../../src/course/answers/stored-progress.ts'
import { validateAnswer } from '../../../src/course/answers/task-link.ts'
import { checkTask } from '../../../src/course/check/task-check.ts'
import { toChallengeTask } from '../../../src/course/model/challenge-task.ts'
import { findStepChart } from '../../../src/course/model/step-screen.ts'
import { readProbe } from '../../../src/experiment/condition.ts'
import { runToCondition } from '../../../src/experiment/run-to-condition.ts'
import { loadAllLabsWithTools } from '../../labs/with-tools.ts'
import { runChallenge } from './runs.ts'

const labs = await loadAllLabsWithTools()

function open(id: string, key: string) {
  const lab = labs.find((each) => each.id === id)!
  const task = toChallengeTask(lab, lab.challenges.find((each) => each.key === key) as never)
  return { lab, task, check: (changes: ParamValues) => checkTask(lab, task, { ...task.reference, ...changes }) }
}

test.each(labs)(
  'the challenges of $id offer their solutions’ settings, and name only what exists',
  ({ id, challenges }) => {
    for (const { key, fixed, explain } of challenges) {
      const { lab: base, task } = open(id, key)
      const lab = labOf(base, fixed as ParamValues)
      const controls = Object.keys(task.starter)
      expect(Object.keys(task.reference), key).toEqual(controls)
      expect(
        controls.filter((name) => name in fixed),
        key,
      ).toEqual([])
      expect(validateAnswer(base, task, task.reference).problems, key).toEqual([])
      expect(findStepChart(lab, task.screen), key).toBeDefined()
      const names = [...String(explain).matchAll(/\{(?:param\.)?(\w+)\}/g)].map(([, name = '']) => name)
      expect(
        names.filter((name) => !(name in lab.params || name in lab.probes)),
        key,
      ).toEqual([])
    }
  },
)

test.each([
  ['circuit-breaker', 'outage', { openWait: 500 }, 'Failed probes account for'],
  ['circuit-breaker', 'outage', { openWait: 20_000 }, 'It waits 20 s'],
  ['circuit-breaker', 'outage', { openWait: 15_000 }, 'a probe happened to be due'],
  ['circuit-breaker', 'outage', { openWait: 30_000 }, 'a probe happened to be due'],
  ['circuit-breaker', 'storm', { openWaitLongest: 30_000 }, 'a probe happened to be due'],
  ['health-checks', 'keep-serving', { panicThreshold: 0.72 }, 'panic threshold of 72%'],
  ['system', 'cold-cache', { 'database.rateLimit.rate': 200 }, 'cannot refill'],
])('%s %s explains the miss of %j', (id, key, changes, cause) => {
  expect(open(id, key).check(changes)).toMatchObject({ passed: false, text: expect.stringContaining(cause) })
})

test('a verdict marks each goal, and opens the run where it reached the quoted value', () => {
  const { lab, task, check } = open('circuit-breaker', 'storm')
  const { met, evidence, run } = check(task.starter)
  const { scenario, position } = run!
  const reopensAt = (at: number): number => readProbe(lab, runToCondition(lab, scenario, { at }, at)!, 'reopens')
  expect(met).toEqual([false, true, true])
  expect(evidence).toContain(`: ${reopensAt(position.time)}, but it must be at most 7`)
  expect(reopensAt(position.time - 1000)).toBeLessThan(reopensAt(position.time))
})

test.each([
  ['wasted calls', { openWait: 500 }, 10_000, 41_000],
  ['a late recovery', { openWait: 20_000 }, 45_000, 70_000],
])('a verdict on %s opens the run while the breaker is not closed', (_, changes, from, to) => {
  const { lab, check } = open('circuit-breaker', 'outage')
  const { scenario, position } = check(changes).run!
  const run = runToCondition(lab, scenario, { at: position.time }, position.time)!
  expect(position.time).toBeGreaterThan(from)
  expect(position.time).toBeLessThan(to)
  expect(run.world.audit.state).not.toBe('closed')
})

test('a drawn breaker’s recovery timeout is limited like the built-in one’s', () => {
  const { lab, check } = open('circuit-breaker', 'outage')
  const design = lab.designSlot.reference
  expect(check({ design, openWait: 7000 }).met[2]).toBe(false)
  expect(check({ design, openWait: 3500 }).met[2]).toBe(true)
})

test('a miss with other settings than the controls quotes the run instead of the challenge', () => {
  expect(open('circuit-breaker', 'outage').check({ countsTimeouts: false }).text).toMatch(/^At \d\d:/)
})

test('a stored solution opens whole, including settings that have no control', () => {
  const { lab, task, check } = open('circuit-breaker', 'outage')
  const own = { ...task.reference, windowCalls: 12 }
  const solved = { outage: { ...(defaults(lab.params) as ParamValues), ...own } }
  const { value } = salvage(progressSchema, { labs: { [lab.id]: { solved } } })
  const answer = readOwnAnswer(lab, task, value!.labs![lab.id]!)
  expect(answer).toEqual(own)
  expect(check(answer).passed).toBe(true)
})

test('an answer cannot have fixed, unknown or invalid values, or another system', () => {
  const { lab, task } = open('system', 'cold-cache')
  const other = { spec: lab.params['spec'].default, 'database.workers': 50, 'database.queue': -1, nothing: 1 }
  const { answer, problems } = validateAnswer(lab, task, other)
  expect([answer, problems.length]).toEqual([task.starter, 4])
  expect(toChallengeAnswer(lab, task, { ...other, 'database.queue': 7 })).toEqual(task.starter)
})

test('an edited system is part of the answer, and a pass with guessed values says so', () => {
  const { lab, task } = open('system', 'cold-cache')
  const spec = specOf(task.challenge.fixed as ParamValues)
    .replace('rate: 200', 'rate: 40')
    .replace('workers: 2', 'workers: 2\n    guessed: { workers: 2 }')
  const quick = toChallengeTask(lab, { ...task.challenge, seeds: [1] })
  expect(checkTask(lab, quick, toChallengeAnswer(lab, task, { spec }))).toMatchObject({
    passed: true,
    text: expect.stringContaining('1 guessed value'),
  })
})

test('a miss blames the setting that caused it, and not one that the reference shares', () => {
  expect(open('split-brain', 'timeouts').check({ electionTimeout: 120, heartbeat: 220 }).text).toContain(
    'no longer than the heartbeat interval',
  )
  const { check } = open('deployment-controller', 'three-kinds')
  expect(check({ judge: 'sprt', limit: 0.143, failureLimit: 2 }).text).toContain('The error limit of 14.3%')
  expect(check({ pause: 30_000 }).text).toContain('With pauses of 30 s')
})

test('a verdict gives the range of every goal over the test runs, also for goals that are met', () => {
  const { lab, task, check } = open('circuit-breaker', 'outage')
  const { challenge, starter } = task
  const shares = challenge.seeds.map((seed) => runChallenge(lab, challenge, starter, seed).goals[0]!.value)
  const range = [Math.min(...shares), Math.max(...shares)].map((share) => formatQuantity(share, 'share')).join(' to ')
  expect(check(starter)).toMatchObject({ met: [true, false, false], measured: [range, expect.any(String), '5 s'] })
})

test('a goal that is unfinished, or never measured, gets no value', () => {
  const { check } = open('circuit-breaker', 'outage')
  expect(check({ openWait: 600_000 }).measured?.[1]).toBe('no result in 5 of 5 runs')
  expect(check({ trip: 'consecutive', failuresToOpen: 1000 }).measured?.[2]).toBe('no result in 5 of 5 runs')
})

test('a goal that holds over a period is not described by its final value', () => {
  const { lab } = open('circuit-breaker', 'outage')
  const goal = { probe: 'p99', atMost: 100, for: 5000 }
  const held = { probe: 'p99', value: 20, passed: true }
  expect(formatResultRange(lab, goal, [held])).toBe('')
  expect(formatResultRange(lab, goal, [held, { probe: 'p99', value: 300, passed: false }])).toBe('300 ms')
})

test('a verdict on a ratio that is too low opens the run while that ratio falls', () => {
  const { lab, task, check } = open('autoscaling', 'day')
  const { scenario, position } = check({ ...task.starter, lower: 0.65 }).run!
  const shareAt = (at: number): number => readProbe(lab, runToCondition(lab, scenario, { at }, at)!, 'fastShare')
  expect(shareAt(position.time)).toBeLessThan(shareAt(position.time - 10_000))
})
