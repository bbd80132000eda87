import { expect, test } from 'vitest'
import { findDifferences } from '../../../src/experiment/difference.ts'
import { DEFAULT_WINDOW_CALLS } from '../../../src/labs/circuit-breaker/design/conventions.ts'
import { circuitBreaker as lab } from '../../../src/labs/circuit-breaker/lab.ts'
import { Session } from '../../../src/worker/session.ts'
import { runDesignTask } from '../../course/check/runs.ts'
import { designSlotContract } from '../../design/design-slot-contract.ts'
import { applyAllQuickFixes, designed, passesTask, play } from '../../design/running.ts'

designSlotContract(lab)

const { exercise = '', reference, review, tasks } = lab.designSlot!

test('the textbook diagram matches the engine as written and after its suggested fixes', () => {
  const { diagnostics } = review(exercise)
  expect(diagnostics.filter(({ severity }) => severity !== 'note')).toEqual([])
  expect(diagnostics.map(({ fix }) => fix?.label)).toContain('Add note right of Open : call / reject')
  for (const text of [exercise, applyAllQuickFixes(lab, exercise)])
    expect(play(lab, designed(lab, text), 60_000).designSlot.difference).toBeUndefined()
})

test('comparison reports the first decision that differs from the reference, if any', () => {
  const first = (design: string) =>
    findDifferences(lab, { scenario: designed(lab, design), versus: { design: '' } }, 60_000).decision
  expect(first(reference)).toBeUndefined()
  expect(first(tasks[0]!.solution)?.a?.says).toMatch(/^Decides “reject” for call \d+$/)
})

test('a reset, forcing and disabling work on a design as on the engine', () => {
  const acts = ['kill', 'reset', 'force', 'reset', 'disable', 'reset'].map((name, n) => ({
    at: 3000 * (n + 1),
    do: name,
  }))
  expect(play(lab, { ...designed(lab, reference), acts }, 30_000).designSlot.difference).toBeUndefined()
})

test('every design meets the same task scenarios', () => {
  const actsOf = (design: string) => runDesignTask(lab, tasks[0]!, { design }, 0).scenario.acts
  expect(actsOf(reference)).toEqual(actsOf(tasks[0]!.solution))
})

test('Why shows a transition’s guard with its values', () => {
  const session = new Session([lab], () => 0)
  session.handle({
    id: 1,
    kind: 'open',
    scenario: designed(lab, tasks[0]!.solution),
    position: { time: 10_000, event: Infinity },
  })
  expect(session.handle({ id: 2, kind: 'why', part: 'design.arrow1' }).why?.taken?.rule).toEqual({
    names: 'failures in a row ≥ 3',
    numbers: '3 ≥ 3',
  })
})

test.each([5, 15, 45, 55, 68])('a plain timer of %d s does not pass the first task', (seconds) => {
  expect(passesTask(lab, 'stop', `[*] --> X\nX --> Y : after ${seconds} s\nY : call / refuse`)).toBe(false)
})

test('a breaker that also closes again passes the first task', () => {
  for (const design of [tasks[1]!.solution, reference]) expect(passesTask(lab, 'stop', design)).toBe(true)
})

test('informal labels are read against the lab’s default window', () => {
  expect(DEFAULT_WINDOW_CALLS).toBe(lab.params.windowCalls.default)
})
