import { expect, test } from 'vitest'
import { listGainCharts } from '../../src/contract/display/layout.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { listChartedFigures, readOutcome } from '../../src/contract/without.ts'
import { startRun } from '../../src/experiment/condition.ts'
import { fitsBeat } from '../../src/explain/beats/action-beat.ts'
import type { WithoutBeat } from '../../src/explain/without-beat.ts'
import { loadLabs } from '../../src/labs/catalog.ts'
import { loadComparison } from '../../src/labs/comparison-catalog.ts'
import { explainWithout } from '../../src/scenario/comparison.ts'
import { listPlayFaults } from '../../src/scenario/play-faults.ts'
import type { Scenario } from '../../src/scenario/scenario.ts'
import { withoutMechanism } from '../../src/scenario/without.ts'
import { playParams, playScenario, virtualTime } from '../contract/play-session.ts'
import { sampleOf } from '../sample.ts'
import { askBeats, askLastBeat, openLink, playForBeats } from './ask-beats.ts'

const labs = (await loadLabs()).filter(({ play }) => play)

const conclude = async (lab: AnyLab, scenario: Scenario, time: number): Promise<WithoutBeat> =>
  askLastBeat(lab, scenario, time, askBeats(await playForBeats(lab, scenario, time)))

async function concludeLink(link: string): Promise<WithoutBeat> {
  const { lab, scenario, time } = await openLink(link)
  return conclude(lab, scenario, time)
}

function runUntil(lab: AnyLab, scenario: Scenario, time: number) {
  const run = startRun(lab, scenario)
  run.advance({ time, event: Infinity })
  return run
}

/** Press times in seconds of playback, each with Play's seed and with another. */
const PRESSES = [3, 4.6, 6.3].flatMap((second) => [undefined, 17].map((seed) => ({ second, seed })))

/** Faults whose effect really depends on chance or on the instant, so that runs differ in whether the mechanism helps. */
const VARYING: Readonly<Record<string, string>> = {
  'distributed-lock pause': 'The holder may have sent its write already.',
  'distributed-lock pauseRate': 'A random pause may miss the holder.',
  'gossip partition': 'A rumor may still be spreading when the network heals.',
  'thundering-herd recomputeTime': 'The difference is close to its margin.',
  'split-brain crash': 'Two followers may time out together.',
  'split-brain loss': 'The losses may not cause an election.',
  'api-gateway flaky': 'The breakers may or may not be open all at once.',
  'push-or-pull away': 'The next change may come soon after the restart.',
  'push-or-pull loss': 'The difference is close to its margin.',
  'hierarchical-control loss': 'The losses may not outlast a lease.',
}

const faults = labs.flatMap((lab) =>
  listPlayFaults(lab, playParams(lab)).map((fault) => ({ lab, fault, name: `${lab.id} ${fault.key}` })),
)

test.each(faults)(
  '$name ends with a charted gain or a reason, of the same kind each time',
  async ({ fault, lab, name }) => {
    const kinds = new Set<WithoutBeat['kind']>()
    for (const { second, seed } of sampleOf(PRESSES, 2)) {
      const played = playScenario(
        lab,
        {},
        [second, fault.start],
        ...(fault.end ? [[second + 9, fault.end] as const] : []),
      )
      const scenario = { ...played, seed: seed ?? played.seed }
      const beat = await conclude(lab, scenario, virtualTime(lab, second + 19))
      const context = `at ${second} s with seed ${scenario.seed}: ${beat.text}`
      expect(beat.kind, context).not.toBe('open')
      expect(fitsBeat(beat.text), context).toBe(true)
      expect(listGainCharts(lab, beat.gain)[0]?.key, context).toBe('gain')
      kinds.add(beat.kind === 'chance' ? 'gain' : beat.kind)
      if (beat.kind !== 'gain') continue
      const { read } = listChartedFigures(lab.play!.without as never)[`without.${beat.gain}`]!
      const [own, other] = [scenario, beat.second.scenario].map((each) => {
        const { now, params, world } = runUntil(lab, each, beat.position.time)
        return read(world, params as never, now)
      })
      expect(Math.abs(own! - other!), context).toBeGreaterThan(0)
    }
    if (!VARYING[name]) expect([...kinds]).toHaveLength(1)
  },
)

test('both runs are the same until the first action, although fencing delays each grant', async () => {
  expect((await concludeLink('#/distributed-lock/play?acts=4600:pause&at=13000')).text).toMatch(
    /with fencing, the storage accepted 0 stale writes instead of 1/,
  )
})

test.each([
  ['distributed-lock/play?acts=2700:fencing=none;6400:pause&at=15000', /with fencing, .* 0 stale writes instead of/],
  [
    'autoscaling/play?acts=29000:cooldownUp=600000;71000:rate=2000&at=270000',
    /with “[^”]*ooldown[^”]*” at .* requests failed instead of/,
  ],
  ['circuit-breaker/play?acts=2000:disable;3000:kill&at=15000', /with the breaker, .* instead of/],
])('%s is compared with what the user took away', async (link, told) => {
  const beat = await concludeLink(`#/${link}`)
  expect(beat).toMatchObject({ kind: 'gain', second: { isRestored: true } })
  expect(beat.text).toMatch(told)
})

test('a mechanism that did harm is told with its reason and the amount, and the Without switch has that reason', async () => {
  const { lab, scenario, time } = await openLink('#/health-checks/play?acts=7800:dbDown;31000:heal&at=52000')
  expect((await conclude(lab, scenario, time)).text).toMatch(/same database.* \d+ fewer requests were served\.$/)
  const [outcome, other] = [scenario, withoutMechanism(scenario, lab)].map((each) =>
    readOutcome(lab.play!.without, runUntil(lab, each, time) as never),
  )
  const own = { scenario, position: { time }, outcome: outcome! }
  expect(explainWithout(lab, await loadComparison(lab.id), own, other!).text).toContain('same database')
})

test('a gain that only this seed lacks is called chance', async () => {
  const lab = labs.find(({ id }) => id === 'split-brain')!
  const scenario = { ...playScenario(lab), seed: 17, acts: [{ at: 4600, do: 'crash' }] }
  expect((await conclude(lab, scenario, 15_600)).kind).toBe('chance')
})
