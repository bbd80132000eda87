import { type RefObject, useEffect } from 'react'

/** Less hidden content than this, in pixels, is only a margin. */
const SLACK = 4

/**
 * Marks an element that scrolls vertically with `data-scrolls`, and describes its scrollbar in `--thumb-size` and
 * `--thumb-position`. A phone hides its own scrollbars until the user scrolls.
 */
export function useScrollCue(element: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const { current } = element
    if (!current) return undefined
    const mark = (): void => {
      const { clientHeight, scrollHeight, scrollTop, style } = current
      const hidden = scrollHeight - clientHeight
      const scrolls = hidden > SLACK && getComputedStyle(current).overflowY === 'auto'
      if (!current.toggleAttribute('data-scrolls', scrolls)) return
      style.setProperty('--thumb-size', `${(100 * clientHeight) / scrollHeight}%`)
      style.setProperty('--thumb-position', `${(100 * scrollTop) / hidden}%`)
    }
    const sizes = new ResizeObserver(mark)
    const watch = (): void => {
      sizes.disconnect()
      for (const watched of [current, ...current.children]) sizes.observe(watched)
    }
    const children = new MutationObserver(watch)
    watch()
    children.observe(current, { childList: true })
    current.addEventListener('scroll', mark, { passive: true })
    return () => {
      sizes.disconnect()
      children.disconnect()
      current.removeEventListener('scroll', mark)
      current.removeAttribute('data-scrolls')
    }
  }, [element])
}
