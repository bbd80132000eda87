import type { CodingTask } from '../../../contract/coding-task.ts'
import { DESIGN, designOf } from '../../../contract/design-slot.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { asCode, isCode } from '../../../contract/param.ts'
import { encodeAnswerLink } from '../../../scenario/task-link.ts'
import { LiveDiagram } from '../../diagram/LiveDiagram.tsx'
import { useSession } from '../../state/session.ts'
import { ReferenceComparison } from '../design/ReferenceComparison.tsx'
import { runDesign } from '../design/store.ts'
import { taskLink } from '../sequence/sequence.ts'
import CodeEditor from './CodeEditor.tsx'
import { useOwnCode } from './use-own-code.ts'

export interface YourCodeProps {
  readonly lab: AnyLab
  /** Whether the diagram fits beside the editor. */
  readonly wide: boolean
}

/** The editable part of the Code tab. It runs the learner's code in the current scenario. */
export function YourCode({ lab, task, wide }: YourCodeProps & { readonly task: CodingTask }) {
  const { text, isSaved, change, keep, showSaved } = useOwnCode(lab, task)
  const running = useSession((state) => state.design)
  const check = (): void => {
    const link = isSaved ? taskLink(lab.id, task.key) : `#${encodeAnswerLink(lab.id, task.key, { [DESIGN]: text })}`
    location.assign(link.replace('?', '?check&'))
  }
  const status = isCode(running) ? 'An earlier version is running.' : 'This code is not running.'
  return (
    <>
      {!isSaved && (
        <p className="inactive-notice" role="status">
          <span>
            <strong>This code came with the run.</strong> Keeping it replaces your saved code.
          </span>
          <button type="button" className="button small" onClick={keep}>
            Keep as my code
          </button>
          <button type="button" className="button small" onClick={showSaved}>
            Back to my code
          </button>
        </p>
      )}
      <div className="code-columns">
        <CodeEditor
          key={String(isSaved)}
          lab={lab}
          text={text}
          skeleton={designOf(task.starter)}
          onChange={change}
          onRun={() => runDesign(asCode(text))}
        >
          <button type="button" className="button small" data-hint="Check the rules of the coding task" onClick={check}>
            Check
          </button>
          <small>{running === asCode(text) ? 'This code is running.' : status}</small>
        </CodeEditor>
        {wide && isCode(running) && (
          <div className="view-pane" data-kind="code-diagram">
            <LiveDiagram lab={lab} name={DESIGN} compact />
          </div>
        )}
      </div>
      {isCode(running) && <ReferenceComparison lab={lab} />}
    </>
  )
}
