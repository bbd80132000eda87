/** Returns the element id of a chapter, lab, task or answer on the course page. */
export const elementIdOf = (item: string): string => `course-${item}`

/** Returns the URL fragment that opens the course page at a chapter, lab, task or answer. */
export const courseLink = (item: string): string => `#/course?item=${item}`

/** Scrolls to an item, expands it and focuses it. Without a known item, scrolls to the top. */
export function revealCourseItem(item: string | null): void {
  const element = item === null ? null : document.getElementById(elementIdOf(item))
  if (!element) {
    scrollTo(0, 0)
    return
  }
  for (let fold = element.closest('details'); fold; fold = fold.parentElement?.closest('details') ?? null)
    fold.open = true
  element.scrollIntoView({ block: element.tagName === 'SECTION' ? 'start' : 'center' })
  element.querySelector<HTMLElement>('h2, a, summary')?.focus({ preventScroll: true })
}

/** Writes an item to the course page's URL before the user follows its link, so that Back returns to it. */
export const rememberCourseItem = (item: string): void => history.replaceState(history.state, '', courseLink(item))
