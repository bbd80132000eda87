import './more-below.css'
import { useEffect } from 'react'

/** A page that has scrolled less than this, in pixels, is still at its top. */
const SLACK = 4
/** Less hidden content than this, in pixels, cannot hold a control. */
const CONTROL_HEIGHT = 44

/**
 * Marks playback with `data-more-below` while the page is at its top and continues behind it. A phone's first screen
 * ends with a whole row and has no scrollbar, so it would look like the whole page.
 */
export function useMoreBelow(isNeeded: boolean): void {
  useEffect(() => {
    const footer = document.querySelector('.workbench-footer')
    if (!isNeeded || !footer?.parentElement) return undefined
    const mark = (): void => {
      const hasMore = scrollY < SLACK && document.documentElement.scrollHeight - innerHeight > CONTROL_HEIGHT
      footer.toggleAttribute('data-more-below', hasMore)
    }
    // The note is a pseudo-element, so a tap on it has its owner as the target.
    const reveal = ({ target }: Event): void => {
      if ((target as Element).matches('[data-more-below] .playback-time')) scrollBy(0, 3 * CONTROL_HEIGHT)
    }
    const sizes = new ResizeObserver(mark)
    sizes.observe(footer.parentElement)
    addEventListener('scroll', mark, { passive: true })
    footer.addEventListener('click', reveal)
    return () => {
      footer.removeEventListener('click', reveal)
      sizes.disconnect()
      removeEventListener('scroll', mark)
      footer.removeAttribute('data-more-below')
    }
  }, [isNeeded])
}
