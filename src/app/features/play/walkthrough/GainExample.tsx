import { useState } from 'react'
import { PLAY } from '../../../../contract/play.ts'
import { findGainExample } from '../../../../scenario/tune/gain-example.ts'
import { LAST_EVENT } from '../../../../scenario/valid-values.ts'
import { selectEnding } from '../../../state/run/compare.ts'
import { measureFigures } from '../../../state/run/figures.ts'
import { openScenario } from '../../../state/run/run.ts'
import { isEmbedded } from '../../../state/session/embedded.ts'
import { showTextNotice, useSession } from '../../../state/session/session.ts'

async function openExample(): Promise<void> {
  const { frame, lab, loan } = useSession.getState()
  if (!lab || !frame || !loan) return
  try {
    const found = await findGainExample(lab, frame.scenario, (runs, until) => measureFigures(runs, until, loan.signal))
    if (!found) throw new Error('None of this lab’s faults showed a gain.')
    const position = { time: found.until, event: LAST_EVENT }
    openScenario(found.scenario, false, { position, preset: PLAY, comparison: { kind: 'without' } })
    showTextNotice('This run has the lab’s first settings and one of its faults. Undo returns to yours.')
  } catch (failure) {
    if (!loan.signal.aborted) showTextNotice(`No run was opened. ${(failure as Error).message}`)
  }
}

/** After a last beat without a gain, opens a run in which the mechanism has been tested to help. */
export function GainExample() {
  const hasMissed = useSession((session) => (selectEnding(session)?.kind ?? 'gain') !== 'gain')
  const [isSearching, setSearching] = useState(false)
  if (!hasMissed || isEmbedded) return null
  const open = (): void => {
    if (isSearching) return
    setSearching(true)
    void openExample().finally(() => setSearching(false))
  }
  return (
    <button type="button" className="button small" aria-busy={isSearching} onClick={open}>
      {isSearching ? 'Finding a run…' : 'Show a run where it helps'}
    </button>
  )
}
