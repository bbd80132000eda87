import type { AnyLab } from '../../../../contract/lab.ts'
import { resolveOtherRun } from '../../../../scenario/other-run.ts'
import type { WhyExplanation } from '../../../../worker/protocol.ts'
import { useSession } from '../../../state/session/session.ts'
import { showReplay } from '../walkthrough/show-replay.ts'

/** Opens each replay that Why's answer quotes beside the run, at the instant of the question. */
export function WhyComparisons({ lab, why }: { readonly lab: AnyLab; readonly why: WhyExplanation }) {
  const { comparisons = [], subject } = why
  const scenario = useSession(({ frame }) => frame?.scenario)
  if (!scenario || !subject || comparisons.length === 0) return null
  return (
    <ul className="panel-section why-comparisons">
      {comparisons.map((other) => {
        const { title } = resolveOtherRun(lab, scenario, other, subject.time)
        return (
          <li key={JSON.stringify(other)}>
            <button type="button" className="button" onClick={() => showReplay(other, subject.time)}>
              Compare {title.replace(/^W/, 'w')}
            </button>
          </li>
        )
      })}
    </ul>
  )
}
