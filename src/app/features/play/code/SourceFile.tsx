import { Check, Copy } from 'lucide-react'
import { useEffect, useState } from 'react'
import { formatEventTime } from '../../../../base/units.ts'
import { designOf } from '../../../../contract/design/design-slot.ts'
import { getDiagram } from '../../../../contract/display/diagram.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { Solution } from '../../../../contract/solution.ts'
import { loadCodingTask } from '../../../../labs/task-catalog.ts'
import { type Machine, topLevelState } from '../../../../machine/machine.ts'
import { useDisplayedRun } from '../../../state/session/displayed-run.ts'
import { recordShownReferences } from '../../../state/storage/progress.ts'
import { copyText } from '../../../ui/clipboard.ts'
import { Listing } from './Listing.tsx'
import type { CodeStep } from './latest-step.ts'
import { useCodeStep } from './use-code-step.ts'

export interface SourceFileProps {
  readonly lab: AnyLab
  readonly solution: Solution
  /** Whether the run's settings match the solution. If not, no lines are highlighted. */
  readonly matches: boolean
}

/** How long the Copy button shows its confirmation, in milliseconds. */
const CONFIRMATION = 2000

/** A solution's source, with the run's latest step and a Copy button. */
export function SourceFile({ lab, solution, matches, source }: SourceFileProps & { readonly source: string }) {
  const step = useCodeStep(lab, solution, matches)
  const playing = useDisplayedRun((state) => state.playing)
  const [autoScroll, setAutoScroll] = useState(true)
  const name = `${solution.key}.ts`
  useEffect(() => {
    // If the task cannot be loaded, this file may still be its reference.
    loadCodingTask(lab.id).then(
      (task) => task && designOf(task.reference) === source && recordShownReferences(lab.id, [task.key]),
      () => recordShownReferences(lab.id, ['code']),
    )
  }, [lab.id, source])
  return (
    <div className="source-file">
      <div className="source-bar">
        <p className="source-status">{matches && <RunStatus lab={lab} step={step} />}</p>
        <label className="source-follow">
          <input type="checkbox" checked={autoScroll} onChange={({ target }) => setAutoScroll(target.checked)} />
          Auto-scroll
        </label>
        <CopyButton source={source} />
      </div>
      <Listing
        name={name}
        source={source}
        step={step}
        autoScroll={autoScroll}
        // While paused, the listing moves only when the user steps, so there is nothing to turn off.
        onUserScroll={() => playing && setAutoScroll(false)}
      />
      <p className="source-limits">
        <code>{name}</code> is tested against the simulator’s engine. {solution.limits}
      </p>
    </div>
  )
}

function RunStatus({ lab, step }: { readonly lab: AnyLab; readonly step: CodeStep | undefined }) {
  const state = useDisplayedRun(({ frame }) => frame?.highlight[lab.main ?? '']?.current[0])
  const label = state && (getDiagram(lab, lab.main!) as Machine).states[topLevelState(state)]?.label
  return (
    <>
      {label && <strong>State: {label}</strong>}
      <span>
        {step ? `${formatEventTime(step.time)}: ${step.title}` : 'Play or step to highlight the lines that run.'}
      </span>
    </>
  )
}

function CopyButton({ source }: { readonly source: string }) {
  const [copied, setCopied] = useState<boolean>()
  useEffect(() => {
    if (!copied) return undefined
    const timer = setTimeout(() => setCopied(undefined), CONFIRMATION)
    return () => clearTimeout(timer)
  }, [copied])
  const Icon = copied ? Check : Copy
  return (
    <>
      <button type="button" className="button small" onClick={() => void copyText(source).then(setCopied)}>
        <Icon size={14} aria-hidden />
        Copy code
      </button>
      <p role="status" className={copied === false ? 'source-blocked' : 'unseen'}>
        {copied === true && 'Copied.'}
        {copied === false && 'The browser blocked clipboard access. Select the code and copy it manually.'}
      </p>
    </>
  )
}
