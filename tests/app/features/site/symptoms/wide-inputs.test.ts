import { expect, test } from 'vitest'
import { measureVariant } from '../../../../../src/app/features/site/symptoms/diagnosis.ts'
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
