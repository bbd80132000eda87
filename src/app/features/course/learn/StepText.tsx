import { Fragment, useEffect } from 'react'
import { TERM_MARK } from '../../../../course/model/step-text.ts'
import { useLesson } from '../../../state/session/lesson.ts'
import { emboldenUnits, Quantities } from '../../../ui/Emphasis.tsx'

const pointAt = (pointed: string | undefined): void => useLesson.setState({ pointed })

/** Renders lesson text with bold spans and marked terms, and keeps each number on one line with its unit. */
export function StepText({ text }: { readonly text: string }) {
  return emboldenUnits(text)
    .split('**')
    .map((piece, i) => {
      const Span = i % 2 === 1 ? 'strong' : Fragment
      // biome-ignore lint/suspicious/noArrayIndexKey: text fragments are identified only by position
      return <Span key={i}>{withTerms(piece)}</Span>
    })
}

/** A line may break after a button, so punctuation that follows a term is grouped with it. */
const PUNCTUATION = /^[.,:;?)]+/

/** Splitting on `TERM_MARK` gives plain text, a term's words and its target in turn. */
const withTerms = (text: string): React.ReactNode =>
  text.split(TERM_MARK).map((piece, i, pieces) => {
    // biome-ignore lint/suspicious/noArrayIndexKey: text fragments are identified only by position
    if (i % 3 === 0) return <Quantities key={i} text={i === 0 ? piece : piece.replace(PUNCTUATION, '')} />
    if (i % 3 === 2) return null
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: text fragments are identified only by position
      <span key={i} className="step-term-group">
        <Term words={piece} target={pieces[i + 1] ?? ''} />
        {pieces[i + 2]?.match(PUNCTUATION)}
      </span>
    )
  })

/** A term that outlines its object in the picture or diagram while it is pointed at, focused or tapped. */
function Term({ words, target }: { readonly words: string; readonly target: string }) {
  const show = (): void => pointAt(target)
  const hide = (): void => pointAt(undefined)
  // A term that disappears with its verdict gets no blur or leave event.
  useEffect(() => () => void (useLesson.getState().pointed === target && pointAt(undefined)), [target])
  return (
    <button
      type="button"
      className="step-term"
      data-target={target}
      onPointerEnter={show}
      onPointerLeave={({ pointerType }) => pointerType === 'mouse' && hide()}
      onFocus={show}
      onClick={show}
      onBlur={hide}
    >
      {words}
    </button>
  )
}
