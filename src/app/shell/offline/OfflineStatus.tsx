import { formatNumber } from '../../../base/units.ts'
import { useOffline } from '../../state/storage/offline.ts'

/** Says whether the site works without a connection yet. */
export function OfflineStatus() {
  const progress = useOffline((state) => state.progress)
  const text =
    progress === undefined
      ? 'Checking whether the site is stored for offline use…'
      : progress === 'unavailable'
        ? 'Offline use is not available, because it needs HTTPS and browser storage.'
        : progress.stored < progress.total
          ? `Storing the site for offline use: ${formatNumber(progress.stored)} of ${formatNumber(progress.total)} files.`
          : 'Ready for offline use.'
  return <span data-testid="offline">{text}</span>
}
