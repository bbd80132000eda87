import type { AnyLab } from '../../../../contract/lab.ts'
import { useSession } from '../../../state/session/session.ts'
import { sendOne } from './send.ts'

/** Renders nothing in a lab without requests or messages. */
export function SendOne({ lab }: { readonly lab: AnyLab }) {
  const { act, noun, shownWhen } = lab.play?.sendOne ?? {}
  const isHidden = useSession(({ frame }) => frame && shownWhen?.(frame.params) === false)
  if (act === undefined || isHidden) return null
  return (
    <button type="button" className="button send-one" onClick={() => void sendOne(act)}>
      <i className="tracked-dot" />
      <span>Send one {noun}</span>
    </button>
  )
}
