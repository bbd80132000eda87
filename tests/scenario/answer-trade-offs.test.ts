import { expect, test } from 'vitest'
import { simulate } from '../../src/cli/sim-run.ts'
import { splitBrain } from '../../src/labs/split-brain/lab.ts'

const answer = async (...options: readonly string[]): Promise<string> =>
  (await simulate(['--lab=split-brain', '--sweep=votesNeeded=2,3', '--seeds=6', ...options], [splitBrain])).stderr

test('recommending an undersized quorum includes its warning and data loss', async () => {
  expect(await answer()).toMatch(
    /^(Fewest|Most|Lowest|Highest) [^:]+: Election quorum 2.*Warning for.*Trade-off: .*compared with 0 at Election quorum 3/s,
  )
})

test('a setting that misses a goal is not offered as a trade-off', async () => {
  const text = await answer('--goal=lost:atMost:0')
  expect(text).toMatch(/^[^:]+ within the goals: Election quorum 3/)
  expect(text).not.toMatch(/Warning|Trade-off/)
})
