import {
  describeCheck,
  MISMATCH_ADVICE,
  summarizeChecks,
  type TraceCheck,
} from '../../../../../contract/system/spec-import.ts'
import { ToneShape } from '../../../../../view/ToneShape.tsx'

/** Says whether each entry operation behaves like its traces. Those that do not come first. */
export function TraceChecks({ checks }: { readonly checks: readonly TraceCheck[] | undefined }) {
  if (checks?.length === 0) return null
  const differs = checks?.some(({ matches }) => !matches)
  return (
    <details>
      <summary aria-live="polite">
        {checks && <ToneShape tone={differs ? 'caution' : 'fine'} />}{' '}
        {checks ? summarizeChecks(checks) : 'Comparing the model with its traces…'}
      </summary>
      <ul aria-label="Comparison with the traces">
        {checks
          ?.toSorted((a, b) => Number(a.matches) - Number(b.matches))
          .map((check) => (
            <li key={check.operation}>{describeCheck(check)}</li>
          ))}
      </ul>
      {differs && <p className="note">{MISMATCH_ADVICE}</p>}
    </details>
  )
}
