import { expect, test } from 'vitest'
import { designOf } from '../../../src/contract/design/design-slot.ts'
import type { ParamValues } from '../../../src/contract/param.ts'
import { challengeScenario, toChallengeAnswer } from '../../../src/course/answers/challenge-answer.ts'
import { readSavedValues } from '../../../src/course/answers/saved-answer.ts'
import { validateAnswer } from '../../../src/course/answers/task-link.ts'
import { checkTask } from '../../../src/course/check/task-check.ts'
import { readProbe } from '../../../src/experiment/condition.ts'
import { runToCondition } from '../../../src/experiment/run-to-condition.ts'
import { executeCheck } from '../../../src/worker/job.ts'
import { states } from '../diagram/answers.ts'
import { passes } from './answers.ts'
import { challenges, designChallenges } from './subjects.ts'

const open = (name: string) => challenges.find((each) => each.name === name)!
const openDesign = (name: string) => designChallenges.find((each) => each.name === name)!

test.each<[string, ParamValues]>([
  ['cascading-timeouts/tail', { patience: 100 }],
  ['autoscaling/day', { capacity: 2000 }],
  ['autoscaling/spike', { burstCpu: 4 }],
  ['api-gateway/accounts', { workers: 40 }],
])('an answer to %s cannot change the fact %j', (name, fact) => {
  const { lab, task } = open(name)
  expect(toChallengeAnswer(lab, task, fact)).toEqual(task.starter)
  expect(passes(lab, task, fact)).toBe(false)
})

test('every design challenge has a further run', () => {
  expect(
    designChallenges
      .filter(({ task }) => task.requirements.every(({ checks }) => checks.length === 0))
      .map(({ name }) => name),
  ).toEqual([])
})

test.each([
  ['backpressure', 'slowdown'],
  ['cascading-timeouts', 'slowShare'],
  ['deployment-controller', 'releaseGap'],
  ['deployment-controller', 'countsRejections'],
  ['feedback-loops', 'errors'],
  ['gossip', 'rumorRate'],
  ['health-checks', 'hungShare'],
  ['health-checks', 'sharedThreads'],
  ['hierarchical-control', 'loss'],
  ['split-brain', 'diskRate'],
  ['without-consensus', 'saleEvery'],
])('in %s, Play’s setting %s does not reach the run of any challenge', (id, name) => {
  for (const { lab, task } of challenges.filter((each) => each.lab.id === id)) {
    const answer = { ...task.starter, [name]: lab.params[name].max ?? true }
    expect(challengeScenario(lab, task.challenge, answer)).toEqual(challengeScenario(lab, task.challenge, task.starter))
  }
})

test('a released answer that changed a fact opens whole, and its verdict says that the value was not used', () => {
  const { lab, task } = open('autoscaling/spike')
  const answer = { ...task.starter, burstCpu: 4 }
  expect(validateAnswer(lab, task, answer)).toEqual({ answer, problems: [] })
  expect(readSavedValues(lab, task, answer).answer).toEqual(answer)
  expect(checkTask(lab, task, answer).text).toContain('“CPU limit” is part of the problem')
})

test('a request that fails quickly misses a latency goal', () => {
  const { lab, task } = open('cascading-timeouts/tail')
  const impatient = { ...task.challenge, fixed: { ...(task.challenge.fixed as ParamValues), patience: 100 } as never }
  expect(passes(lab, { ...task, challenge: impatient }, task.starter)).toBe(false)
})

const ejecting = { outliers: true, outlierShare: 1, outlierEjection: 3_600_000 }
const ignoring = { countsClientErrors: false, countsConnectionErrors: false }

