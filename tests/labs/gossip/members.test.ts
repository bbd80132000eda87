import { describe, expect, test } from 'vitest'
import { stateOf } from '../../../src/engines/gossip/member.ts'
import { viewOf } from '../../../src/engines/gossip/swim.ts'
import { readDetectionTimeline } from '../../../src/labs/gossip/view/data/detection.ts'
import { type GossipRun, invariantStatus, play, playPreset, read, taken } from './run.ts'

const quiet = { rumors: false, loss: 0, observer: 0 } as const
const ALIVE = 0
const DEAD = 2
const LEFT = 3

/** Returns the distinct beliefs about a member among running nodes. */
function beliefs({ world }: GossipRun, member: number): readonly number[] {
  const { nodes } = world.replicas
  const { swim } = world
  const found = new Set<number>()
  for (let node = 0; swim && node < nodes.used; node += 1) {
    if (node !== member && nodes.state[node] === 1) found.add(stateOf(viewOf(swim, node, member)))
  }
  return [...found]
}

describe('SWIM', () => {
  test('every node detects a crash and a restart', () => {
    const crash = { at: 2000, do: 'crash', with: { node: 3 } }
    const run = play(30_000, { ...quiet, nodes: 12 }, [crash])
    expect(beliefs(run, 3)).toEqual([DEAD])
    expect(read(run, 'allKnew')).toBeGreaterThan(2000)
    expect(read(run, 'allKnew')).toBeLessThan(20_000)
    const back = play(60_000, { ...quiet, nodes: 12 }, [crash, { at: 30_000, do: 'restart' }])
    expect(beliefs(back, 3)).toEqual([ALIVE])
    expect(read(back, 'falseDeaths')).toBe(0)
  })

  test('a leaving node is not suspected', () => {
    const run = play(20_000, { ...quiet, nodes: 12 }, [{ at: 2000, do: 'leave', with: { node: 3 } }])
    expect(beliefs(run, 3)).toEqual([LEFT])
    expect(run.world.stats.suspicions).toBe(0)
    expect(taken(run, 'members.leaves')).toBe(1)
  })

  test('every node discovers a joining node', () => {
    const run = play(30_000, { ...quiet, nodes: 12 }, [{ at: 2000, do: 'join' }])
    expect(run.world.replicas.nodes.used).toBe(13)
    expect(beliefs(run, 12)).toEqual([ALIVE])
  })

  test('message load per node is independent of cluster size', () => {
    const traffic = (nodes: number) => read(play(20_000, { ...quiet, nodes, gossipInterval: 0 }), 'memberTraffic') / 20
    expect(traffic(16)).toBeCloseTo(2, 0)
    expect(traffic(256)).toBeCloseTo(2, 0)
  })

  test('a slow node refutes suspicions, but is declared dead if suspicion is disabled', () => {
    const before = playPreset('flapping', 45_000)
    expect(read(before, 'falseSuspicions')).toBeGreaterThan(0)
    expect(read(before, 'falseDeaths')).toBe(0)
    expect(read(playPreset('flapping', 90_000), 'falseDeaths')).toBeGreaterThan(0)
  })

  test('partitioned sides declare each other dead and converge after healing', () => {
    const cut = playPreset('partition', 40_000)
    expect(read(cut, 'falseDeaths')).toBe(40)
    expect(read(cut, 'agreement')).toBeLessThan(0.7)
    const healed = playPreset('partition', 110_000)
    expect(read(healed, 'agreement')).toBe(1)
    expect(beliefs(healed, 0)).toEqual([ALIVE])
  })

  test('a node that cannot receive stays dead because TCP needs both directions', () => {
    const set = { ...quiet, nodes: 13, latency: 1, cutShare: 0.05, observer: 5 }
    const run = play(300_000, set, [{ at: 10_000, do: 'partition', with: { oneWay: 1 } }], 7)
    expect(taken(run, 'members.confirms') + taken(run, 'members.condemns')).toBe(1)
    expect(taken(run, 'members.rejoins')).toBe(0)
    expect(read(run, 'dead')).toBe(1)
    expect(run.world.swim?.incarnation[0]).toBe(0)
  })

  test('partitioned sides stay split without reconnects', () => {
    const acts = [
      { at: 2000, do: 'partition' },
      { at: 90_000, do: 'heal' },
    ]
    const set = { ...quiet, nodes: 20, exchangeInterval: 2000, suspicionMultiplier: 1, gossipToDead: 5000 }
    const apart = play(150_000, { ...set, reconnects: false }, acts)
    expect(read(apart, 'agreement')).toBeLessThan(1)
    expect(invariantStatus(apart, 'agree')).not.toBe(false)
    expect(read(play(150_000, { ...set, reconnects: true }, acts), 'agreement')).toBe(1)
  })

  test('sides that reaped each other stay split despite reconnects, as the timeline shows', () => {
    const cut = playPreset('forgotten', 55_000)
    expect(cut.world.stats.stateCounts[DEAD]).toBe(0)
    expect(taken(cut, 'members.forgets')).toBe(9)
    const healed = playPreset('forgotten', 300_000)
    expect(read(healed, 'agreement')).toBeLessThan(0.7)
    expect(invariantStatus(healed, 'agree')).toBeUndefined()
    expect([invariantStatus(healed, 'forward'), invariantStatus(healed, 'final')]).toEqual([true, true])
    expect(taken(healed, 'members.joins') + taken(healed, 'members.rejoins')).toBe(0)
    const { lanes } = readDetectionTimeline(healed.world, healed.params, healed.now)
    expect(lanes.some(({ periods }) => periods.at(-1)?.state === 'unknown')).toBe(true)
  })

  test('a probe by TCP keeps loss from becoming suspicion', () => {
    const suspicions = (streamProbe: boolean) => {
      const run = play(40_000, { ...quiet, nodes: 60, loss: 0.2, streamProbe })
      return read(run, 'falseSuspicions')
    }
    expect(suspicions(false)).toBeGreaterThan(3)
    expect(suspicions(true)).toBe(0)
  })

  test('the convergence invariant holds in a quiescent cluster', () => {
    const run = playPreset('death', 19_500)
    expect(invariantStatus(run, 'agree')).toBe(true)
    const { swim, stats } = run.world
    if (!swim) throw new Error('nobody watches')
    swim.agreeing[3] = 1
    swim.base[3] = 0
    stats.unsettled.push(3)
    expect(invariantStatus(run, 'agree')).toBe(false)
  })

  test('the machine counts the members as the observer sees them', () => {
    const run = playPreset('partition', 40_000)
    const { observer, stateCounts } = run.world.stats
    const counted = [0, 0, 0, 0]
    const { swim } = run.world
    for (let member = 0; swim && member < 40; member += 1) {
      const state = member === observer ? ALIVE : stateOf(viewOf(swim, observer, member))
      counted[state] = (counted[state] ?? 0) + 1
    }
    expect([...stateCounts]).toEqual(counted)
    expect(stateCounts[DEAD]).toBeGreaterThan(10)
  })
})

