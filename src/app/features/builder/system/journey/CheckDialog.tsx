import '../../../sharing/import/import.css'
import { useEffect } from 'react'
import { formatDuration, type Millis } from '../../../../../base/units.ts'
import { MIN_REQUESTS } from '../../../../../system/format/observed-limits.ts'
import type { ObservedData } from '../../../../../system/view-data.ts'
import { ToneShape } from '../../../../../view/ToneShape.tsx'
import { finishStep, type JourneyStep } from '../../../../state/page/journey.ts'
import { showSettings } from '../../../../state/page/panels.ts'
import { selectScope } from '../../../../state/page/scope.ts'
import { seek } from '../../../../state/run/playback.ts'
import { useSession } from '../../../../state/session/session.ts'
import { Dialog } from '../../../../ui/Dialog.tsx'
import { useGraphData } from '../graph/use-graph-data.ts'
import { ObservedTable } from './ObservedTable.tsx'
import { describeComparison, differs } from './observed-verdict.ts'
import { stepTexts } from './steps.ts'

const STEP: Millis = 10_000
/** One press simulates at most this long, and about this many requests. */
const MAX_FURTHER = { time: 3_600_000, requests: 20_000 }

/** Returns how much longer the run needs until every operation has enough requests, with a margin for chance. */
function estimateFurther(rows: readonly ObservedData[]): Millis {
  const rateOf = ({ observed, simulated }: ObservedData): number => simulated.rate || (observed.rate ?? 0)
  const needed = rows.map(
    (row) => (1000 * (1.25 * MIN_REQUESTS - row.requests)) / (row.observed.rate || rateOf(row) || 1),
  )
  const affordable = (1000 * MAX_FURTHER.requests) / rows.reduce((sum, row) => sum + rateOf(row), 0)
  const time = Math.min(Math.max(STEP, ...needed), affordable, MAX_FURTHER.time)
  const unit = time > 60_000 ? 60_000 : STEP
  return Math.ceil(time / unit) * unit
}

interface CheckDialogProps {
  readonly next: JourneyStep
  readonly onNext: (step: JourneyStep) => void
  readonly onClose: () => void
}

/** Compares what the real system measured for each entry operation with the run so far. */
export default function CheckDialog({ next, onClose, onNext }: CheckDialogProps) {
  const rows = useGraphData(useSession((state) => state.labView) ?? '')?.observed ?? []
  const hasFaults = useSession(({ frame }) => frame?.scenario.acts.some(({ at }) => at <= frame.position.time))
  const isJudged = rows.some((row) => row.verdict !== 'tooFew' || differs(row))
  useEffect(() => {
    if (isJudged) finishStep('check')
  }, [isJudged])
  const further = estimateFurther(rows)
  const simulate = (): void => seek((useSession.getState().frame?.position.time ?? 0) + further)
  const select = (): void => {
    selectScope('traffic')
    showSettings()
    onClose()
  }
  return (
    <Dialog title="Check the model" shape="wide" onClose={onClose}>
      <div className="import-preview journey-dialog">
        <Verdict rows={rows} />
        <p className="note">
          Each figure is observed → simulated, over the whole run.
          {hasFaults && ' This run has faults or changed settings, which the traces did not have.'}
        </p>
        <ObservedTable rows={rows} onSelect={select} />
      </div>
      <div className="dialog-buttons">
        <button type="button" className={isJudged ? 'button primary' : 'button'} onClick={() => onNext(next)}>
          Next: {stepTexts[next].label}
        </button>
        <button type="button" className={isJudged ? 'button' : 'button primary'} onClick={simulate}>
          Simulate {formatDuration(further)} more
        </button>
      </div>
    </Dialog>
  )
}

function Verdict({ rows }: { readonly rows: readonly ObservedData[] }) {
  const { tone, text } = describeComparison(rows)
  return (
    <p role="status">
      <ToneShape tone={tone} /> {text}
    </p>
  )
}
