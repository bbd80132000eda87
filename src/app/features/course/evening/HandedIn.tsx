import { useEffect, useState } from 'react'
import type { ClassReport, ReviewedAnswer } from '../../../../worker/protocol.ts'
import { useBackgroundJob } from '../../../state/jobs/use-job.ts'
import { LoadError } from '../../../ui/LoadError.tsx'
import { AnswerFacts, VerdictMark } from '../teachers/AnswerFacts.tsx'
import { type Assignable, eveningTasks, toAssignment } from '../teachers/assignable.ts'
import { BuiltDiagram } from './LazyDiagram.tsx'

/** Checks the link that was handed in, and shows what `setpoint-sim --check` reports for it. */
export function HandedIn({ link }: { readonly link: string }) {
  const job = useBackgroundJob()
  const [report, setReport] = useState<ClassReport>()
  // biome-ignore lint/correctness/useExhaustiveDependencies: a link is checked once
  useEffect(() => {
    job.start({ kind: 'class', inputs: [link], ...toAssignment(eveningTasks) }, (result) => {
      if (result.kind === 'class') setReport(result.report)
    })
  }, [link])
  const { answers = [], learners: [learner] = [] } = report ?? {}
  const isUnreadable = report !== undefined && answers.every(({ task }) => task === '')
  const title = learner?.name ? `The evening’s answers of ${learner.name}` : 'The evening’s answers'
  const problems = answers.filter(({ task }) => task === '').map(({ reason }) => reason)
  const result = isUnreadable
    ? 'Ask for the link again.'
    : `${learner?.total} of ${eveningTasks.length} tasks are solved.`
  return (
    <>
      <h1 tabIndex={-1}>{isUnreadable ? 'This link cannot be checked' : title}</h1>
      <p role="status">{report ? [...problems, result].join(' ') : job.running && 'Checking the answers…'}</p>
      {job.failure !== undefined && <LoadError what="The check" failure={job.failure} onRetry={job.retry} />}
      <p>
        Your own saved work stays as it is. To check a whole class at once, see <a href="#/teachers">For teachers</a>.
      </p>
      {!isUnreadable && (
        <ol className="ending-built">
          {eveningTasks.map((item) => (
            <Card key={item.key} item={item} row={answers.find(({ task }) => task === item.key)} />
          ))}
        </ol>
      )}
    </>
  )
}

function Card({ item, row }: { readonly item: Assignable; readonly row: ReviewedAnswer | undefined }) {
  return (
    <li className="card">
      <header>
        <strong>{item.label}</strong>
        {row && <VerdictMark verdict={row.verdict} />}
      </header>
      {row && <AnswerFacts answer={row} />}
      {row?.answer ? (
        <>
          <BuiltDiagram lab={item.lab} task={item.key} judged={row.answer} />
          <a href={`#${row.link}`}>
            Open task {item.key}
            {row.verdict === 'failed' && ' where it fails'}
          </a>
        </>
      ) : (
        <div className="ending-diagram" />
      )}
    </li>
  )
}
