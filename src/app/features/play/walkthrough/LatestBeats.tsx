import { useEffect, useState } from 'react'
import { requestIncident } from '../../../state/run/walkthrough/incident.ts'
import { useSession } from '../../../state/session/session.ts'
import { BeatList } from './BeatList.tsx'
import { showWalkthrough } from './WalkthroughButton.tsx'

/** The beats of the latest incident, below Why's answer. Pressing one opens the walkthrough there. */
export function LatestBeats() {
  const why = useSession((state) => state.why)
  const [titles, setTitles] = useState<readonly string[]>([])
  // Asking after each answer never delays one.
  useEffect(() => {
    if (!why) return
    void requestIncident().then((incident) => incident && setTitles(incident.beats.map(({ title }) => title)))
  }, [why])
  if (titles.length === 0) return null
  return (
    <section className="panel-section">
      <h4>What happened</h4>
      <BeatList titles={titles} onSelect={(beat) => void showWalkthrough({ beat })} />
    </section>
  )
}
