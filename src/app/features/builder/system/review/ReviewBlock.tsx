import type { Block } from '../../../../../system/analysis/review/document.ts'
import { PreviewGraph } from '../graph/PreviewGraph.tsx'
import { ReviewQuestions } from './ReviewQuestions.tsx'

/** The dialog's own title is the second level. */
const headings = { 1: 'h3', 2: 'h4', 3: 'h5' } as const

function Figures({ columns, rows }: Extract<Block, { kind: 'table' }>) {
  return (
    <table className="rows">
      <thead>
        <tr>
          {columns.map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ cells, label, link }) => (
          <tr key={label}>
            <th scope="row">
              {label}{' '}
              {link && (
                <a href={link} target="_blank" rel="noreferrer">
                  Replay
                </a>
              )}
            </th>
            {cells.map((cell, index) => (
              <td key={columns[index + 1]}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

interface ReviewBlockProps {
  readonly block: Block
  /** The text of the system. */
  readonly system: string
  readonly onAnswer: () => void
}

/** Shows one part of a review. */
export function ReviewBlock({ block, onAnswer, system }: ReviewBlockProps) {
  switch (block.kind) {
    case 'heading': {
      const Heading = headings[block.level]
      return <Heading>{block.text}</Heading>
    }
    case 'paragraph':
      return (
        <>
          <p>
            {block.lead && <strong>{block.lead}</strong>} {block.text}
          </p>
          {block.code && <pre>{block.code.join('\n')}</pre>}
        </>
      )
    case 'list':
      return (
        <ul>
          {[...new Set(block.items)].map((item) => (
            <li key={item}>{item}</li>
          ))}
        </ul>
      )
    case 'questions':
      return <ReviewQuestions questions={block.questions} system={system} onAnswer={onAnswer} />
    case 'graph':
      return (
        <div className="review-graph">
          <PreviewGraph text={system} />
        </div>
      )
    case 'table':
      return <Figures {...block} />
  }
}
