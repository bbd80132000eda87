import './answer-facts.css'
import { ToneShape } from '../../../../view/ToneShape.tsx'
import type { ReviewedAnswer } from '../../../../worker/protocol.ts'

const verdicts = {
  solved: { label: 'Solved', tone: 'fine' },
  failed: { label: 'Failed', tone: 'failed' },
  unanswered: { label: 'Unanswered', tone: 'idle' },
  unreadable: { label: 'Unreadable', tone: 'caution' },
  error: { label: 'Error in Setpoint', tone: 'caution' },
} as const

export function VerdictMark({ verdict }: Pick<ReviewedAnswer, 'verdict'>) {
  const { label, tone } = verdicts[verdict]
  return (
    <span className="verdict-mark" data-tone={tone}>
      <ToneShape tone={tone} /> {label}
    </span>
  )
}

function describeReference({ referenceShownFirst: isShown, answer }: ReviewedAnswer): string {
  if (isShown === null) return 'It was not recorded whether the reference was shown.'
  // A drill has no `answer`.
  if (!answer) return isShown ? 'The learner opened the debrief before solving the drill.' : ''
  return `The reference was ${isShown ? '' : 'not '}shown before this answer was written.`
}

/** What the CLI reports about an answer, besides its verdict. */
export function AnswerFacts({ answer }: { readonly answer: ReviewedAnswer }) {
  const { reason, sameAs } = answer
  const copy = sameAs && `Its text is the same as ${sameAs === 'reference' ? 'the reference' : `in ${sameAs}`}.`
  return (
    <>
      <p>{reason}</p>
      {answer.link && (
        <p className="answer-origin" data-flagged={answer.referenceShownFirst === true}>
          {describeReference(answer)} {copy}
        </p>
      )}
    </>
  )
}
