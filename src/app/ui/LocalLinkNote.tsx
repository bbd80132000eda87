/** Matches the host names that every computer resolves to itself, as `URL` normalises them. */
const LOOPBACK = /^((.+\.)?localhost\.?|127(\.\d+){3}|0\.0\.0\.0|\[::1?\]|\[::ffff:7f[\da-f]{2}:[\da-f]+\])$/

/** Names what an address points to, if no other computer can open it. */
function findLocalTarget(url: string): string | undefined {
  if (url === '') return undefined
  const { hostname, protocol } = new URL(url)
  if (protocol === 'file:') return 'a local file'
  return LOOPBACK.test(hostname) ? hostname : undefined
}

interface LocalLinkNoteProps {
  readonly url: string
  /** A sentence that says what to send instead. */
  readonly alternative?: string
}

/** Warns that a link opens only on this computer. Empty for any other link. */
export function LocalLinkNote({ url, alternative = '' }: LocalLinkNoteProps) {
  const target = findLocalTarget(url)
  if (target === undefined) return null
  return (
    <p className="local-link-note">{`This link points to ${target}, so it opens only on this computer. ${alternative}`}</p>
  )
}
