import { expect, test } from 'vitest'
import { describeVerdict, measureVariant } from '../../../../../src/app/features/site/symptoms/diagnosis.ts'
import type { SymptomInputs } from '../../../../../src/app/features/site/symptoms/symptom.ts'
import { describeThreshold, findThreshold } from '../../../../../src/app/features/site/symptoms/threshold.ts'
import type { SymptomKey } from '../../../../../src/app/state/routing/symptom-routes.ts'
import { createCase, diagnose, runOneSeed } from './cases.ts'

test.each<[SymptomKey, SymptomInputs]>([
  ['job-twice', { lock: 1200, job: 3600, pause: 0 }],
  ['job-twice', { lock: 3600, job: 43_200, pause: 15 }],
  ['queue-grows', { sent: 2, finished: 1, room: 100 }],
  ['queue-grows', { sent: 30_000, finished: 20_000 }],
  ['bursts', { limit: 5000, window: 86_400, burst: 10_000 }],
  ['cache-expires', { compute: 20_000, reads: 200 }],
  ['slow-service', { timeout: 300, calls: 5 }],
  ['healthy-dead', { silence: 120 }],
])('%s fails with %o and passes with the fix', async (key, inputs) => {
  const { current, fixed } = await diagnose(createCase(key, inputs))
  expect([current.verdict, fixed.verdict]).toEqual(['failed', 'fine'])
})

test.each<[SymptomInputs, string, object]>([
  [
    { sent: 120, finished: 100, room: 10_000 },
    'No message is lost yet, but the queue grows to 2,555 and will be full after about 8 min 20 s.',
    { lost: 0, peak: 2555 },
  ],
  [{ sent: 60, finished: 100, room: 12 }, 'keep up on average, but not with bursts. The queue fills', { peak: 12 }],
])('a queue with %o loses messages only when it is full', async (inputs, sentence, readings) => {
  const symptomCase = createCase('queue-grows', inputs)
  const current = await measureVariant(symptomCase, runOneSeed)
  expect(describeVerdict({ ...symptomCase, current })).toContain(sentence)
  expect(current.shown.readings).toMatchObject(readings)
})

test.each<[SymptomKey, object, 'fine' | 'failed', string]>([
  ['retries', { recovery: Infinity, forNobody: 1 }, 'failed', 'is still down: it is busy with abandoned requests'],
  ['retries', { recovery: Infinity, forNobody: 0.1 }, 'failed', 'has not recovered.'],
  ['retries', { recovery: 5000, forNobody: 1 }, 'failed', 'has failed again'],
  ['retries', { recovery: NaN, forNobody: 0 }, 'fine', 'as soon as the outage ends'],
  ['autoscaler', { actionsLastHour: 2 }, 'fine', 'stable, with 2 changes an hour'],
  [
    'cache-expires',
    { queries: 900, failed: 40, slowest: 10_000 },
    'failed',
    '900 identical queries, and 40 reads fail',
  ],
  ['healthy-dead', { falseDeaths: 20 }, 'failed', 'declared dead 20 times'],
])('the sentence of %s agrees with the readings %o', (key, readings, verdict, sentence) => {
  const { symptom, inputs } = createCase(key)
  expect(symptom.describe({ peak: 0, ...readings }, inputs)[verdict]).toContain(sentence)
})

test('a lock that outlasts a long job passes', async () => {
  const { verdict } = await measureVariant(createCase('job-twice', { lock: 46_800, job: 43_200 }), runOneSeed)
  expect(verdict).toBe('fine')
})

test('the threshold search extends to a long job', async () => {
  const symptomCase = createCase('job-twice', { lock: 1200, job: 3600, pause: 0 })
  const measured = { ...symptomCase, current: await measureVariant(symptomCase, runOneSeed) }
  expect(describeThreshold(measured, await findThreshold(measured, runOneSeed))).toMatch(/TTL of 3,600 s or less/)
})

test('inputs that the lab cannot simulate get an error instead of a verdict', async () => {
  await expect(measureVariant(createCase('two-leaders', { nodes: 5000 }), runOneSeed)).rejects.toThrow(
    /nodes=5000.*the maximum is/,
  )
  await expect(measureVariant(createCase('pods-restart', { outage: 1e6 }), runOneSeed)).rejects.toThrow(
    'needs more than 10,000,000 events',
  )
})
