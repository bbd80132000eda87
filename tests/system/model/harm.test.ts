import { describe, expect, test } from 'vitest'
import { defaults } from '../../../src/contract/param.ts'
import { harmProbes, readHarm } from '../../../src/contract/system/harm.ts'
import { duplicatedJobs, killedJobs, longJobs, smallSourceDown, stalledRollout } from '../harm-cases.ts'
import { type Run, start } from '../run.ts'

const MINUTE = 60_000
const HOUR = 60 * MINUTE

function statusOf({ lab, simulation: { now, params, world } }: Run): string {
  return lab.diagrams.find(({ key }) => key === 'status')!.highlight(world, params, now).current[0]!
}

/** The statuses that a run shows between two times, read every `step`. */
function statuses(run: Run, from: number, to: number, step = 1000): readonly string[] {
  const seen = new Set<string>()
  for (let time = from; time <= to; time += step) seen.add(statusOf(run.until(time)))
  return [...seen]
}

const responseOf = ({ lab }: Run) => lab.faultResponse!(defaults(lab.params) as never)
const harmOf = (run: Run) => readHarm(responseOf(run).workloads, (probe) => run.read(probe))

describe('traffic sources', () => {
  test('a small one that is down is not hidden by a large one', () => {
    const run = start(smallSourceDown)
    expect(statuses(run, 11_000, 65_000)).toEqual(['degraded'])
    const harm = harmOf(run)
    expect(harm.workloads.map(({ lost, name }) => [name, lost])).toEqual([
      ['requests to shop', 0],
      ['requests to checkout', 18],
    ])
    expect(harm.worst).toBeCloseTo(18 / 19)
    expect(harm.score).toBeGreaterThan(0.2)
    expect(Object.keys(run.lab.probes)).toEqual(expect.arrayContaining([...harmProbes(harm.workloads)]))
  })

  test.each([
    [1, 3],
    [0.5, 4],
    [2, 6],
  ])('at %d per second, one failing replica in %d is never healthy', (rate, replicas) => {
    const run = start(`
traffic: { to: api, rate: ${rate} }
services: { api: { replicas: ${replicas} } }
faults: [{ at: 20s, for: 180s, service: api, errors: 100%, replicas: 1 }]`)
    expect(statuses(run, 60_000, 200_000)).not.toContain('healthy')
    expect(statuses(run, 260_000, 280_000)).toEqual(['healthy'])
  })

  test('it is healthy again after a few successes', () => {
    const run = start(smallSourceDown.replace('at: 5s', 'at: 5s, for: 20s'))
    expect(statusOf(run.until(25_000))).toBe('degraded')
    expect(statusOf(run.until(50_000))).toBe('healthy')
  })

  const cut = (client: string): string => `
traffic: { to: api, rate: 10, arrivals: constant${client} }
services: { api: { calls: [db] }, db: {} }
faults: [{ at: 10s, for: 60s, service: api, cut: db }]`

  test('a request is lost once, when it passes its bound, although it succeeds later', () => {
    const run = start(cut(''))
    expect(run.read('traffic.latencyBound')).toBe(5000)
    expect(run.until(69_000).read('lostWork')).toBeCloseTo(540, -0.5)
    expect(run.until(90_000).read('lostWork')).toBeCloseTo(550, -0.5)
    expect(run.read('failed')).toBe(0)
  })

  test('a response within the client’s timeout is useful', () => {
    const run = start(cut(', timeout: 2m')).until(90_000)
    expect([run.read('traffic.latencyBound'), run.read('lostWork')]).toEqual([2 * MINUTE, 0])
  })

  const closedLoop = (call: string, fault: string): Run =>
    start(`
traffic: { to: api, clients: 5, thinkTime: 500ms }
services: { api: { calls: { db: ${call} } }, db: {} }
faults: [{ at: 10s, for: 60s, service: db, ${fault} }]`).until(80_000)

  test('closed-loop clients lose as much when retries slow them down', () => {
    const [plain, retrying] = ['{}', '{ retry: { attempts: 3, backoff: 100ms } }'].map((call) =>
      closedLoop(call, 'errors: 100%'),
    )
    expect(retrying!.read('failed')).toBeLessThan(0.9 * plain!.read('failed'))
    // Five clients with a cycle of about 0.52 s would have completed 575 requests in a minute.
    for (const run of [plain!, retrying!]) expect(Math.abs(run.read('lostWork') / 575 - 1)).toBeLessThan(0.1)
  })

  test('closed-loop clients lose the requests that slow successes keep them from sending', () => {
    const [healthy, slow] = ['slow: 1.01', 'slow: 100'].map((fault) => closedLoop('{}', fault))
    const missing = healthy!.read('succeeded') - slow!.read('succeeded')
    expect([healthy!.read('lostWork'), slow!.read('failed')]).toEqual([0, 0])
    expect(Math.abs(slow!.read('lostWork') / missing - 1)).toBeLessThan(0.2)
  })
})

