/** The home page, scrolled to its list of labs. */
export const LABS_LINK = '#/?labs'

/** Scrolls to the list of labs and focuses its heading. Returns false on any page but the home page. */
export function showLabs(): boolean {
  const heading = document.getElementById('labs')
  heading?.scrollIntoView()
  heading?.focus()
  return heading !== null
}
