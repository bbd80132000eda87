import { Play } from 'lucide-react'
import { useEffect, useState } from 'react'
import type { Story } from '../../../../worker/protocol.ts'
import { requestIncident } from '../../../state/run/walkthrough/incident.ts'
import { useSession } from '../../../state/session/session.ts'
import { ChapterList } from '../walkthrough/ChapterList.tsx'
import { preloadWalkthrough, showWalkthrough } from '../walkthrough/load.tsx'

/** Lists each action of the latest incident and what followed it, in the Why panel. Any line can be replayed. */
export function WhatHappened() {
  const why = useSession((state) => state.why)
  const hasIncident = useSession(({ frame }) => frame?.hasIncident === true)
  const [incident, setIncident] = useState<Story>()
  // Asking after each answer never delays one.
  useEffect(() => {
    if (why) void requestIncident({ isAbridged: true }).then((found) => found && setIncident(found))
  }, [why])
  if (!hasIncident && !incident?.chapters.length) return null
  return (
    <section className="panel-section" onPointerEnter={preloadWalkthrough}>
      <div className="what-happened-head">
        <h3>What happened</h3>
        <button
          type="button"
          className="button small primary walkthrough-button"
          aria-label="Replay what happened"
          onClick={() => void showWalkthrough()}
        >
          <Play size={13} strokeWidth={2} aria-hidden /> Replay
        </button>
      </div>
      {incident && <ChapterList incident={incident} onSelect={(beat) => void showWalkthrough({ beat })} />}
    </section>
  )
}
