import { create } from 'zustand'

/** How much of this build the service worker has stored. */
export interface OfflineProgress {
  readonly stored: number
  readonly total: number
}

/** Undefined until the service worker has responded, and `unavailable` if there can be none. */
export const useOffline = create<{ readonly progress?: OfflineProgress | 'unavailable' }>()(() => ({}))

/** The wait in milliseconds before a download that has stalled is continued. */
const RETRY_DELAY = 20_000

/**
 * Registers the service worker, and asks it to store files until it has them all. It works for a few seconds per request,
 * because Firefox ends a longer event.
 */
export async function downloadForOfflineUse(): Promise<void> {
  const { serviceWorker } = navigator
  try {
    await serviceWorker.register('./service-worker.js')
  } catch {
    // Registration fails without HTTPS or browser storage. Offline it fails too, and the registered worker stays.
    if (!serviceWorker?.controller) return useOffline.setState({ progress: 'unavailable' })
  }
  let retry: ReturnType<typeof setTimeout> | undefined
  const ask = (): void => {
    clearTimeout(retry)
    retry = setTimeout(ask, RETRY_DELAY)
    // The script's address tells the worker whether this page belongs to its build.
    void serviceWorker.ready.then(({ active }) => active?.postMessage(import.meta.url))
  }
  serviceWorker.onmessage = ({ data }: MessageEvent<OfflineProgress>) => {
    const { progress: before } = useOffline.getState()
    useOffline.setState({ progress: data })
    if (data.stored === data.total) clearTimeout(retry)
    else if (typeof before !== 'object' || data.stored !== before.stored) ask()
  }
  serviceWorker.addEventListener('controllerchange', ask)
  addEventListener('online', ask)
  ask()
}
