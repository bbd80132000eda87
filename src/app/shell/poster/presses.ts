const nameOf = (control: Element): string => (control.getAttribute('aria-label') ?? control.textContent).trim()

/** What the user has done on a poster, to be repeated on the page that replaces it. */
export interface Presses {
  /** Whether a pointer is down. Replacing the pre-rendered page with the live one now would lose the click. */
  isHeld(): boolean
  /** Removes the poster, and passes its focus, the last pressed button and the last shortcut to the page in `root`. */
  handOver(root: Element): void
}

/** A tap's click follows its release within this many milliseconds. */
const CLICK_DELAY = 50

/** Records presses on a poster's buttons, and shortcuts if `takesKeys` is set. Its links work by themselves. */
export function recordPresses(poster: HTMLElement, takesKeys: boolean, onRelease: () => void): Presses {
  const control = new AbortController()
  const options = { capture: true, signal: control.signal }
  let isHeld = false
  let pressed: Element | undefined
  let key: KeyboardEvent | undefined
  const release = (): void => {
    isHeld = false
    onRelease()
  }
  poster.addEventListener('pointerdown', ({ button }) => {
    isHeld = button === 0
  })
  for (const type of ['pointerup', 'pointercancel', 'blur'])
    addEventListener(type, () => setTimeout(release, CLICK_DELAY), { signal: control.signal })
  poster.addEventListener('click', ({ target }) => {
    pressed?.removeAttribute('aria-busy')
    pressed = (target as Element).closest('button') ?? undefined
    pressed?.setAttribute('aria-busy', 'true')
  })
  const keepKey = (event: KeyboardEvent): void => {
    const isShortcut = event.key.length === 1 && !event.ctrlKey && !event.metaKey && !event.altKey
    if (!isShortcut || event.target !== document.body) return
    key = event
    event.preventDefault()
    event.stopImmediatePropagation()
  }
  if (takesKeys) addEventListener('keydown', keepKey, options)
  return {
    isHeld: () => isHeld,
    handOver(root) {
      const focused = poster.querySelector(':focus')
      const findTwin = (own: Element | null | undefined) =>
        own && [...root.querySelectorAll<HTMLElement>(own.localName)].find((live) => nameOf(live) === nameOf(own))
      control.abort()
      poster.remove()
      findTwin(focused)?.focus({ preventScroll: true })
      findTwin(pressed)?.click()
      if (key) document.body.dispatchEvent(new KeyboardEvent('keydown', key))
    },
  }
}
