import { expect, test } from 'vitest'
import { designOf } from '../../src/contract/design/design-slot.ts'
import { withTaskReading } from '../../src/course/model/task-reading.ts'
import { loadLabs } from '../../src/labs/catalog.ts'
import { loadCourseTasks } from '../../src/labs/task-catalog.ts'

const labs = await loadLabs()
const tasks = await Promise.all(
  labs.map(async (lab) =>
    (await loadCourseTasks(lab)).flatMap((task) => (task.kind === 'diagram' ? { lab, task } : [])),
  ),
)

test.each(tasks.flat())('the reference of $lab.id $task.key gets no warning', ({ lab, task }) => {
  const design = designOf(task.reference)
  const { diagnostics, runs } = withTaskReading(lab, task).designSlot!.selectedBy(design).review(design)
  const warnings = diagnostics.filter(
    ({ isWarning, question, severity }) => isWarning || question || severity !== 'note',
  )
  expect([runs, warnings.map(({ message }) => message)]).toEqual([true, []])
})
