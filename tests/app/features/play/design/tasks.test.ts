import { expect, test } from 'vitest'
import { designOf } from '../../../../../src/contract/design/design-slot.ts'
import { checkTask } from '../../../../../src/course/check/task-check.ts'
import { loadLab } from '../../../../../src/labs/catalog.ts'
import { loadTasks } from '../../../../../src/labs/task-catalog.ts'
import { Learner } from './learner.ts'

const HOLDS = 'the queue holds … items'
const holdsFewer = (items: number): string => `The queue holds fewer than ${items} items?`

const solutions: readonly (readonly [lab: string, task: string, solve: (learner: Learner) => void])[] = [
  [
    'circuit-breaker',
    '1.1',
    (learner) => {
      learner.drag('Closed', 'Open').when('a call fails').if('… failed in a row').done()
      learner.drag('Open', 'HalfOpen').when('a timer of … ends', 2).done()
      learner.drag('HalfOpen', 'Closed').when('a call succeeds').done()
      learner.drag('HalfOpen', 'Open').when('a call fails').done()
    },
  ],
  [
    'circuit-breaker',
    '1.2',
    (learner) => {
      const waited = 'The last probe was at least 2 s ago?'
      learner.drag(waited, 'Reject the call').set({ branch: 'No' }).done()
      learner.drag(waited, 'Record the time of this probe').drag('At least 3 failed in a row?', waited)
    },
  ],
  [
    'rate-limiting',
    '2.2',
    (learner) => {
      const enough = 'The bucket has enough tokens?'
      learner.drag(enough).do('reject the request').done()
      learner.insert('Request arrives', enough).do('add the tokens earned since the last request').done()
      learner.drag('Add the tokens earned since the last request').do('discard tokens above the capacity').done()
    },
  ],
  [
    'distributed-lock',
    '3.2',
    (learner) => {
      learner.drag('Held', 'Available').when('a client asks to release').if('the sender holds the lock').done()
      learner.drag('Held', 'Available').when('the time to live ends').done()
      learner.drag('Held', 'Held').when('a client asks to extend').if('the sender holds the lock').done()
    },
  ],
  [
    'backpressure',
    '4.1',
    (learner) => {
      learner.drag('Accepting', 'Pressuring').when(HOLDS, 45).done()
      learner.drag('Pressuring', 'Accepting').when(HOLDS, 10, 'fewer than').done()
      learner.drag('Pressuring', 'Rejecting').when(HOLDS, 85, 'at least').done()
      learner.drag('Rejecting', 'Pressuring').when(HOLDS, 85, 'fewer than').done()
    },
  ],
  [
    'backpressure',
    '4.2',
    (learner) => {
      learner
        .insert('Item enters or leaves', 'Signal green')
        .set({ shape: 'question' })
        .if(HOLDS, 600, 'fewer than')
        .done()
      learner.drag(holdsFewer(600)).set({ shape: 'question' }).if(HOLDS, 800, 'fewer than').done()
      learner.drag(holdsFewer(800), 'Signal yellow').done().drag(holdsFewer(800), 'Signal red')
    },
  ],
  [
    'autoscaling',
    '5.1',
    (learner) => {
      const cooling = 'A cooldown is running?'
      const high = 'CPU is more than 80%?'
      const low = 'CPU is less than 30%?'
      learner.drag(cooling, 'Keep the instance count').done().drag(cooling, high)
      learner.drag(high, 'Add an instance').done().drag(high, low)
      learner.drag(low, 'Remove an instance').done().drag(low, 'Keep the instance count')
    },
  ],
  [
    'autoscaling',
    '5.2',
    (learner) => {
      for (const state of ['ScalingUp', 'ScalingDown'])
        learner.drag(state, 'Cooldown').when('the scaling action completes').done()
      learner.drag('Cooldown', 'Stable').when('a timer of … ends', 60).done()
    },
  ],
  [
    'health-checks',
    '7.2',
    (learner) => {
      for (const result of ['a check fails', 'a check times out'])
        learner.drag('Healthy', 'Unhealthy').when(result).if('that happened … times in a row', 3).done()
      learner.drag('Unhealthy', 'Healthy').when('a check passes').done()
    },
  ],
]

test.each(solutions)('%s task %s is solved by drawing, and shows no rule syntax', async (id, key, solve) => {
  const lab = (await loadLab(id))!
  const task = (await loadTasks(id)).find((each) => each.key === key)!
  const learner = new Learner(lab, designOf(task.starter))
  solve(learner)
  const { text } = learner.design
  expect(checkTask(lab, task, { ...task.starter, design: text })).toMatchObject({ passed: true })
  for (const design of [designOf(task.starter), text, designOf(task.reference)]) {
    const diagram = lab.designSlot!.install(design).partRegistry.diagrams.design
    const labels = [
      ...diagram.partKeys.map((part: string) => diagram.partText(part).label),
      ...lab.designSlot!.review(design).parts!.nodes.map(({ title }) => title),
    ]
    expect(labels.join(' ').replaceAll('<br/>', ' ')).not.toMatch(/[<>=≥≤[\]/]/)
  }
})
