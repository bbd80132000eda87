import { useEffect } from 'react'

/** A page that has just loaded starts at its top, as any other does, so only a focus that existed can be lost. */
let hasHadFocus = false

function rememberFocus(): void {
  hasHadFocus = true
}

/** Focuses the page's heading if nothing else has the focus. Returns false while the page is still loading. */
function recoverFocus(): boolean {
  if (document.activeElement !== document.body) return true
  const heading = document.querySelector('h1')
  if (!heading) return false
  heading.tabIndex = -1
  heading.focus({ preventScroll: true })
  return true
}

/** A new page or lab removes the link that opened it, so its heading takes the focus. */
export function usePageFocus(page: object, lab: string | undefined): void {
  useEffect(() => addEventListener('focusin', rememberFocus, { once: true }), [])
  // biome-ignore lint/correctness/useExhaustiveDependencies: each of them replaces the page's elements
  useEffect(() => {
    if (!hasHadFocus || recoverFocus()) return undefined
    const observer = new MutationObserver(() => recoverFocus() && observer.disconnect())
    observer.observe(document.body, { childList: true, subtree: true })
    return () => observer.disconnect()
  }, [page, lab])
}
