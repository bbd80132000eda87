import { expect, test } from 'vitest'
import type { PlannedAct } from '../../../src/contract/preset.ts'
import { raftProfiles } from '../../../src/engines/raft/profiles.ts'
import { readCaption } from '../../../src/explain/caption.ts'
import { splitBrain as lab } from '../../../src/labs/split-brain/lab.ts'
import { model } from '../../../src/labs/split-brain/model/index.ts'
import type { ClusterParams } from '../../../src/labs/split-brain/params.ts'
import { readClusterView } from '../../../src/labs/split-brain/view/data.ts'
import { roleOf } from '../../../src/labs/split-brain/view/roles.ts'
import { runnerOf } from '../runner.ts'

const { play, taken } = runnerOf(lab, model)
const three = { nodes: 3, votesNeeded: 2, copiesNeeded: 2 }
const stall = (node: number, duration: number): PlannedAct => ({ at: 10_000, do: 'stall', with: { node, duration } })

test.each([1, 2, 3, 4, 5])('a 2.9 s stall causes an election with a timeout of 1 s, but not 5 s (seed %i)', (seed) => {
  const run = (electionTimeout: number) => play(20_000, { ...three, electionTimeout }, [stall(0, 2900)], seed)
  const short = run(1000)
  expect(taken(short, 'roles.wins')).toBe(1)
  expect(short.world.failoverTime).toBeGreaterThan(900)
  expect([short.world.leaders.count, short.world.ledger.population.lost]).toEqual([1, 0])
  expect(taken(run(5000), 'roles.wins')).toBe(0)
})

test('a stalled leader commits nothing, and serves the waiting requests afterwards', () => {
  const set = { ...three, electionTimeout: 5000, patience: 5000 }
  const writesAt = (time: number) => play(time, set, [stall(-1, 2900)]).world.writes
  expect(writesAt(12_899).decided).toBe(writesAt(10_000).decided)
  expect(writesAt(13_200).decided).toBeGreaterThanOrEqual(writesAt(12_899).asked)
})

test('a stalled follower does not disturb the leader, and catches up', () => {
  const run = play(20_000, { ...three, writeRate: 5 }, [stall(2, 6000)])
  const [leader, , follower] = run.world.nodes
  expect(taken(run, 'roles.wins')).toBe(0)
  expect(leader!.commitIndex - follower!.commitIndex).toBeLessThanOrEqual(1)
})

test('a restart ends a stall', () => {
  const acts = [stall(2, 60_000), { at: 11_000, do: 'crash', with: { node: 2 } }, { at: 12_000, do: 'restart' }]
  expect(play(14_000, three, acts).world.nodes[2]!.role).toBe('follower.following')
})

test('the caption names the stall', () => {
  expect(readCaption(lab, play(10_500, three, [stall(0, 2900)])).text).toContain(
    'A’s **disk is stalled**, so it sends no heartbeats',
  )
})

test('the caption attributes to a stall only the timeouts since it began', () => {
  const { acts, params, seed } = lab.presets.find(({ key }) => key === 'disk-stall')!
  const at = (time: number) => play(time, params, acts, seed)
  const earlier = at(14_000).world.writes.unanswered
  const run = at(17_000)
  const total = run.world.writes.unanswered
  expect(earlier).toBeGreaterThan(0)
  expect(readCaption(lab, run).text).toContain(
    `so far timed out, ${total - earlier} of them since the disk stall on C began`,
  )
})

test('the view says so for every system whose timing is not simulated', () => {
  const silent = (Object.keys(raftProfiles) as ClusterParams['profile'][]).filter((profile) => {
    const { now, params, world } = play(0, { profile, ...raftProfiles[profile].impliedParams })
    return !readClusterView(world, params, now).profileDifference
  })
  expect(silent).toEqual(['etcd', 'paper', 'sentinel', 'sentinelReplica', 'none'])
})

test('a stalled node does not count towards the quorum of its side', () => {
  const { now, params, world } = play(11_000, three, [stall(0, 2900), stall(1, 2900)])
  const side = readClusterView(world, params as ClusterParams, now).sides.find(({ members }) => members.length > 0)
  expect(side).toMatchObject({ responding: 1, canCommit: false })
})

test('the picture tells a saturated disk from a stalled one', () => {
  const roleAt = ({ now, params, world }: ReturnType<typeof play>) =>
    roleOf(readClusterView(world, params, now).nodes[0]!)
  expect(roleAt(play(11_000, three, [stall(0, 2900)]))).toBe('stalled leader')
  expect(roleAt(play(2000, { ...three, diskRate: 10, writeRate: 60 }))).toBe('blocked leader')
})
