import { expect, test } from 'vitest'
import { ALIVE } from '../../../src/engines/gossip/member.ts'
import { viewOf } from '../../../src/engines/gossip/swim.ts'
import { gossip } from '../../../src/labs/gossip/lab.ts'
import type { GossipWorld } from '../../../src/labs/gossip/model/world.ts'
import { type Scenario, withSettings } from '../../../src/scenario/scenario.ts'
import { runChallenge } from '../../course/check/runs.ts'
import { designSlotContract } from '../../design/design-slot-contract.ts'
import { designed, passesTask, play } from '../../design/running.ts'
import { withTools } from '../with-tools.ts'

const lab = await withTools(gossip)

designSlotContract(lab)

test('a scenario’s crash targets the member shown in the diagram', () => {
  expect(play(lab, designed(lab, lab.designSlot!.reference), 25_000).designSlot.answer).toBe('dead')
})

test('a large-cluster challenge cannot be won in a design’s small cluster', () => {
  const challenge = { ...lab.challenges[0]!, fixed: { nodes: 1000 } }
  expect(() => runChallenge(lab, challenge as never, { design: lab.designSlot!.reference }, 1)).toThrow(
    'A design cannot run with',
  )
})

test.each([3, 4, 5, 8, 12])('a wait of %d s does not fit groups of both sizes', (seconds) => {
  const design = lab.designSlot!.tasks[3]!.solution.replace(/after .*/, `after ${seconds} s`)
  expect(passesTask(lab, 'group', design)).toBe(false)
})

test.each(['X : asked / suspect', 'X --> Y : declared dead\nY : asked / dead'])('“%s” passes no task', (lines) => {
  for (const { key } of lab.designSlot!.tasks) expect(passesTask(lab, key, `[*] --> X\n${lines}`), key).toBe(false)
})

/** Runs a lossless cluster for 30 s. */
function after(lines: string, acts: Scenario['acts'] = []) {
  const scenario = { ...withSettings(designed(lab, `[*] --> X\n${lines}`), { loss: 0, gossipInterval: 200 }), acts }
  const { run, designSlot } = play(lab, scenario, 30_000)
  return { swim: (run.world as GossipWorld).swim!, variables: designSlot.instances[1]!.variables }
}

test('a design’s suspicion reaches the suspect, which refutes it', () => {
  const { swim, variables } = after('X : asked / suspect\nX --> Y : alive anew / refuted++')
  expect([swim.incarnation[1], ...variables]).toEqual([1, 1])
})

test('failed probes cause no suspicion while the design answers “alive”', () => {
  const crashes = [1, 2, 3, 4, 5, 6, 7].map((node) => ({ at: 0, do: 'crash', with: { node } }))
  const { swim, variables } = after('X : silent / n++', [{ at: 0, set: { localHealth: false } }, ...crashes])
  expect(variables[0]).toBeGreaterThan(1)
  expect(viewOf(swim, 0, 1)).toBe(ALIVE)
})

test('up to three accusers are counted during a suspicion', () => {
  const crash = { at: 1000, do: 'crash', with: { node: 1 } }
  expect(after('X : asked / most = max(most, accusers), last = accusers', [crash]).variables).toEqual([3, 0])
})

test('the reference design matches the engine in a partition, where its own probes confirm suspicions', () => {
  const acts = [
    { at: 2000, do: 'partition' },
    { at: 20_000, do: 'crash', with: { node: 0 } },
    { at: 25_000, do: 'heal' },
    { at: 30_000, do: 'restart', with: { node: 0 } },
  ]
  for (let seed = 1; seed <= 20; seed += 1)
    expect(
      play(lab, { ...designed(lab, lab.designSlot!.reference), seed, acts }, 45_000).designSlot.difference,
    ).toBeUndefined()
})
