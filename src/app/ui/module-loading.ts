/** Vite's error for a stylesheet that failed to load. It can be retried. */
const STYLE_ERROR = /^Unable to preload CSS/
/** Script load errors of Chromium, Firefox and Safari. Browsers cache these failures until the page reloads. */
const SCRIPT_ERROR =
  /^(Failed to fetch|error loading) dynamically imported module|^Importing a module script failed|a valid JavaScript MIME type/

const matchesError = (failure: unknown, words: RegExp): boolean =>
  failure instanceof Error && words.test(failure.message)

/** Whether only a page reload can recover from this error. */
export const needsReload = (failure: unknown): boolean => matchesError(failure, SCRIPT_ERROR)

/** Whether an asset failed to load, because the network is down or a new release replaced it. */
export const isAssetLoadError = (failure: unknown): boolean =>
  matchesError(failure, STYLE_ERROR) || needsReload(failure)

/** Stylesheets that failed to load. Vite requests each only once, so they are retried here. */
const failedStyles = new Set<HTMLLinkElement>()
/** Retries in progress. Every load waits for them, because any module may need the stylesheet. */
const retries = new Set<Promise<unknown>>()

function recordFailedStyle({ target }: Event): void {
  if (target instanceof HTMLLinkElement && target.rel === 'stylesheet') failedStyles.add(target)
}

/** Runs a dynamic import after retrying failed stylesheets. It can be called again after a failure. */
export async function loadModule<Module>(load: () => Promise<Module>): Promise<Module> {
  document.addEventListener('error', recordFailedStyle, true)
  failedStyles.forEach(retryStyle)
  await Promise.all(retries)
  return load()
}

function retryStyle(link: HTMLLinkElement): void {
  const next = link.cloneNode() as HTMLLinkElement
  const retry: Promise<unknown> = new Promise((done, failed) => {
    next.onload = done
    next.onerror = () => failed(new Error(`Unable to preload CSS for ${link.href}`))
  }).finally(() => retries.delete(retry))
  retries.add(retry)
  failedStyles.delete(link)
  link.replaceWith(next)
}
