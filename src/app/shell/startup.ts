import { useSession } from '../state/session/session.ts'
import { isPicturePending, releaseDownloads } from '../ui/first-picture.ts'

/** Releases the other downloads once the run is drawn, or as soon as the user acts and may need them. */
export function watchFirstPicture(): void {
  for (const type of ['popstate', 'click', 'keydown']) addEventListener(type, releaseDownloads, { once: true })
  const check = (): void => {
    if (!isPicturePending()) return
    const isDrawn = useSession.getState().frame && !document.querySelector('.poster, .starting, .picture-wait')
    // The change of font lays the page out again, so it waits until the figures have been measured and painted.
    requestAnimationFrame(isDrawn ? () => setTimeout(releaseDownloads) : check)
  }
  check()
}
