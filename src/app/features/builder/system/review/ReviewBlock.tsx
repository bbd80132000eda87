import type { Block } from '../../../../../system/analysis/review/document.ts'
import { PreviewGraph } from '../graph/PreviewGraph.tsx'
import { type Answering, ReviewQuestions } from './ReviewQuestions.tsx'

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

/** Shows one part of a review. */
export function ReviewBlock({ block, ...answering }: Answering & { readonly block: Block }) {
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
      return <ReviewQuestions questions={block.questions} fields={block.fields} {...answering} />
    case 'graph':
      return (
        <div className="review-graph">
          <PreviewGraph text={answering.system} />
        </div>
      )
    case 'table':
      return <Figures {...block} />
  }
}
