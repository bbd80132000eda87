import { expect, test } from 'vitest'
import { nodeLetter } from '../../../src/base/units.ts'
import type { Challenge } from '../../../src/contract/challenge.ts'
import type { PlannedAct } from '../../../src/contract/preset.ts'
import { runPreset } from '../../../src/course/check/preset-result.ts'
import { hasSafeQuorums } from '../../../src/engines/raft/quorums.ts'
import { readProbe } from '../../../src/experiment/condition.ts'
import { type AnyViolationSearch, searchForViolation } from '../../../src/experiment/search.ts'
import { splitBrain } from '../../../src/labs/split-brain/lab.ts'
import type { ClusterWorld } from '../../../src/labs/split-brain/model/world.ts'
import type { ClusterParams } from '../../../src/labs/split-brain/params.ts'
import { readClusterView } from '../../../src/labs/split-brain/view/data.ts'
import { presetScenario } from '../../../src/scenario/scenario.ts'
import type { Command } from '../../../src/worker/protocol.ts'
import { Session } from '../../../src/worker/session.ts'
import { startRun } from '../../contract/running.ts'
import { runChallenge } from '../../course/check/runs.ts'
import { runnerOf } from '../runner.ts'
import { withTools } from '../with-tools.ts'

const lab = await withTools(splitBrain)

/** Starts a preset with overrides. `at` advances to a time and reads a probe. */
function play(key: string, seed: number, set: Partial<ClusterParams> = {}, acts?: readonly PlannedAct[]) {
  const preset = presetScenario(lab, key)
  const run = startRun(lab, { ...preset, seed, params: { ...preset.params, ...set }, acts: acts ?? preset.acts })
  const at = (time: number, probe: string): number => {
    run.advance({ time, event: Infinity })
    return readProbe(lab, run, probe)
  }
  return { at, view: () => readClusterView(run.world as ClusterWorld, run.params as unknown as ClusterParams, run.now) }
}

const seeds = [1, 2, 3]

test.each(seeds)('with majority quorums, the minority commits nothing and no write is lost (seed %i)', (seed) => {
  const { at } = play('document', seed)
  expect(at(7500, 'takeover')).toBeLessThan(1700)
  expect(at(7500, 'unanswered')).toBe(at(15_000, 'unanswered'))
  expect([at(15_000, 'smallSide'), at(16_000, 'lost'), at(16_000, 'stale')]).toEqual([0, 0, 0])
  expect(at(16_000, 'agreed')).toBeGreaterThan(0)
})

test.each(seeds)('with write quorum 1, minority writes are lost and fencing limits the loss (seed %i)', (seed) => {
  const { at } = play('sentinel', seed)
  const unfenced = at(17_000, 'lost')
  expect(Math.abs(unfenced - at(17_000, 'smallSide'))).toBeLessThanOrEqual(3)
  expect(at(34_000, 'lost') - unfenced).toBeGreaterThan(0)
  expect(at(34_000, 'lost') - unfenced).toBeLessThan(unfenced / 3)
})

test('the default scenario pauses while only its baseline has committed on the minority side', () => {
  const result = runPreset(lab, 'document')
  expect(result?.here['smallSide']).toBe(0)
  expect(result?.against?.['smallSide']).toBeGreaterThan(5)
})

test('a partition that outlasts the log ends with a snapshot, and its losses are counted', () => {
  const long = [
    { at: 0, do: 'part' },
    { at: 120_000, do: 'heal' },
  ]
  const unsafe = play('sentinel', 1, { readRate: 0 }, long)
  expect(unsafe.at(125_000, 'smallSide')).toBeGreaterThan(800)
  expect(Math.abs(unsafe.at(125_000, 'lost') - unsafe.at(125_000, 'smallSide'))).toBeLessThanOrEqual(3)
  const safe = play('document', 1, { readRate: 0 }, long)
  expect(safe.at(125_000, 'lost')).toBe(0)
  expect(safe.at(125_000, 'agreed')).toBeGreaterThan(0)
})

test.each(seeds)('a returning node unseats the leader only without pre-vote (seed %i)', (seed) => {
  const { at } = play('return', seed)
  expect(at(17_000, 'leaderless')).toBeGreaterThan(1000)
  expect(at(17_000, 'leaderless')).toBeLessThan(2400)
  expect(at(17_000, 'term')).toBe(at(30_000, 'term'))
})

test('with accurate clocks, lease-until-step-down is the only checked read mode that goes stale', () => {
  const stale = (reads: ClusterParams['reads']) => play('lease', 5, { reads }).at(6000, 'stale') > 0
  expect([stale('leading'), stale('lease'), stale('confirmed')]).toEqual([true, false, false])
})

test('no side commits in a 2–2 or 2–2–1 split, and one does in a 3–2 split', () => {
  const { at } = play('halves', 1)
  expect(at(3200, 'decided')).toBe(at(9000, 'decided'))
  expect(at(9000, 'decided')).toBeLessThan(at(15_200, 'decided'))
  expect(at(15_200, 'decided')).toBe(at(20_000, 'decided'))
})

test('a cut link moves leadership only without check-quorum, which improves availability', () => {
  expect(play('bridge', 1).at(30_000, 'confirmed')).toBeLessThan(0.84)
  expect(play('bridge', 1, { checkQuorum: false }).at(30_000, 'confirmed')).toBeGreaterThan(0.87)
})

test('a minority can serve stale reads or queue writes that are later renumbered', () => {
  expect(play('document', 1, { minority: 'stale' }).at(15_000, 'stale')).toBeGreaterThan(50)
  const { at } = play('document', 1, { minority: 'queue' })
  const queued = at(15_000, 'queued')
  expect(queued).toBeGreaterThan(50)
  expect(at(17_000, 'changed')).toBeGreaterThanOrEqual(queued)
  expect([at(17_000, 'queued'), at(17_000, 'lost')]).toEqual([0, 0])
})

