import { expect, test } from 'vitest'
import { raftProfiles } from '../../../src/engines/raft/profiles.ts'
import { splitBrain as lab } from '../../../src/labs/split-brain/lab.ts'
import { model } from '../../../src/labs/split-brain/model/index.ts'
import { readClusterView } from '../../../src/labs/split-brain/view/data.ts'
import { runnerOf } from '../runner.ts'

const { play, taken } = runnerOf(lab, model)
const sentinel = { profile: 'sentinel', ...raftProfiles.sentinel.impliedParams, writeRate: 0, readRate: 0 } as const
const crash = [{ at: 5000, do: 'crash' }]

test.each([1, 2, 3, 4, 5])('Sentinel fails over within 2 s of down-after-milliseconds (seed %i)', (seed) => {
  const winsBy = (time: number) => taken(play(5000 + time, sentinel, crash, seed), 'roles.wins')
  expect([winsBy(28_900), winsBy(32_000)]).toEqual([0, 1])
})

test('the view warns of Raft’s timing only if the jitter is not limited', () => {
  const notices = [1000, 0].map((maxElectionJitter) => {
    const { now, params, world } = play(0, { ...sentinel, maxElectionJitter })
    return readClusterView(world, params, now).profileDifference
  })
  expect(notices).toEqual([undefined, expect.stringContaining('Timing differs from Sentinel')])
})