describe('heartbeats', () => {
  test('all nodes suspect at 10 s, and the death announcement arrives with delays of 3 s and 5 s', () => {
    const run = playPreset('timeline', 25_000)
    const { lanes } = readDetectionTimeline(run.world, run.params, run.now)
    const lines = lanes.map(({ name, periods }) => [
      name,
      ...periods
        .filter(({ from }, i) => from > 0 || i === 0)
        .map(({ state, from }) => `${state} ${Math.round(from / 100)}`),
    ])
    expect(lanes.map(({ endText }) => endText)).toEqual([undefined, 'first', '+3 s', '+5 s', 'first'])
    expect(lines).toEqual([
      ['n0 actual state', 'up 0', 'down 10'],
      ['n1’s view', 'unknown 0', 'alive 0', 'suspect 100', 'dead 150'],
      ['n2’s view', 'unknown 0', 'alive 30', 'suspect 100', 'dead 180'],
      ['n3’s view', 'unknown 0', 'alive 50', 'suspect 100', 'dead 200'],
      ['n4’s view', 'unknown 0', 'alive 0', 'suspect 100', 'dead 150'],
    ])
  })

  test('a short pause does not cause a death', () => {
    const set = { ...quiet, nodes: 6, watch: 'heartbeat', suspectAfter: 3000, deadAfter: 9000 } as const
    const run = play(40_000, set, [
      { at: 5000, do: 'partition' },
      { at: 10_000, do: 'heal' },
    ])
    expect(read(run, 'falseSuspicions')).toBeGreaterThan(0)
    expect(read(run, 'falseDeaths')).toBe(0)
    expect(read(run, 'suspected')).toBe(0)
  })

  test('a higher phi threshold detects later but has fewer false positives under jitter', () => {
    const set = { ...quiet, nodes: 10, watch: 'phi', latencyDistribution: 'exponential', latency: 60 } as const
    const [hasty, patient] = [2, 16].map((phiThreshold) =>
      play(60_000, { ...set, phiThreshold }, [{ at: 30_000, do: 'crash', with: { node: 4 } }]),
    ) as [GossipRun, GossipRun]
    expect(read(patient, 'falseDeaths')).toBe(0)
    expect(read(patient, 'dead')).toBe(1)
    expect(read(patient, 'allKnew')).toBeLessThan(6000)
    expect(read(hasty, 'falseDeaths')).toBeGreaterThan(0)
    expect(read(hasty, 'allKnew')).toBeLessThan(read(patient, 'allKnew'))
  })

  test('an outage does not slow later phi accrual detection', () => {
    const set = { ...quiet, nodes: 12, watch: 'phi' } as const
    const crash = { at: 61_000, do: 'crash', with: { node: 4 } }
    const outage = [{ at: 10_000, do: 'partition' }, { at: 40_000, do: 'heal' }, crash]
    const known = (more: object, acts: typeof outage) => read(play(100_000, { ...set, ...more }, acts), 'allKnew')
    expect(known({}, [crash])).toBeCloseTo(564, 0)
    expect(known({}, outage)).toBeCloseTo(564, 0)
    expect(known({ acceptablePause: 3000 }, outage)).toBeCloseTo(3564, 0)
  })

  test('a restarted node and its peers mark each other alive', () => {
    const run = play(40_000, { ...quiet, nodes: 6, watch: 'heartbeat' }, [
      { at: 5000, do: 'crash', with: { node: 2 } },
      { at: 20_000, do: 'restart' },
    ])
    expect(read(run, 'dead')).toBe(0)
    expect(run.world.stats.unknown).toEqual([])
    expect([...run.world.stats.stateCounts]).toEqual([6, 0, 0, 0])
  })

  test('are disabled above the size limit, as the caption explains', () => {
    expect(play(3000, { ...quiet, nodes: 129, watch: 'heartbeat' }).world.detector).toBe('off')
    expect(play(3000, { ...quiet, nodes: 128, watch: 'phi' }).world.detector).toBe('phi')
  })
})

test('invariants detect incarnation regressions and invalid revivals', () => {
  const run = playPreset('death', 15_000)
  const { stats } = run.world
  expect(stats.changes).toBeGreaterThan(10)
  for (const [lampKey, counter] of [
    ['forward', 'incarnationRegressions'],
    ['final', 'invalidRevivals'],
  ] as const) {
    expect(invariantStatus(run, lampKey)).toBe(true)
    stats[counter] = 1
    expect(invariantStatus(run, lampKey)).toBe(false)
    stats[counter] = 0
  }
})

test('an invariant detects messages from a node that is down', () => {
  const run = play(4000, { ...quiet, nodes: 8 }, [{ at: 1000, do: 'crash', with: { node: 3 } }])
  expect(invariantStatus(run, 'silent')).toBe(true)
  run.world.replicas.nodes.state[4] = 0
  run.advance({ time: 8000, event: Infinity })
  expect(invariantStatus(run, 'silent')).toBe(false)
})
