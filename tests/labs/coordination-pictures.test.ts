import { expect, test } from 'vitest'
import type { ParamValues } from '../../src/contract/param.ts'
import type { PlannedAct } from '../../src/contract/preset.ts'
import { lockMachine } from '../../src/engines/lock/lock-machine.ts'
import { readCaption } from '../../src/explain/caption.ts'
import { LOST } from '../../src/kits/tracing.ts'
import { loadLab } from '../../src/labs/catalog.ts'
import type { LockSystem } from '../../src/labs/distributed-lock/view/data/system.ts'
import type { PropagationFrame } from '../../src/labs/gossip/view/data/propagation.ts'
import type { ClusterViewData } from '../../src/labs/split-brain/view/data.ts'
import { arrangeCluster } from '../../src/labs/split-brain/view/layout.ts'
import { traced } from '../../src/labs/without-consensus/model/world.ts'
import type { ShopsViewData } from '../../src/labs/without-consensus/view/data.ts'
import { openPlay, playUntil } from '../contract/play-session.ts'

/** Opens Play with acts at 1 s. Returns the function that plays to a second and reads the picture and the caption. */
async function open<Picture>(id: string, set: ParamValues, ...acts: readonly Omit<PlannedAct, 'at'>[]) {
  const lab = (await loadLab(id))!
  const run = openPlay(lab, set, ...acts.map((act) => [1, { name: 'act', ...act }] as const))
  return (second: number) => {
    const { now, params, world } = playUntil(lab, run, second)
    return { ...(lab.views![0]!.read(world, params as never, now) as Picture), caption: readCaption(lab, run) }
  }
}

test.each(['single', 'lease', 'quorum'])(
  'with the %s service, a paused holder’s lease runs down until it is stale',
  async (service) => {
    const at = await open<LockSystem>('distributed-lock', { service, workTime: 3000 }, { do: 'pause' })
    const { holder, leases } = at(1.3)
    expect(leases[0]!.client).toBe(holder)
    expect(at(1.6).leases[0]!.left).toBeLessThan(leases[0]!.left!)
    expect(at(4.2).clients[holder - 1]).toMatchObject({ isPaused: true, status: 'stale' })
  },
)

test('a leader that message loss isolates has no quorum, although every node is on its side', async () => {
  const at = await open<ClusterViewData>('split-brain', { loss: 0.72 })
  const isolated = Array.from({ length: 40 }, (_, step) => at(1 + step / 2)).find(
    ({ nodes }) => nodes[0]!.role === 'leader.unheard',
  )
  expect(isolated?.sides.find(({ running }) => running.length === 5)).toMatchObject({ canCommit: false })
})

test('two paired clusters show the same objects, although a slider makes one of them lower', async () => {
  const cluster = (await open<ClusterViewData>('split-brain', {}))(2)
  const hasClients = (height: number) =>
    arrangeCluster({ width: 640, height, isNarrow: false }, cluster, false, true).hasClients
  expect(hasClients(210)).toBe(hasClients(180))
})

test('paired clusters name their nodes’ roles on half of a slide', async () => {
  const cluster = (await open<ClusterViewData>('split-brain', {}))(2)
  expect(arrangeCluster({ width: 297, height: 240, isNarrow: true }, cluster, false, true).hasNotes).toBe(true)
})

test('a held lock has the same colour in the caption and the diagram', async () => {
  const { caption } = (await open<LockSystem>('distributed-lock', { workTime: 3000 }))(2)
  expect([caption.tone, lockMachine.states.acquired.tone, lockMachine.states.extended.tone]).toEqual([
    'fine',
    'fine',
    'fine',
  ])
})

test('only the messages of a replaced holder are marked as stale', async () => {
  const at = await open<LockSystem>('distributed-lock', { workTime: 3000 }, { do: 'pause' })
  const { holder } = at(1.3)
  expect(at(4).messages.filter(({ isStale }) => isStale)).toEqual([])
  expect(at(5).messages.find(({ isStale }) => isStale)?.from).toBe(holder - 1)
})

test('on a slow clock, an isolated leader’s lease outlasts the election, and its clients get stale reads', async () => {
  const set = { reads: 'lease', readRate: 20 }
  const accurate = (await open<ClusterViewData>('split-brain', set, { do: 'part' }))(6)
  const slow = (await open<ClusterViewData>('split-brain', set, { do: 'part' }, { do: 'clock', with: { rate: 0.1 } }))(
    6,
  )
  const hasStaleRead = ({ sides }: ClusterViewData) =>
    sides.some(({ responses }) => responses.some(({ outcome }) => outcome === 'stale'))
  expect(accurate.nodes[0]!.timeLeft).toBe(0)
  expect(slow.nodes[0]!.timeLeft).toBeGreaterThan(0)
  expect([accurate, slow].map(hasStaleRead)).toEqual([false, true])
})

test('each oversold ticket is traced, and gossip is lost only at the partition', async () => {
  const { columns, messages, together } = (await open<ShopsViewData>('without-consensus', { rate: 30 }, { do: 'cut' }))(
    3.9,
  )
  const { incorrect } = columns.find(({ way }) => way === 'merge')!
  expect(incorrect).toBeGreaterThan(0)
  expect(messages.filter(({ kind }) => kind === traced.oversold)).toHaveLength(incorrect)
  for (const { fate, from, sentAt, to } of messages)
    expect(fate === LOST).toBe(sentAt >= 1000 && from < together !== to < together)
})

test('a rumor that missed a node is still reported while the next one spreads', async () => {
  const lossy = await open<PropagationFrame>('gossip', { loss: 0.85 })
  const missed = 11 - lossy(5.99).tree.length
  const { caption, incompleteRumors } = lossy(6.5)
  expect(caption.text).toContain(`Rumor 1 missed ${missed} node`)
  expect(incompleteRumors).toBe(1)
  expect((await open<PropagationFrame>('gossip', {}))(6.5).incompleteRumors).toBe(0)
})
