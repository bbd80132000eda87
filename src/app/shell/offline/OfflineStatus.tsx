import { useRef } from 'react'
import { formatNumber } from '../../../base/units.ts'
import { type OfflineProgress, useOffline } from '../../state/storage/offline.ts'

function formatStatus(progress: OfflineProgress | 'unavailable' | undefined, isLimited: boolean): string {
  if (progress === 'unavailable') return 'Offline use is not available, because it needs HTTPS and browser storage.'
  if (progress && progress.stored === progress.total) return 'Ready for offline use.'
  if (isLimited)
    return 'Your connection is slow or saves data, so only the parts that you open are stored for offline use.'
  if (!progress) return 'Checking whether the site is stored for offline use…'
  return `Storing the site for offline use: ${formatNumber(progress.stored)} of ${formatNumber(progress.total)} files.`
}

/** Says whether the site works without a connection yet, and offers the download if it does not start by itself. */
export function OfflineStatus() {
  const { progress, downloadRest } = useOffline()
  const status = useRef<HTMLSpanElement>(null)
  const isComplete = typeof progress === 'object' && progress.stored === progress.total
  const download = (): void => {
    status.current?.focus()
    downloadRest?.()
  }
  return (
    <>
      <span ref={status} data-testid="offline" tabIndex={-1}>
        {formatStatus(progress, downloadRest !== undefined)}
      </span>{' '}
      {downloadRest && !isComplete && (
        <button type="button" className="button" onClick={download}>
          Download the whole site
        </button>
      )}
    </>
  )
}
