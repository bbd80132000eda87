import './learn.css'
import { useMemo } from 'react'
import { linkGlossaryTerms } from './glossary-links.ts'

/** Renders a lab's lesson HTML, in which the first use of each glossary term explains itself. */
export function LessonText({ html, lab }: { readonly html: string; readonly lab: string }) {
  const marked = useMemo(() => ({ __html: linkGlossaryTerms(html, lab) }), [html, lab])
  // biome-ignore lint/security/noDangerouslySetInnerHtml: made at build time from the lab's own about.md
  return <div className="lesson" dangerouslySetInnerHTML={marked} />
}