describe('queues', () => {
  test('one that falls behind for good loses its backlog', () => {
    const run = start(longJobs())
    expect(statuses(run, 30 * MINUTE, 3 * HOUR, MINUTE)).toEqual(['degraded'])
    // 18 arrive and 12 leave per hour.
    expect(run.read('videos.lostWork')).toBe(18)
    expect(statuses(start(longJobs(2)), 30 * MINUTE, 3 * HOUR, MINUTE)).toEqual(['healthy'])
  })

  test('random backlogs at 80% load do not count as falling behind', () => {
    for (const seed of [1, 2, 3]) {
      const spec = `
traffic: { to: api, rate: 8/min }
services: { api: { publishes: [q] }, w: { workers: 2, serviceTime: 12s } }
queues: { q: { consumer: w, visibilityTimeout: 1h } }`
      const run = start(spec, { seed })
      for (let time = 0; time <= HOUR; time += 10_000)
        expect(run.until(time).read('q.lostWork')).toBe(run.read('late') + run.read('q.overdue'))
    }
  })

  test('a killed delivery is lost work, and its message is harmed while it is hidden', () => {
    const run = start(killedJobs())
    expect(statuses(run, 4 * MINUTE, 50 * MINUTE, MINUTE)).toEqual(['degraded'])
    expect(run.read('q.killed')).toBe(2)
    const patient = start(killedJobs('2m')).until(50 * MINUTE)
    expect([patient.read('q.killed'), patient.read('lostWork'), statusOf(patient)]).toEqual([0, 0, 'healthy'])
  })

  test('duplicates are lost work', () => {
    const run = start(duplicatedJobs())
    expect(statuses(run, 10 * MINUTE, 30 * MINUTE, MINUTE)).toEqual(['degraded'])
    expect(run.read('lostWork')).toBe(56)
    const sound = start(duplicatedJobs('150s')).until(30 * MINUTE)
    expect([sound.read('lostWork'), statusOf(sound)]).toEqual([0, 'healthy'])
  })
})

test('a rollout that cannot finish is harm, and a slow one is not', () => {
  const run = start(stalledRollout())
  expect(statuses(run, 130_000, 10 * MINUTE, 10_000)).toEqual(['degraded'])
  expect(harmOf(run)).toMatchObject({ lost: 0, stalledReplicas: 2, worst: 1 })
  expect(statuses(start(stalledRollout('{ failureThreshold: 30 }')), 0, 4 * MINUTE)).toEqual(['healthy'])
})

describe('a run that saw too little', () => {
  test('is not called healthy', () => {
    const run = start(longJobs(2))
    expect(statuses(run, 1000, 5 * MINUTE)).toEqual(['unknown'])
    expect(harmOf(run).unobserved).toEqual(['messages of videos'])
  })

  test.each([smallSourceDown, longJobs(), killedJobs(), duplicatedJobs(), stalledRollout()])(
    'is avoided by the derived run length, which shows the harm (%#)',
    (spec) => {
      const run = start(spec)
      const harm = harmOf(run.until((run.lab.plannedActs?.at(-1)?.at ?? 0) + responseOf(run).observationTime))
      expect(harm.unobserved).toEqual([])
      expect(harm.worst).toBeGreaterThan(0.05)
    },
  )
})
