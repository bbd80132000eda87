import { expect, test } from 'vitest'
import { readProbe } from '../../../src/experiment/condition.ts'
import { backpressure as lab } from '../../../src/labs/backpressure/lab.ts'
import { designSlotContract } from '../../design/design-slot-contract.ts'
import { applyAllQuickFixes, designed, play } from '../../design/running.ts'

designSlotContract(lab)

const { exercise = '', review } = lab.designSlot!

test('“Size > Max” means a full queue, so it matches the engine as ≥ does', () => {
  const differenceOf = (text: string) =>
    play(
      lab,
      { ...designed(lab, applyAllQuickFixes(lab, text)), acts: [{ at: 1000, do: 'burst', with: { items: 200 } }] },
      10_000,
    ).designSlot.difference
  expect(review(exercise).diagnostics.filter(({ fix }) => fix?.label === 'Change to }')).toHaveLength(3)
  expect(differenceOf(exercise)).toBeUndefined()
  expect(differenceOf(exercise.replace('> Max', '≥ Max'))).toBeUndefined()
})

test('a red signal rejects despite free capacity, and a timeout can clear it while producers are paused', () => {
  const scenario = designed(lab, '[*] --> Shut\nShut : item / red\nShut --> Free : after 2 s')
  const read = (probe: string, time: number) => readProbe(lab, play(lab, scenario, time).run, probe)
  expect(read('accepted', 2000)).toBe(1)
  expect(read('rejected', 2000)).toBeGreaterThan(0)
  expect(read('accepted', 3000)).toBeGreaterThan(30)
})
