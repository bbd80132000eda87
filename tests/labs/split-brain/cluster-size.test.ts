import { expect, test } from 'vitest'
import { majority } from '../../../src/engines/raft/node.ts'
import { readCaption } from '../../../src/explain/caption.ts'
import { splitBrain } from '../../../src/labs/split-brain/lab.ts'
import { model } from '../../../src/labs/split-brain/model/index.ts'
import { runnerOf } from '../runner.ts'
import { withTools } from '../with-tools.ts'

const lab = await withTools(splitBrain)

const { play, taken } = runnerOf(lab, model)
const cluster = (nodes: number) => ({ nodes, votesNeeded: majority(nodes), copiesNeeded: majority(nodes) })

async function importSentinels(count: number) {
  const peers = Array.from(
    { length: count - 1 },
    (_, i) => `sentinel known-sentinel main 192.0.2.${i + 2} 26379 id${i}`,
  )
  const lines = ['sentinel monitor main 192.0.2.1 6379 1', 'sentinel down-after-milliseconds main 10000', ...peers]
  const result = await lab.importers![0]!.read(lines.join('\n'))
  if ('failed' in result) throw new Error(result.failed)
  return result.set
}

test('two Sentinels with quorum 1 never fail over when the master’s host crashes, but three do', async () => {
  const crash = [{ at: 1000, do: 'crash' }]
  const two = play(120_000, await importSentinels(2), crash)
  expect(two.params).toMatchObject({ nodes: 2, votesNeeded: 2 })
  expect(taken(two, 'roles.wins')).toBe(0)
  expect(readCaption(lab, two).text).toContain('**No leader**: a candidate needs 2 votes')
  expect(taken(play(120_000, await importSentinels(3), crash), 'roles.wins')).toBe(1)
})

test('a single node commits alone and leads again after a restart', () => {
  const run = play(10_000, cluster(1), [
    { at: 1000, do: 'crash' },
    { at: 2000, do: 'restart' },
  ])
  expect(taken(run, 'roles.wins')).toBe(1)
  expect(run.world.writes.decided).toBeGreaterThan(100)
})

test.each([9, 26])('%i nodes survive a partition without a stale read or a lost write', (nodes) => {
  const { world } = play(9000, cluster(nodes), [
    { at: 1000, do: 'part', with: { sides: 1 + (1 << (nodes - 1)) } },
    { at: 6000, do: 'heal' },
  ])
  expect([world.leaders.count, world.reads.stale, world.ledger.population.lost]).toEqual([1, 0, 0])
  expect(world.ledger.population.known).toBeGreaterThan(0.9 * world.writes.decided)
})

test('thousands of writes per second are committed', () => {
  const { writes } = play(2000, { ...cluster(3), writeRate: 5000, latency: 1 }).world
  expect(writes.decided).toBeGreaterThan(0.99 * writes.asked)
})
