import { expect, test } from 'vitest'
import { run } from '../../../src/api/index.ts'
import { describeGain, summarizeFixes } from '../../../src/system/analysis/fixes/text.ts'
import { writeValues } from '../../../src/system/format/write.ts'
import { start } from '../run.ts'
import { findFixes } from './first-fix.ts'
import { deadLetters, slowDrain } from './reported-incidents.ts'

test('a story tells dead letters from late messages, and `lost` keeps its meaning', async () => {
  // A shorter outage lowers the cost. The text of the whole one is tested with the reported faults.
  const system = deadLetters.replace('for: 1h', 'for: 15m')
  const play = (set = {}) => run({ system }, { set, until: 1_500_000, jobs: 1 })
  const { probes, story } = await play()
  const deadLettered = probes['outbox.deadLettered']!
  const late = probes['outbox.late']!
  const lost = deadLettered + late
  expect(Math.min(deadLettered, late)).toBeGreaterThan(20)
  expect(story).toMatchObject({ lost, destroyed: deadLettered, deadLettered, late, waiting: 0 })
  expect(story!.periods).toMatchObject([{ deadLettered, late }])
  expect((await play({ 'outbox.maxDeliveries': 30 })).story).toMatchObject({
    lost,
    destroyed: 0,
    late: lost,
    waiting: 0,
  })
})

test('failed, late and waiting requests add up to the lost and stuck ones, for each source', async () => {
  const system = `traffic: [{ to: web, rate: 10 }, { to: api, rate: 5, timeout: 1m }]
services: { web: { calls: [db], errorRate: 10% }, db: {}, api: { calls: [db] } }
faults:
  - { at: 5s, for: 10s, service: web, cut: db }
  - { at: 20s, service: api, cut: db }`
  const { probes, story } = await run({ system }, { until: 30_000, jobs: 1 })
  const { destroyed, late, lost, sources, stuck, waiting } = story!
  expect([destroyed, destroyed + late + waiting]).toEqual([probes['failed'], lost + stuck])
  expect(sources).toMatchObject([
    { late, waiting: 0 },
    { destroyed: 0, late: 0, waiting: stuck },
  ])
  expect(Math.min(late, stuck)).toBeGreaterThan(20)
})

test('a fix whose backlog drains ranks above one that destroys messages', async () => {
  // A smaller system and fewer candidates lower the cost.
  const quarter = { 'outbox.rate': 0.25, 'enricher.workers': 2 }
  const report = await findFixes(writeValues(slowDrain, quarter), {
    seeds: 1,
    fixed: ['enricher.calls', 'enricher.pools'],
  })
  const first = report.fixes[0]!
  expect(Object.keys(first.set)).toEqual(['outbox.maxDeliveries'])
  expect(start(first.spec).until(7_200_000).read('outbox.deadLettered')).toBe(0)
  expect(summarizeFixes(report)).toMatch(/deliveries are dead-lettered or rejected in .*, [\d,]+ are processed late/)
  expect(describeGain(first, report)).toMatch(/100% fewer dead-lettered or rejected messages: 0 instead of/)
})
