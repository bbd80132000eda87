import { type GlossaryTerm, glossaryTerms } from '../../site/glossary/glossary-terms.ts'

/** Lesson HTML with glossary buttons, and the terms that it uses. */
export interface LinkedLesson {
  readonly html: string
  readonly used: readonly GlossaryTerm[]
}

const escaped = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')

const spellings = glossaryTerms.flatMap((term) => [term.term, ...(term.also ?? [])].map((word) => ({ word, term })))
const byWord = new Map(spellings.map(({ word, term }) => [word.toLowerCase(), term]))
const pattern = new RegExp(
  `(?<![\\w-])(${spellings
    .map(({ word }) => escaped(word))
    .sort((a, b) => b.length - a.length)
    .join('|')})(?![\\w-])`,
  'gi',
)

/**
 * Turns the first use of each glossary term into a button, except in headings, links and code. Also demotes headings.
 */
export function linkGlossaryTerms(html: string): LinkedLesson {
  const parsed = new DOMParser().parseFromString(html, 'text/html')
  for (const heading of parsed.querySelectorAll('h1, h2, h3')) demote(heading)
  const used = new Set<GlossaryTerm>()
  const walker = parsed.createTreeWalker(parsed.body, NodeFilter.SHOW_TEXT)
  const texts: Text[] = []
  while (walker.nextNode()) texts.push(walker.currentNode as Text)
  for (const text of texts) {
    if (!text.parentElement?.closest('h1, h2, h3, h4, a, code, pre, button')) markText(text, used)
  }
  return { html: parsed.body.innerHTML, used: [...used] }
}

/** Lowers a heading's level so that it nests under the page's headings. */
function demote(heading: Element): void {
  const level = heading.tagName === 'H3' ? 'h4' : 'h3'
  const lower = heading.ownerDocument.createElement(level)
  if (heading.tagName === 'H1') lower.className = 'lesson-title'
  lower.append(...heading.childNodes)
  heading.replaceWith(lower)
}

function markText(text: Text, used: Set<GlossaryTerm>): void {
  const pieces: (string | Node)[] = []
  let from = 0
  for (const match of text.data.matchAll(pattern)) {
    const term = byWord.get(match[0].toLowerCase())
    if (!term || used.has(term)) continue
    used.add(term)
    const button = text.ownerDocument.createElement('button')
    button.type = 'button'
    button.className = 'term'
    button.dataset['term'] = term.term
    button.setAttribute('aria-haspopup', 'dialog')
    button.textContent = match[0]
    pieces.push(text.data.slice(from, match.index), button)
    from = match.index + match[0].length
  }
  if (pieces.length > 0) text.replaceWith(...pieces, text.data.slice(from))
}
