import { useEffect, useState } from 'react'
import { usePage } from '../../../state/routing/navigation.ts'
import { isMovePending } from '../../../state/run/simulation-connection.ts'
import { useSession } from '../../../state/session/session.ts'
import { usePreferences } from '../../../state/storage/preferences.ts'
import { narratedNotes } from '../../../ui/narrated-notes.ts'
import { Narrator } from './narrator.ts'

/** How often the announcer reads the run's state, in milliseconds. */
const POLL_INTERVAL = 200

/** The narrator outlives the component, so that a change of layout repeats no announcement. */
const narrator = new Narrator()

/** The run's one live region. */
export default function Announcer() {
  const [message, setMessage] = useState({ at: 0, text: '' })
  useEffect(() => {
    const timer = setInterval(() => {
      const { frame, opened, playing } = useSession.getState()
      // The home page's run would talk over the rest of that page, so it waits until the user acts on it.
      const isUnasked = usePage.getState().page.kind === 'home' && frame?.scenario.acts.length === 0
      const isQuiet = isUnasked || usePreferences.getState().announcesCaptions === false
      const at = performance.now()
      const situation = { isMoving: isMovePending(), isQuiet, notes: narratedNotes, opened, playing }
      const text = frame && narrator.look({ ...situation, frame }, at)
      if (text) setMessage({ at, text })
    }, POLL_INTERVAL)
    return () => clearInterval(timer)
  }, [])
  return (
    <p className="unseen announcer" role="status" aria-live="polite">
      {/* A new element is announced even if its text is that of the previous one. */}
      <span key={message.at}>{message.text}</span>
    </p>
  )
}
