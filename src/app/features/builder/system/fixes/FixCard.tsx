import { useMemo, useState } from 'react'
import type { Fix, FixReport } from '../../../../../system/analysis/fixes/report.ts'
import { describeCosts, describeGain } from '../../../../../system/analysis/fixes/text.ts'
import { writeValues } from '../../../../../system/format/write.ts'
import { ToneShape } from '../../../../../view/ToneShape.tsx'
import { Diff } from '../../../../ui/Diff.tsx'
import { diffLines } from '../../../../ui/diff-lines.ts'
import { applyFix, compareFix } from './fix-actions.ts'

interface FixCardProps {
  readonly fix: Fix
  readonly report: FixReport
  /** The running system's text, which Apply edits. */
  readonly text: string
  readonly onApplied: () => void
}

const verdicts = {
  resolves: { tone: 'fine', label: 'Resolves the incident' },
  improves: { tone: 'caution', label: 'Helps only in part' },
} as const

/** What a fix makes worse. A long list is folded after its first entry. */
function Costs({ fix }: Pick<FixCardProps, 'fix'>) {
  const costs = describeCosts(fix)
  const shown = costs.length > 2 ? 1 : costs.length
  return (
    <>
      <p className="note">
        {fix.worse.length > 0 && <b>Side effects: </b>}
        {costs.slice(0, shown).join(' ')}
      </p>
      {costs.length > shown && (
        <details>
          <summary>More side effects</summary>
          <p className="note">{costs.slice(shown).join(' ')}</p>
        </details>
      )}
    </>
  )
}

/** One suggestion: what it achieves, what it makes worse, and its change to the YAML. */
export function FixCard({ fix, report, text, onApplied }: FixCardProps) {
  const lines = useMemo(() => diffLines(text, writeValues(text, fix.set)), [text, fix.set])
  const { tone, label } = verdicts[fix.verdict]
  const [isConfirmed, setConfirmed] = useState(false)
  const apply = (): void => {
    applyFix(fix)
    onApplied()
  }
  return (
    <article className="card fix-card" aria-label={fix.label}>
      <h4>{fix.label}</h4>
      <p data-tone={tone}>
        <b>
          <ToneShape tone={tone} /> {label}.
        </b>{' '}
        {describeGain(fix, report)}
      </p>
      <Costs fix={fix} />
      <details>
        <summary>YAML diff and trade-off</summary>
        <Diff lines={lines} label={fix.label} />
        <p className="note">{fix.reason}</p>
        <p className="note">
          <b>Trade-off:</b> {fix.tradeOffs.join(' ')}
        </p>
      </details>
      {fix.assumes && (
        <label className="fix-assumption">
          <input type="checkbox" checked={isConfirmed} onChange={({ target }) => setConfirmed(target.checked)} />
          <span>
            <b>This changes the application.</b> I confirm that {fix.assumes}.
          </span>
        </label>
      )}
      <div className="builder-tools">
        <button type="button" className="button" onClick={() => compareFix(fix, report)}>
          Compare
        </button>
        <button
          type="button"
          className={fix === report.fixes[0] ? 'button primary' : 'button'}
          disabled={fix.assumes !== undefined && !isConfirmed}
          onClick={apply}
        >
          Apply
        </button>
      </div>
    </article>
  )
}
