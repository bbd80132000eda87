import './answer.css'
import { Emphasis } from '../../../ui/Emphasis.tsx'
import type { Answer, RecordedResult } from './answers/answer.ts'
import recorded from './answers/results.json' with { type: 'json' }

const results: Readonly<Record<string, RecordedResult>> = recorded

interface AnswerBodyProps {
  readonly answer: Answer
  /** Whether a link leads to the run that is already open. */
  readonly isCurrent?: (link: string) => boolean
  readonly onOpen?: () => void
}

/** An answer's explanation, its measured result and links to its runs. */
export function AnswerBody({ answer, isCurrent, onOpen }: AnswerBodyProps) {
  const { text = '', links = {} } = results[answer.key] ?? {}
  return (
    <>
      <p>
        <Emphasis text={answer.explanation} />
      </p>
      <p className="course-result">
        <Emphasis text={text} />
      </p>
      <div className="card-buttons">
        {Object.entries(links).map(([label, link]) => (
          <a key={label} className="button" href={link} aria-current={isCurrent?.(link)} onClick={onOpen}>
            {label}
          </a>
        ))}
      </div>
    </>
  )
}
