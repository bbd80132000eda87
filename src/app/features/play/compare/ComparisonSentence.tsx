import '../../../state/run/comparison-run.ts'
import { useState } from 'react'
import { useComparison, useOtherRun } from '../../../state/session/other-run.ts'
import { useSession } from '../../../state/session/session.ts'
import { Quantities } from '../../../ui/Emphasis.tsx'
import { useNarratedNote } from '../../../ui/narrated-notes.ts'

const WAITING = 'Comparing the two runs'

/** Screen readers hear the sentence at a pause. Its figures change during playback, so then they hear each new verdict. */
export function ComparisonSentence() {
  const kind = useComparison(({ result }) => result?.account.kind)
  const text = useComparison(({ result }) => result?.account.text)
  const share = useOtherRun(({ frame }) => frame?.underway?.share)
  const playing = useSession((state) => state.playing)
  const [verdict, setVerdict] = useState({ kind, text })
  if (kind !== verdict.kind) setVerdict({ kind, text })
  useNarratedNote('comparison', playing ? verdict.text : text)
  return (
    <p className="without-account" data-kind={kind}>
      <span>
        <Quantities text={text ?? `${WAITING}…`} />
      </span>
      {!text && share !== undefined && <progress aria-label={WAITING} value={share} />}
    </p>
  )
}
