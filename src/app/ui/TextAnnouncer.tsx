import { useEffect, useState } from 'react'

/** Milliseconds that a screen reader needs to notice a new live region. */
const ANNOUNCE_DELAY = 200

/** Announces a sentence as plain text. From the visible sentence, Orca would read each marked term a second time. */
export function TextAnnouncer({ text = '' }: { readonly text: string | undefined }) {
  const [announced, setAnnounced] = useState('')
  useEffect(() => {
    const timer = setTimeout(() => setAnnounced(text.replaceAll('**', '')), ANNOUNCE_DELAY)
    return () => clearTimeout(timer)
  }, [text])
  return (
    <p className="unseen" aria-live="polite" aria-atomic>
      <span key={announced}>{announced}</span>
    </p>
  )
}
