import { expect, test } from 'vitest'
import { type NodeStatus, nodeStatuses, type PropagationFrame } from '../../../src/labs/gossip/view/data/propagation.ts'
import { followPicture } from '../view-at.ts'

const follow = (acts: string) => followPicture<PropagationFrame>(`#/gossip/play?nodes=40&acts=${acts}&at=0`)
const count = ({ counts }: PropagationFrame, status: NodeStatus): number => counts[nodeStatuses.indexOf(status)]!

test('after a crash, suspicion and then the verdict spread from node to node, and later the rumors return', async () => {
  const at = await follow('8000:crash(node=5)')
  expect(at(7900)).toMatchObject({ crashed: undefined, showsObserver: false })
  expect(at(8000)).toMatchObject({ crashed: 5, rumor: 0, showsObserver: true, tree: [] })
  const frames = Array.from({ length: 400 }, (_, step) => at(8000 + 100 * step))
  const firstWith = (status: NodeStatus, least: number) => frames.findIndex((frame) => count(frame, status) >= least)
  const order = [
    firstWith('believesAlive', 39),
    firstWith('believesSuspect', 1),
    firstWith('believesSuspect', 30),
    firstWith('believesDead', 1),
    firstWith('believesDead', 39),
  ]
  expect(order[0]).toBe(0)
  expect(order).toEqual([...new Set(order)].toSorted((a, b) => a - b))
  expect(frames.at(-1)!.crashed).toBeUndefined()
  expect(frames.at(-1)!.rumor).toBeGreaterThan(0)
})

test.each([
  ['a rumor that the user sends afterwards', '8000:crash(node=5);9000:sendOne', undefined],
  ['the crash, and not a rumor that the user sent before it', '7000:sendOne;8000:crash(node=5)', 5],
  ['the later of two crashes', '8000:crash(node=5);9000:crash(node=3)', 3],
  ['the rumors once the node is back', '8000:crash(node=5);9000:restart(node=5)', undefined],
])('the picture follows %s', async (_, acts, crashed) => {
  expect((await follow(acts))(9500).crashed).toBe(crashed)
})
