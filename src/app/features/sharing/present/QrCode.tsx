import { FileDown } from 'lucide-react'
import { QRCodeSVG } from 'qrcode.react'
import { memo, useState } from 'react'
import { withDisplayOptions } from '../../../../scenario/sharing/bookmark.ts'
import { createRunLink, downloadRun, getDisplayOptions, toAbsoluteUrl } from '../../../state/page/bookmark.ts'
import { type Session, useSession } from '../../../state/session/session.ts'
import { usePreferences } from '../../../state/storage/preferences.ts'
import { Dialog } from '../../../ui/Dialog.tsx'

/** A longer URL produces a QR code that is too dense to scan across a room. */
const MAX_SCANNED_LENGTH = 300
/** A longer URL is not displayed as text, because it is impractical to type. */
const MAX_TYPED_LENGTH = 64

/** Whether the run is playing or seeking. */
const isMoving = ({ playing, frame }: Session): boolean => playing || frame?.underway !== undefined

/** A key that changes only when the QR code must change. The code stays constant during playback. */
function qrCodeKey(session: Session): string {
  const { frame, speed, sentence } = session
  return JSON.stringify([frame?.scenario, isMoving(session) || [frame?.position, speed], sentence])
}

/**
 * Returns the URL of a paused run's position or a playing run's start. Display options are dropped if it is too long.
 */
function qrCodeUrl(session: Session): string | undefined {
  const link = createRunLink(session, isMoving(session) ? 'start' : 'position')
  const displayOptions = { ...getDisplayOptions(session), ...(isMoving(session) && { speed: undefined }) }
  const links = link === undefined ? [] : [withDisplayOptions(link, displayOptions), link]
  return links.map(toAbsoluteUrl).find(({ length }) => length <= MAX_SCANNED_LENGTH)
}

/** A QR code that lets the audience open the current run. Clicking enlarges it. */
export const RunQrCode = memo(function RunQrCode() {
  const [large, setLarge] = useState(false)
  useSession(qrCodeKey)
  usePreferences((state) => state.diagram)
  const session = useSession.getState()
  if (!session.frame) return null
  const address = qrCodeUrl(session)
  if (address === undefined) return <FileFallback />
  // Drop the model version from an unmodified preset's URL, so that the audience has less to type.
  const typed = toAbsoluteUrl(createRunLink(session, 'start') ?? '')
    .replace(/\?s=\d+&end$/, '')
    .replace(/^https?:\/\//, '')
  const code = <QRCodeSVG value={address} marginSize={4} role="img" aria-label="QR code of this run" />
  return (
    <div className="scan">
      <p>Try it yourself {typed.length <= MAX_TYPED_LENGTH && <strong>{typed}</strong>}</p>
      <button type="button" aria-label="Enlarge QR code" onClick={() => setLarge(true)}>
        {code}
      </button>
      {large && (
        <Dialog title="Scan to open this run" onClose={() => setLarge(false)}>
          {code}
        </Dialog>
      )}
    </div>
  )
})

function FileFallback() {
  return (
    <div className="scan">
      <p>This run is too long for a QR code.</p>
      <button type="button" className="button" onClick={downloadRun}>
        <FileDown size={16} strokeWidth={1.75} aria-hidden /> Save as file
      </button>
    </div>
  )
}
