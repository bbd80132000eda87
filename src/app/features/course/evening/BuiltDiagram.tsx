import { useEffect, useState } from 'react'
import { DESIGN, designOf } from '../../../../contract/design/design-slot.ts'
import type { LabProgress } from '../../../../course/answers/progress.ts'
import { readOwnAnswer, readPassingAnswer } from '../../../../course/answers/saved-answer.ts'
import { encodeAnswerLink } from '../../../../course/answers/task-link.ts'
import type { DiagramTask } from '../../../../course/model/course-task.ts'
import { diagramScenario } from '../../../../course/model/task-run.ts'
import { loadTasks } from '../../../../labs/task-catalog.ts'
import Diagram from '../../../diagram/Diagram.tsx'
import type { DiagramProps } from '../../../diagram/diagram-props.ts'
import { fetchLab } from '../../../state/session/loaded-labs.ts'
import { loadModule } from '../../../ui/module-loading.ts'
import { createStillFrame } from '../../play/design/drawing/frames.ts'

interface BuiltDiagramProps {
  readonly lab: string
  readonly task: string
  readonly work: Partial<LabProgress>
  /** The task's address, if the work is the user's own. */
  readonly ownLink: string | undefined
}

/** Loads the answer that solved a task, or else the latest one. It has a `drawing` unless its diagram cannot run. */
async function loadAnswer(id: string, key: string, work: Partial<LabProgress>) {
  const [loaded, tasks] = await loadModule(() => Promise.all([fetchLab(id), loadTasks(id)]))
  const task = tasks.find((each) => each.key === key) as DiagramTask
  const answer = readPassingAnswer(loaded!, task, work) ?? readOwnAnswer(loaded!, task, work)
  const { params } = diagramScenario(loaded!, task, answer)
  const lab = loaded!.designSlot!.install(designOf(params))
  const diagram = lab.diagrams.find((each) => each.key === DESIGN)
  if (!diagram) return { answer, drawing: undefined }
  const frame = createStillFrame(lab, designOf(params), params)
  const subscribe: DiagramProps['subscribe'] = (listener) => {
    listener(frame)
    return () => undefined
  }
  return { answer, drawing: { lab, diagram, subscribe } }
}

/** A task's diagram, with a link to the task. */
export default function BuiltDiagram({ lab, task, work, ownLink }: BuiltDiagramProps) {
  const [loaded, setLoaded] = useState<Awaited<ReturnType<typeof loadAnswer>> | { readonly failure: unknown }>()
  useEffect(
    () => void loadAnswer(lab, task, work).then(setLoaded, (failure) => setLoaded({ failure })),
    [lab, task, work],
  )
  if (!loaded) return <p className="ending-diagram">Loading…</p>
  // The error boundary offers to retry.
  if ('failure' in loaded) throw loaded.failure
  const { answer, drawing } = loaded
  return (
    <>
      <div className="ending-diagram">
        {drawing ? (
          <Diagram {...drawing} natural playing={false} speed={1} />
        ) : (
          'This diagram has an error, so it cannot be drawn.'
        )}
      </div>
      <a href={ownLink ?? `#${encodeAnswerLink(lab, task, answer)}`}>Open task {task}</a>
    </>
  )
}
