import { Fragment, useId } from 'react'
import type { TaskAnswer } from '../../../../course/model/course-task.ts'
import { cellAt, formatAnswer, type InputCell, MAX_ENTRY_LENGTH } from '../../../../course/model/table-cells.ts'
import type { SolvedTable } from '../../../../course/model/table-task.ts'
import type { TaskVerdict } from '../../../../course/model/task-run.ts'
import { ToneShape } from '../../../../view/ToneShape.tsx'
import './answer-table.css'

interface AnswerTableProps {
  readonly table: SolvedTable
  readonly entries: TaskAnswer
  /** The verdict on these entries, if they have been checked. */
  readonly verdict?: TaskVerdict | undefined
  /** Shows the correct value below each entry. */
  readonly showsReference: boolean
  readonly onChange: (entries: TaskAnswer) => void
  /** Opens the run at the moment that shows a cell. */
  readonly onOpen: (cell: InputCell) => void
}

/** A table that the learner fills in. In a narrow container, each row becomes a list of labelled fields. */
export function AnswerTable({ table, entries, verdict, showsReference, onChange, onOpen }: AnswerTableProps) {
  const id = useId()
  const { caption, columns, facts, rowHeading, rows } = table
  const problemOf = ({ key }: InputCell) => verdict?.cells?.[key]
  const isJudged = verdict !== undefined && !verdict.isIncomplete
  return (
    <div className="task-table">
      <ul>
        {facts.map((fact) => (
          <li key={fact}>{fact}</li>
        ))}
      </ul>
      <table>
        <caption>{caption}</caption>
        <thead>
          <tr>
            <th scope="col">{rowHeading}</th>
            {columns.map(({ key, label }) => (
              <th key={key} scope="col">
                {label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => {
            const cells = columns.map((column) => ({ column, cell: cellAt(row, column) }))
            const wrong = cells.flatMap(({ cell }) =>
              isJudged && typeof cell !== 'string' && problemOf(cell) ? [cell] : [],
            )
            return (
              <Fragment key={row.key}>
                <tr>
                  <th scope="row">{row.label}</th>
                  {cells.map(({ column, cell }) => (
                    <td key={column.key} data-label={column.label}>
                      {typeof cell === 'string' ? (
                        cell
                      ) : (
                        <Entry
                          cell={cell}
                          text={String(entries[cell.key] ?? '')}
                          problem={problemOf(cell)}
                          problemId={`${id}${cell.key}`}
                          isJudged={isJudged}
                          showsReference={showsReference}
                          onChange={(text) => onChange({ ...entries, [cell.key]: text })}
                        />
                      )}
                    </td>
                  ))}
                </tr>
                {wrong.map((cell) => (
                  <tr key={cell.key} className="answer-explanation">
                    <td colSpan={columns.length + 1}>
                      <span id={`${id}${cell.key}`}>
                        <b>{cell.column.label}:</b> {problemOf(cell)}
                      </span>
                      <button type="button" className="button small" onClick={() => onOpen(cell)}>
                        Show in the run<span className="unseen">: {cell.name}</span>
                      </button>
                    </td>
                  </tr>
                ))}
              </Fragment>
            )
          })}
        </tbody>
      </table>
    </div>
  )
}

interface EntryProps {
  readonly cell: InputCell
  readonly text: string
  readonly problem: string | undefined
  /** The element that describes the problem: an error below the field, or an explanation below the row. */
  readonly problemId: string
  readonly isJudged: boolean
  readonly showsReference: boolean
  readonly onChange: (text: string) => void
}

function Entry({ cell, text, problem, problemId, isJudged, showsReference, onChange }: EntryProps) {
  const { column, name } = cell
  const field = {
    value: text,
    'aria-invalid': problem !== undefined,
    'aria-describedby': problem === undefined ? undefined : problemId,
    onChange: ({ target }: { readonly target: { readonly value: string } }) => onChange(target.value),
  }
  return (
    <div className="answer-entry">
      {column.kind === 'choice' ? (
        <select aria-label={name} {...field}>
          <option value="">Choose…</option>
          {column.options.map((option) => (
            <option key={option}>{option}</option>
          ))}
        </select>
      ) : (
        <>
          <input
            aria-label={`${name} (${column.unit})`}
            inputMode="decimal"
            autoComplete="off"
            maxLength={MAX_ENTRY_LENGTH}
            {...field}
          />
          {column.tolerance !== undefined && <span aria-hidden="true">{column.unit}</span>}
        </>
      )}
      {isJudged && (
        <span className="answer-mark">
          <ToneShape tone={problem ? 'failed' : 'fine'} />
          <span className="unseen">{problem ? 'Incorrect' : 'Correct'}</span>
        </span>
      )}
      {problem && !isJudged && (
        <p id={problemId} className="answer-error">
          {problem}
        </p>
      )}
      {showsReference && (
        <p>
          Reference: <b>{formatAnswer(cell)}</b>
        </p>
      )}
    </div>
  )
}
