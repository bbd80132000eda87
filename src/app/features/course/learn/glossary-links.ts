import { createTermFinder, type TermFinder } from '../../site/glossary/term-finder.ts'

/** Marks the first use of each glossary term, except in headings, links and code. Also demotes headings. */
export function linkGlossaryTerms(html: string, lab: string): string {
  const finder = createTermFinder(lab)
  const parsed = new DOMParser().parseFromString(html, 'text/html')
  for (const heading of parsed.querySelectorAll('h1, h2, h3')) demote(heading)
  const used = new Set<string>()
  const walker = parsed.createTreeWalker(parsed.body, NodeFilter.SHOW_TEXT)
  const texts: Text[] = []
  while (walker.nextNode()) texts.push(walker.currentNode as Text)
  for (const text of texts) {
    if (!text.parentElement?.closest('h1, h2, h3, h4, a, code, pre, button')) markText(text, used, finder)
  }
  return parsed.body.innerHTML
}

/** Lowers a heading's level so that it nests under the page's headings. */
function demote(heading: Element): void {
  const level = heading.tagName === 'H3' ? 'h4' : 'h3'
  const lower = heading.ownerDocument.createElement(level)
  if (heading.tagName === 'H1') lower.className = 'lesson-title'
  lower.append(...heading.childNodes)
  heading.replaceWith(lower)
}

function markText(text: Text, used: Set<string>, finder: TermFinder): void {
  const pieces: (string | Node)[] = []
  let from = 0
  for (const { term, text: definition, start, end } of finder.choose(text.data)) {
    if (used.has(term)) continue
    used.add(term)
    const mark = text.ownerDocument.createElement('dfn')
    mark.className = 'term'
    mark.tabIndex = 0
    mark.dataset['term'] = term
    mark.setAttribute('aria-description', definition)
    mark.textContent = text.data.slice(start, end)
    pieces.push(text.data.slice(from, start), mark)
    from = end
  }
  if (pieces.length > 0) text.replaceWith(...pieces, text.data.slice(from))
}
