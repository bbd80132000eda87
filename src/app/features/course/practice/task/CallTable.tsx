import { formatTimestamp } from '../../../../../base/units.ts'
import type { ShownCall } from '../../../../../course/model/course-task.ts'
import { ToneShape } from '../../../../../view/ToneShape.tsx'

const reveal = (row: HTMLElement | null): void => {
  const list = row?.closest('.task-calls')
  list?.scrollTo({ top: list.scrollHeight })
}

interface CallTableProps {
  readonly calls: readonly ShownCall[]
  readonly onOpen: (position: ShownCall['position']) => void
}

/** The calls into the learner's class that led to a broken rule. Each time opens its moment in the run. */
export function CallTable({ calls, onOpen }: CallTableProps) {
  return (
    <div className="task-calls">
      <table className="rows" aria-label="Calls that led to the failure">
        <thead>
          <tr>
            <th scope="col">Time</th>
            <th scope="col">Call</th>
            <th scope="col">Result</th>
          </tr>
        </thead>
        <tbody>
          {calls.map(({ number, position, call, result, expected }) => (
            <tr key={number} {...(expected !== undefined && { ref: reveal, 'data-verdict': 'fails' })}>
              <th scope="row">
                <button type="button" className="task-moment" onClick={() => onOpen(position)}>
                  {formatTimestamp(position.time)}
                </button>
              </th>
              <td>
                <code>{call}</code>
              </td>
              <td>
                <code>{result}</code>
                {expected !== undefined && (
                  <p>
                    <ToneShape tone="failed" /> Expected {expected}
                  </p>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