test.each([
  [5, 3, ['CDE', 'CDE', 'AB', 'CDE', '']],
  [5, 1, ['BCDE', 'BCDE', 'BCDE', 'BCDE', '']],
  [4, 3, ['AB', '', 'AB', 'AB', '']],
])('with %i nodes and partition mask %i, the resolvers retain %j', (nodes, sides, survivors) => {
  const { at, view } = play('document', 1, { nodes }, [{ at: 0, do: 'part', with: { sides } }])
  at(10, 'leaders')
  expect(view().survivors.map((one) => one.nodes.map(nodeLetter).join(''))).toEqual(survivors)
})

test('the resolvers stop both ends of a cut link', () => {
  const { at, view } = play('bridge', 1)
  at(3000, 'leaders')
  expect(view().survivors.map((one) => one.nodes.map(nodeLetter).join(''))).toEqual(['BCD', 'BCD', 'BCD', 'BCD', ''])
})

test('high latency does not mark a leader as isolated', () => {
  const { at, view } = play('document', 1, { latency: 250 })
  at(2900, 'leaders')
  expect(view().nodes[0]?.role).toBe('leader.confirmed')
  at(4000, 'leaders')
  expect(view().nodes[0]?.role).toBe('leader.unheard')
})

const pairs = [1, 2, 3, 4, 5].flatMap((votes) => [1, 2, 3, 4, 5].map((copies) => [votes, copies] as const))

test.each(pairs.filter(([votes, copies]) => votes < 3 || votes + copies <= 6))(
  'with quorums %i and %i, the search finds a violation exactly when theory allows one',
  (votesNeeded, copiesNeeded) => {
    const set = { nodes: 5, votesNeeded, copiesNeeded, readRate: 0 }
    const wanted = votesNeeded < 3 && votesNeeded + copiesNeeded > 5 ? 'term' : 'lost'
    const sought = lab.searches!.find(({ key }) => key === wanted) as AnyViolationSearch
    expect([...searchForViolation(lab, sought, set, 1, sought.runs)].some(({ found }) => found)).toBe(
      !hasSafeQuorums(set),
    )
  },
)

test.each([
  ['copies', { votesNeeded: 5 }],
  ['reads', { reads: 'leading' }],
  ['reads', { reads: 'lease', leaseShare: 1 }],
  ['reads', { reads: 'lease', leaseShare: 0.9 }],
  ['timeouts', { electionTimeout: 200 }],
  ['timeouts', { electionTimeout: 400, heartbeat: 50 }],
])('the challenge %s is not solved by %j', (key, set) => {
  const challenge = lab.challenges.find((one) => one.key === key) as unknown as Challenge<never>
  expect(challenge.seeds.every((seed) => runChallenge(lab, challenge, set, seed).passed)).toBe(false)
})

test('role history is not duplicated by replay and is discarded on a new branch', () => {
  const session = new Session([lab], () => 0)
  const rolesOfA = (command: Command) => {
    const { detail } = session.handle({ ...command, id: 0, detail: { from: 0, to: 20_000, points: 10 } })
    return detail?.nodeSpans?.[0]?.map(({ state }) => state)
  }
  expect(rolesOfA({ kind: 'open', scenario: presetScenario(lab) })).toEqual(['leader'])
  for (const time of [16_000, 1000, 16_000, 1000]) {
    expect(rolesOfA({ kind: 'go', to: { time, event: Infinity }, budget: 1 })).toEqual([
      'leader',
      'follower',
      'asking',
      'follower',
    ])
  }
  expect(rolesOfA({ kind: 'act', act: { do: 'crash' } })).toEqual(['leader', 'down'])
})

test('the sequence diagram follows one side, and the choice changes nothing in the cluster', () => {
  const runner = runnerOf(lab, lab.model)
  const watching = (watched: ClusterParams['watched']) => runner.play(5000, { watched }, [{ at: 0, do: 'part' }])
  const minority = watching('minority')
  const majority = watching('majority')
  expect(runner.taken(minority, 'request.appends')).toBeGreaterThan(0)
  expect(runner.taken(minority, 'request.decided')).toBe(0)
  expect(runner.taken(majority, 'request.decided')).toBe(majority.world.writes.decided)
  expect(minority.world.nodes).toEqual(majority.world.nodes)
})

test('a search finds the same stale read whichever side is shown', () => {
  const sought = lab.searches!.find(({ key }) => key === 'stale') as AnyViolationSearch
  const found = (watched: string) =>
    [...searchForViolation(lab, sought, { reads: 'any', watched }, 1, 1)][0]!.found!.position
  expect(found('minority')).toEqual(found('all'))
})

test.each(seeds)('writes that wait for a leader time out instead of being rejected, as in etcd (seed %i)', (seed) => {
  const waiting = play('document', seed, { minority: 'wait' })
  const rejecting = play('document', seed)
  expect(['refused', 'lost', 'stale'].map((probe) => waiting.at(20_000, probe))).toEqual([0, 0, 0])
  expect(waiting.at(20_000, 'decided')).toBeGreaterThan(rejecting.at(20_000, 'decided'))
  // etcd 3.4.23 timed out on 89 to 99 writes. The bounds add 5%.
  expect(waiting.at(20_000, 'unanswered')).toBeGreaterThanOrEqual(0.95 * 89)
  expect(waiting.at(20_000, 'unanswered')).toBeLessThanOrEqual(1.05 * 99)
})
