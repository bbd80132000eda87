import type { Page } from '@playwright/test'

/** A lab's picture, a drawn diagram or a node of the builder's graph. */
const PICTURE =
  '.view-pane :is(svg, canvas, [data-object], .view-frame):not(.diagram *), .diagram .d-drawing, .graph-node'
const MESSAGE = 'first picture at '

interface FirstPicture {
  /** Milliseconds from the start of navigation. */
  readonly time: number
  /** What the page and its workers requested until then, as paths within the site. */
  readonly files: readonly string[]
}

/** Opens an address in a new page, and waits for its first picture. */
export async function openFirstPicture(page: Page, address: string): Promise<FirstPicture> {
  const requested = new Set<string>()
  page.on('request', (request) => requested.add(new URL(request.url()).pathname.slice(1) || 'index.html'))
  await page.addInitScript(
    ([picture, message]) => {
      new MutationObserver((_, observer) => {
        if (!document.querySelector(picture)) return
        observer.disconnect()
        console.debug(`${message}${performance.now()}`)
      }).observe(document, { subtree: true, childList: true })
    },
    [PICTURE, MESSAGE] as const,
  )
  let files: readonly string[] = []
  // Console messages arrive in order with the page's requests, which polling would not.
  const shown = page.waitForEvent('console', (message) => {
    const isShown = message.text().startsWith(MESSAGE)
    if (isShown) files = [...requested]
    return isShown
  })
  await page.goto(address, { waitUntil: 'commit' })
  const time = Number((await shown).text().slice(MESSAGE.length))
  return { time, files }
}
