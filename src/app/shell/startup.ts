import { holdPlaybackWhile } from '../state/run/simulation-connection.ts'
import { useSession } from '../state/session/session.ts'
import { isPicturePending, releaseColumns, releaseDownloads } from '../ui/first-picture.ts'

const nextPaint = (): Promise<void> => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))

/** The change of font lays the page out again, so it waits until the figures have been measured and painted. */
async function releaseInOrder(): Promise<void> {
  await nextPaint()
  // The charts learn their size in one frame, and are drawn in the next.
  if (await releaseColumns()) await nextPaint().then(nextPaint)
  releaseDownloads()
}

/** Releases the other downloads once the run is drawn, or as soon as the user acts and may need them. */
export function watchFirstPicture(): void {
  for (const type of ['popstate', 'click', 'keydown']) addEventListener(type, releaseDownloads, { once: true })
  const check = (): void => {
    if (!isPicturePending()) return
    const isDrawn = useSession.getState().frame && !document.querySelector('.poster, .starting, .picture-wait')
    if (isDrawn) void releaseInOrder()
    else requestAnimationFrame(check)
  }
  check()
}

const isCovered = (): boolean => document.querySelector('.poster:not([hidden]), .loading-page') !== null

/**
 * Holds playback until the page has replaced its poster or its loading screen. The run can open before the code that
 * draws it has arrived, and steps that nobody sees would skip its beginning and delay its first picture.
 */
export function holdPlaybackWhileCovered(): void {
  if (!isCovered()) return
  const release = holdPlaybackWhile(isCovered)
  new MutationObserver((_, observer) => {
    if (isCovered()) return
    observer.disconnect()
    release()
  }).observe(document.body, { childList: true, subtree: true })
}
