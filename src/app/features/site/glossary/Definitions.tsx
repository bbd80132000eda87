import './definitions.css'
import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { useSession } from '../../../state/session/session.ts'
import { updateTerms } from '../../../ui/terms/store.ts'
import { TermsOf } from '../../../ui/terms/TermsOf.tsx'
import { listenForQuestions, type Question } from './questions.ts'
import { createTermFinder } from './term-finder.ts'

/** A note's distance from its subject and from the window's edge, in pixels. */
const GAP = 6

/** Gives the page the open lab's glossary, and explains the term, symbol or setting that the user asks about. */
export default function Definitions() {
  const lab = useSession((state) => state.lab?.id ?? '')
  const [question, setQuestion] = useState<Question>()
  useEffect(() => {
    const finder = createTermFinder(lab)
    updateTerms({ choose: finder.choose })
    return listenForQuestions(lab, finder, (asked) => {
      setQuestion(asked)
      updateTerms({ reading: asked?.element })
    })
  }, [lab])
  // A focused term has its definition as its description, so the note would say it again.
  return <div aria-live={question?.by === 'focus' ? 'off' : 'polite'}>{question && <Note {...question} />}</div>
}

function Note({ action, actionLabel, box, by, control, element, term, text }: Question) {
  const root = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const note = root.current!
    note.togglePopover(true)
    // The rest of the sentence stays readable.
    const { top, bottom } = element.closest('.explained')?.getBoundingClientRect() ?? box
    const above = top - GAP - note.offsetHeight
    const within = (start: number, last: number): string => `${Math.max(GAP, Math.min(start, last - GAP))}px`
    note.style.left = within(box.left, document.documentElement.clientWidth - note.offsetWidth)
    note.style.top = within(above >= GAP ? above : bottom + GAP, innerHeight - note.offsetHeight)
  }, [box, element])
  return (
    <div ref={root} className="term-note" popover="manual" role="tooltip" data-by={by}>
      <strong>{term}</strong>
      <p>{text}</p>
      {control && <TermsOf name={term} help={text} />}
      {action && (
        <button
          type="button"
          className="button"
          onClick={() => action.dispatchEvent(new MouseEvent('click', { bubbles: true }))}
        >
          {actionLabel ?? action.ariaLabel}
        </button>
      )}
    </div>
  )
}
