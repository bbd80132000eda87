import { expect, test } from 'vitest'
import { run } from '../../../src/api/index.ts'
import { writeValues } from '../../../src/system/format/write.ts'
import { measureRemoved, scoreStatedWeaknesses } from '../drills/story-scores.ts'
import { earlyStop, throttled } from './slow-incidents.ts'

test('harm that moves earlier does not count as removed', async () => {
  const { position, story } = await run({ system: earlyStop }, { jobs: 1 })
  expect(story!.periods[0]!.weaknesses.map(({ settings }) => settings[0])).toEqual([
    'api.preStop',
    'web.calls.api.retry',
  ])
  expect(measureRemoved(earlyStop, { 'api.startupTime': 0 }, 1, position.time)).toBeCloseTo(0.32, 1)
})

test('the periods of one slow rollout are judged together', async () => {
  const spec = writeValues(earlyStop, { 'api.startupTime': '60s', 'traffic.rate': 5 })
  expect(await scoreStatedWeaknesses({ spec })).toMatchObject({
    isRight: true,
    note: expect.stringContaining('preStop'),
  })
})

test('each of two incidents has its own weakness', async () => {
  const system = `traffic: { to: api, rate: 5 }
services: { api: { calls: { db: { timeout: 200ms } } }, db: {} }
faults: [{ at: 5s, for: 10s, service: db, slow: 50 }, { at: 60s, for: 20s, service: api, crash: 1 }]`
  const { periods } = (await run({ system }, { jobs: 1 })).story!
  expect(periods.map(({ weaknesses }) => weaknesses[0]?.settings)).toEqual([['api.calls.db.timeout'], ['api.replicas']])
})

test('a run until settled waits for hidden messages to be dead-lettered', async () => {
  expect((await run({ system: throttled }, { until: 'settled' })).story).toMatchObject({
    settled: true,
    deadLettered: 22,
  })
})
