import { expect, test } from 'vitest'
import type { TransitionDraft } from '../../../../../src/app/features/play/design/drawing/drafts.ts'
import { listTriggers } from '../../../../../src/app/features/play/design/drawing/sentence.ts'
import { describeVariable } from '../../../../../src/app/features/play/design/drawing/variable-timer.ts'
import { stateDiagram } from '../../../../../src/design/design-slot.ts'
import { loadLab } from '../../../../../src/labs/catalog.ts'
import { runDesignTask } from '../../../../course/check/runs.ts'
import { Learner } from './learner.ts'

const lab = (await loadLab('circuit-breaker'))!
const [forgive, backoff] = ['forgive', 'backoff'].map((key) => lab.designSlot!.tasks.find((task) => task.key === key)!)

/** Applies the open popover, and returns the remark that it showed. */
function finish(learner: Learner): string | undefined {
  const { design, draft } = learner
  return describeVariable(design, draft as TransitionDraft, learner.done().design)
}

const passes = ({ design }: Learner): boolean => runDesignTask(lab, backoff!, { design: design.text }, 0).passed

test('the menu tells a variable timer from the fixed ones before any arrow sets it', () => {
  const triggers = listTriggers(new Learner(lab, forgive!.solution).design, true)
  expect(Object.fromEntries(triggers.map(({ label, group }) => [label, group]))).toMatchObject({
    'a timer of … ends': 'Time that you enter',
    'the recovery timeout ends': 'Time from the lab’s settings',
    'the variable wait ends': 'Variable time, set by actions',
  })
})

test('backoff can be drawn from its timer, which sets the wait on the way into the state', () => {
  const learner = new Learner(lab, forgive!.solution)
  expect(finish(learner.press('Open', 'HalfOpen').when('the variable wait ends'))).toContain(
    'adds “set the wait to 1 s” to the arrow from Closed to Open',
  )
  expect(finish(learner.press('Open', 'HalfOpen'))).toContain('add the action “double the wait, up to 16 s”')
  expect(finish(learner.press('HalfOpen', 'Open').do('double the wait, up to 16 s'))).toBeUndefined()
  expect(passes(learner)).toBe(true)
})

test('backoff can be drawn from its doubling, and each popover names the next edit', () => {
  const learner = new Learner(lab, forgive!.solution)
  expect(finish(learner.press('HalfOpen', 'Open').do('double the wait, up to 16 s'))).toContain(
    '“When the variable wait ends”',
  )
  expect(finish(learner.press('Open', 'HalfOpen').when('the variable wait ends'))).toContain('“set the wait to …”')
  expect(finish(learner.press('Closed', 'Open').do('set the wait to …'))).toBeUndefined()
  expect(passes(learner)).toBe(true)
})

test('a variable timer in a state that no arrow enters asks for the action that sets it', () => {
  const learner = new Learner(lab, stateDiagram('[*] --> Closed', 'Open : call / reject'))
  expect(learner.drag('Open', 'Closed').when('the variable wait ends').done().problem).toContain(
    '“set the wait to 1 s”',
  )
})