test.each<[string, ParamValues, string]>([
  ['distributed-lock/pauses', { ttl: 600_000 }, 'delayed in the network'],
  ['distributed-lock/pauses', { fencing: 'published', ttl: 600_000 }, 'crashed client'],
  ['distributed-lock/pauses', { guard: 'ownClock' }, 'delayed in the network'],
  ['distributed-lock/pauses', { fencing: 'published', ttl: 100 }, 'even healthy clients'],
  ['distributed-lock/ttl', { margin: 60_000 }, 'its work is wasted'],
  ['distributed-lock/crowd', { ttl: 100 }, 'previous holder loses it'],
  ['autoscaling/noise', { lower: 0.01 }, 'a real fall in load'],
  ['circuit-breaker/client-errors', { ...ignoring, countsServerErrors: false }, 'got a 5xx'],
  ['circuit-breaker/client-errors', ignoring, 'every connection failed'],
  ['circuit-breaker/storm', { openWait: 14_000 }, 'a brief outage'],
  ['health-checks/gray', { ...ejecting, outlierErrors: 1 }, 'so are healthy ones'],
  ['circuit-breaker/outage', { failuresToOpen: 2, openWait: 3500, countsServerErrors: false }, 'got a 5xx'],
  ['health-checks/detect', { readyPeriod: 2000, readyFall: 4, readyRise: 1000 }, 'crashed a minute ago'],
  ['health-checks/gray', { outliers: true, outlierShare: 0.7, liveReads: 'none' }, 'was not restarted'],
  ['api-gateway/three', { balance: 'peakEwma', tries: 12, budget: 'none' }, 'multiply the load'],
  ['split-brain/timeouts', { electionTimeout: 400, copiesNeeded: 1 }, 'partitioned leader'],
  ['feedback-loops/second-try', { tryAfter: 60_000 }, 'only postpones retries'],
  ['health-checks/gray', ejecting, 'still gets no traffic'],
])('%s rejects %j in a further run', (name, changes, cause) => {
  const { lab, task } = open(name)
  expect(checkTask(lab, task, { ...task.defaults, ...changes })).toMatchObject({
    passed: false,
    text: expect.stringContaining(cause),
  })
})

test('a check stops at the first further run that fails, and opens it where the harm shows', async () => {
  const { lab, task } = open('distributed-lock/pauses')
  const answer = { ...task.defaults, guard: 'ownClock' }
  const verdict = checkTask(lab, task, answer)
  const { position, scenario } = verdict.run!
  expect([task.requirements.length, verdict.met]).toEqual([5, [true, true, false]])
  expect(
    readProbe(lab, runToCondition(lab, scenario, { at: position.time }, position.time)!, 'conflictsSoFar'),
  ).toBeGreaterThan(0)
  const fromWorker = await executeCheck([lab], { kind: 'check', lab: lab.id, task: task.key, answer })
  expect(JSON.stringify(fromWorker)).toContain(verdict.text)
})

test.each(['hysteresis/border', 'hysteresis/small'])('the reference of %s passes on 95 of 100 other seeds', (name) => {
  const { lab, task } = open(name)
  const seeds = Array.from({ length: 100 }, (_, index) => 200 + index)
  expect(seeds.filter((seed) => passes(lab, task, task.reference, [seed])).length).toBeGreaterThanOrEqual(95)
})

const WHOLE = /.*/s
const SILENT = /.*: silent/

test.each([
  [
    'autoscaling/spike',
    WHOLE,
    states('[*] --> Stable', 'Stable --> Done : evaluation [CPU > 80%] / add 14'),
    'doubled load',
  ],
  [
    'health-checks/last',
    WHOLE,
    states('[*] --> Healthy', 'Healthy --> Unhealthy : timeout [in a row >= 3]', 'Unhealthy : asked / out'),
    'checks keep failing',
  ],
  ['autoscaling/noise', /.*remove/, '', 'second peak ended'],
  ['autoscaling/noise', /.*: ready/, '', 'second peak has needed'],
  ['distributed-lock/clock', /left < 100 ms/, 'held > 1 s', 'through a long job'],
  ['deployment-controller/back', /5%/, '0%', 'Tolerate a few errors'],
  ['deployment-controller/back', /5%/, '25%', 'every eighth request'],
  [
    'rate-limiting/quiet',
    /request \/ tokens = (.*), last = now/,
    'request [now - last > 4 s] / tokens = $1\nBucket : request / last = now',
    'never pauses',
  ],
  ['gossip/suspect', /.*Dead.*/g, '', 'not declared it dead'],
  ['gossip/notice', SILENT, '', 'its own failed probes'],
  ['gossip/return', SILENT, '', 'its own failed probes'],
  ['gossip/group', SILENT, '', 'its own failed probes'],
  ['deployment-controller/compare', /old errors \+ 15%/, '29%', 'both versions fail'],
])('%s rejects its reference with %s replaced', (name, from, to, cause) => {
  const { lab, task } = openDesign(name)
  const design = designOf(task.reference).replace(from, to)
  expect(checkTask(lab, task, { design })).toMatchObject({ passed: false, text: expect.stringContaining(cause) })
})
