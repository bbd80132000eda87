import { expect, test } from 'vitest'
import type { AnyLab } from '../../src/contract/lab.ts'
import { listDigestKeys, runDigest } from '../../src/experiment/run-digest.ts'
import { loadLabs, loadSystemLab } from '../../src/labs/catalog.ts'
import { simulationSetup, toInterventions } from '../../src/scenario/run.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import { SeekableRun } from '../../src/sim/seekable-run.ts'
import { Simulation } from '../../src/sim/simulation.ts'

const labs = await loadLabs()
const system = await loadSystemLab()
const breaker = labs.find((lab) => lab.id === 'circuit-breaker')!
const [FIRST, SECOND] = listDigestKeys(breaker, 'parts') as [string, string]

const BASELINE = {
  isReleased: true,
  partKeys: [FIRST, SECOND],
  times: [1, 2, 3, 4],
  partsByEvent: [[FIRST], [SECOND], [FIRST], [SECOND]],
  probeValues: { calls: 1 } as Record<string, number>,
  state: { original: 1 } as object,
}

/** The digest of a scripted lab that differs from the baseline in the given ways. */
function digestWith(changes: Partial<typeof BASELINE> = {}): string {
  const { isReleased, partKeys, times, partsByEvent, probeValues, state } = { ...BASELINE, ...changes }
  const { designSlot: _, digestKeys, ...base } = breaker
  const lab: AnyLab = {
    ...base,
    ...(isReleased && { digestKeys: digestKeys! }),
    partRegistry: { ...base.partRegistry, names: partKeys },
    probes: Object.fromEntries(
      Object.entries(probeValues).map(([key, value]) => [key, { ...base.probes['calls']!, read: () => value }]),
    ),
    model: {
      streams: [],
      start(ctx) {
        for (const [index, time] of times.entries()) ctx.at(time, { index })
        return state
      },
      handle(_world, { index }, ctx) {
        for (const key of partsByEvent[index]!) ctx.recordPart(partKeys.indexOf(key))
      },
    },
  }
  const run = new Simulation(simulationSetup(lab, presetScenario(lab)))
  run.advance({ time: 10, event: Infinity })
  return runDigest(lab, run)
}

const withPart = (key: string): Partial<typeof BASELINE> => ({
  partKeys: [key, FIRST, SECOND],
  partsByEvent: BASELINE.partsByEvent.map((keys) => [key, ...keys]),
})

test.each(
  Object.entries({
    'internal field names': { state: { renamed: 1 } },
    'part numbering': { partKeys: [SECOND, FIRST] },
    'a part added after the release': withPart('added.part'),
    'a probe added after the release': { probeValues: { added: 5, calls: 1 } },
  }),
)('the digest ignores %s', (_, changes) => {
  expect(digestWith(changes)).toBe(digestWith())
})

test.each(
  Object.entries({
    'event times': { times: [1.5, 2, 3, 4] },
    'which earlier event recorded a part': { partsByEvent: [[SECOND], [FIRST], [FIRST], [SECOND]] },
    'probe values': { probeValues: { calls: 2 } },
    'the parts of a user design': withPart('design.arrow1'),
    'every part of an unreleased lab': { isReleased: false, ...withPart('added.part') },
    'every probe of an unreleased lab': { isReleased: false, probeValues: { added: 5, calls: 1 } },
  }),
)('the digest covers %s', (_, changes) => {
  expect(digestWith(changes)).not.toBe(digestWith())
})

test('the digest of a system covers released keys under any name, and no others', () => {
  const lab = (names: readonly string[]): AnyLab => ({
    ...breaker,
    digestKeys: system.digestKeys!,
    partRegistry: { ...breaker.partRegistry, names },
    probes: Object.fromEntries(names.map((key) => [key, breaker.probes['calls']!])),
  })
  const parts = ['my-db-request.starts', 'status.fails', 'web-目录-call.sent']
  const probes = ['my-db.queue', 'p99', 'traffic.1.retries', 'web.calls.目录.timeouts']
  expect(listDigestKeys(lab([...parts, 'web-request.added', 'web-added.starts']), 'parts')).toEqual(parts)
  expect(listDigestKeys(lab([...probes, 'added', 'web.timeouts', 'web.calls.db.queue']), 'probes')).toEqual(probes)
})

test.each(labs)('$id: seeking and reading the digest change neither the digest nor the state', (lab) => {
  const scenario = presetScenario(lab)
  const hashesAfter = (...samples: number[]): unknown => {
    const timeline = new SeekableRun(simulationSetup(lab, scenario), toInterventions(lab, scenario))
    const digests = samples.map((sample) => {
      timeline.seek({ time: sample * lab.sampleInterval, event: Infinity })
      return runDigest(lab, timeline.simulation)
    })
    return [digests.at(-1), timeline.simulation.stateHash()]
  }
  expect(hashesAfter(60, 10.5, 40)).toEqual(hashesAfter(40))
})
