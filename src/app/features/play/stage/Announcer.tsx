import { useEffect, useState } from 'react'
import { selectReceivedScenario } from '../../../state/page/received.ts'
import { usePage } from '../../../state/routing/navigation.ts'
import { isMovePending } from '../../../state/run/simulation-connection.ts'
import { type Session, useSession } from '../../../state/session/session.ts'
import { usePreferences } from '../../../state/storage/preferences.ts'
import { narratedNotes } from '../../../ui/narrated-notes.ts'
import { Narrator } from './narrator.ts'

/** How often the announcer reads the run's state, in milliseconds. */
const POLL_INTERVAL = 200

/** The narrator outlives the component, so that a change of layout repeats no announcement. */
const narrator = new Narrator()

/**
 * Milliseconds of playback after a fault in which only its captions are announced, before the Why panel is mentioned.
 */
const WHY_DELAY = 12_000

/**
 * Lists the notes for screen readers. After a fault, one of them says how to skip to the Why panel, whose button is
 * many Tab presses away.
 */
function listNotes({ frame, borrowing, lab, playing, speed }: Session): ReadonlyMap<string, string> {
  const sinceFault = (frame?.position.time ?? 0) - (frame?.scenario.acts[0]?.at ?? Infinity)
  const isDue =
    playing && !borrowing && sinceFault > WHY_DELAY * speed && lab?.play && document.querySelector('.why-button')
  const way = usePreferences.getState().singleKeys ? 'press 0' : 'go to the top of the page'
  const text = isDue ? `To hear what happened, ${way} and choose Skip to Why.` : ''
  return new Map([...narratedNotes, ['way to why', text]])
}

/** The run's one live region. It is silent behind a dialog. */
export default function Announcer() {
  const [message, setMessage] = useState({ at: 0, text: '' })
  useEffect(() => {
    const timer = setInterval(() => {
      if (document.querySelector('dialog[open]')) return
      const session = useSession.getState()
      const { frame, opened, playing } = session
      // The home page's run would talk over the rest of that page, so it waits until the user acts on it.
      const isUnasked = usePage.getState().page.kind === 'home' && frame?.scenario.acts.length === 0
      const isQuiet = isUnasked || usePreferences.getState().announcesCaptions === false
      const at = performance.now()
      const situation = { isMoving: isMovePending(), isQuiet, notes: listNotes(session), opened, playing }
      const text =
        frame && narrator.look({ ...situation, frame, message: selectReceivedScenario(session)?.message }, at)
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
