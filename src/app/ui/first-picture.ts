/** The downloads that wait for the first picture. */
const waiting: (() => void)[] = []

/** Whether the page holds back what its first picture does not need. `public/early.js` decides this from the address. */
export const isPicturePending = (): boolean =>
  globalThis.document?.documentElement.hasAttribute('data-picture-first') ?? false

/** Starts a download once the first picture is on screen, so that the two do not share a slow connection. */
export function afterFirstPicture<Result>(load: () => Promise<Result>): Promise<Result> {
  return isPicturePending() ? new Promise<void>((resolve) => waiting.push(resolve)).then(load) : load()
}

/** Starts the downloads that have waited, including the fonts. */
export function releaseDownloads(): void {
  document.documentElement.removeAttribute('data-picture-first')
  for (const start of waiting.splice(0)) start()
}

/** The URL of the drawing that `public/early.js` has requested with Play's first picture, while that is pending. */
export const getFirstDrawingUrl = (): string | undefined =>
  globalThis.document?.documentElement.dataset['pictureFirst'] || undefined
