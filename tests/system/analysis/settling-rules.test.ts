// Each case scripts a system's counters, so that one rule of settling decides. Real runs move several at once.
import { expect, test } from 'vitest'
import { requireSystem } from '../../../src/contract/system/lab.ts'
import { timeToReact, type Unsettled } from '../../../src/contract/system/settling.ts'
import { startRun } from '../../../src/experiment/condition.ts'
import { specScenario } from '../../../src/scenario/scenario.ts'
import type { SystemWorld } from '../../../src/system/model/world.ts'
import { compile } from '../run.ts'

/** One second of the last service. `rate` and `useful` are added to totals, and the others are gauges. */
type Second = Partial<Record<'rate' | 'useful' | 'queued' | 'processing' | 'cpu', number>>
type Script = (second: number, world: SystemWorld) => Second

/** With 121 samples, the four parts of the trend's window begin at 41, 61, 81 and 101 s. */
function judge(system: string, script: Script, seconds = 121): Unsettled | undefined {
  const lab = compile(system)
  const simulation = startRun(lab, specScenario(lab))
  const world = simulation.world as SystemWorld
  const watch = requireSystem(lab).diagnostics.watchSettling({ lastAct: 0, isLasting: false })
  const runAt = (second: number) => ({ now: 1000 * second, params: simulation.params, world })
  for (let second = 1; second <= seconds; second += 1) {
    const { rate = 5, useful = 5, ...gauges } = script(second, world)
    Object.assign(world.services.at(-1)!, gauges).total.requests += rate
    world.ledgers[0]!.useful += useful
    watch.sample(runAt(second), 1000 * second)
  }
  return watch.findUnsettled(runAt(seconds))
}

const api = (settings = 'workers: 100', traffic = 'rate: 5'): string =>
  `traffic: { to: api, ${traffic} }\nservices: { api: { ${settings} } }`
const database = (call: string, rate = 5): string =>
  `traffic: { to: api, rate: ${rate} }\nservices: { api: { calls: { db: { ${call} } } }, db: {} }`
const swing = (second: number, range: number): number => (second % 2) * range

test.each<[string, string, Script]>([
  ['a queue grew only in the first third of the time', api(), (t) => ({ queued: t < 35 ? 20 : 50 })],
  ['a queue grows but stays short', api(), (t) => ({ queued: t / 15 })],
  ['a queue drifts by less than it swings', api(), (t) => ({ queued: 20 + t / 10 + swing(t, 30) })],
  [
    'busy workers stay within the noise of Little’s law',
    api('workers: 1000, serviceTime: 10s, distribution: constant'),
    (t) => ({ processing: 0.55 * t }),
  ],
  ['the load rises by only a few percent', api(), (t) => ({ rate: 10_000 + 10 * t })],
  ['the load took one step in the middle of the window', api(), (t) => ({ rate: t > 81 ? 50 : 5 })],
  ['the load took one step at the end of the window', api(), (t) => ({ rate: t > 101 ? 50 : 5 })],
  ['a few more requests each make many calls', database('repeat: 20'), (t) => ({ rate: 20 * (5 + t / 30) })],
  ['the load returns to its usual rate', database('', 500), (t) => ({ rate: 4 * t })],
  ['a service is 70% busy, with few arrivals', api(), (t) => ({ rate: 1, processing: 70, queued: swing(t, 8) })],
  ['a service is 80% busy, with many arrivals', api(), (t) => ({ rate: 100, processing: 80, queued: swing(t, 80) })],
  ['a full service’s queue stays in a narrow range', api(), (t) => ({ processing: 100, queued: swing(t, 2) })],
  [
    'a full service has closed-loop clients',
    api(undefined, 'clients: 100'),
    (t) => ({ processing: 100, queued: swing(t, 8) }),
  ],
])('a run has settled if %s', (_, system, script) => {
  expect(judge(system, script)).toBeUndefined()
})

test.each<[Unsettled['kind'], string, string, Script]>([
  ['growing', 'work that outlasts the run piles up', api('workers: 1000, serviceTime: 1h'), (t) => ({ processing: t })],
  ['growing', 'the load keeps rising above its usual rate', api(), (t) => ({ rate: 4 * t })],
  ['growing', 'any load behind a cache keeps rising', database('cache: { ttl: 1m }', 500), (t) => ({ rate: 4 * t })],
  [
    'saturated',
    'a service is 80% busy, with few arrivals',
    api(),
    (t) => ({ rate: 1, processing: 80, queued: swing(t, 8) }),
  ],
  ['saturated', 'a full service’s short queue creeps up', api(), (t) => ({ processing: 100, queued: t / 20 })],
  ['saturated', 'only the CPU is full', api(), (t) => ({ cpu: 1, queued: swing(t, 8) })],
  [
    'saturated',
    'only a connection pool is full',
    database('').replace('calls:', 'pools: { db: { size: 4 } }, calls:'),
    (t, { edges, services }) => {
      edges.at(-1)!.inFlight = 4
      services[0]!.queued = swing(t, 8)
      return {}
    },
  ],
  [
    'saturated',
    'only a queue’s partitions are full',
    'queues: { jobs: { consumer: worker, rate: 5, partitions: 2 } }\nservices: { worker: {} }',
    (t, { messaging }) => {
      messaging.queues[0]!.running = 2
      return { queued: swing(t, 8) }
    },
  ],
  [
    'growing',
    'one operation leaks workers in a busy service',
    api('workers: 1000, serviceTime: 10s, operations: { report: {} }'),
    (t, { operations }) => {
      operations[1]!.busy = t / 10
      return { processing: 50 }
    },
  ],
])('a run is %s if %s', (kind, _, system, script) => {
  expect(judge(system, script)?.kind).toBe(kind)
})

test.each<[string, boolean, Script]>([
  ['useful work keeps rising', true, (t) => ({ useful: t })],
  ['its backlog keeps falling', true, (t) => ({ queued: 1000 - 5 * t })],
  ['useful work rises with a relapse, as in a crash loop', false, (t) => ({ useful: t > 81 && t <= 101 ? 0 : t })],
])('a failing system is recovering if %s: %s', (_, expected, script) => {
  const unsettled = judge(api(), (t, world) => script(t, Object.assign(world, { status: 'failing' })))
  expect(unsettled?.isRecovering ?? false).toBe(expected)
})

test('a long run thins its samples, and keeps the whole window', () => {
  expect(judge(api(), (t) => ({ queued: t < 600 ? 20 : 50 }), 1000)?.kind).toBe('growing')
})

test('mechanisms get between 30 s and 5 min to react', () => {
  expect([0, 60_000, 3_600_000].map(timeToReact)).toEqual([30_000, 60_000, 300_000])
})
