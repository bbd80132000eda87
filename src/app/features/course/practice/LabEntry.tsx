import { Check } from 'lucide-react'
import type { ListedLab } from '../../site/catalog/lab-list.ts'
import { OutlineBar } from '../outline/OutlineProgress.tsx'
import { describeItem } from '../outline/outline.ts'
import { AnswerBody } from './AnswerBody.tsx'
import { answers } from './answers/index.ts'
import { learningGoalOf } from './goals.ts'
import { elementIdOf, rememberCourseItem } from './position.ts'
import { type LabStatus, reflectionPrompts } from './progress.ts'

/** One lab of the course: its number, goal and progress, followed by its outline and questions. */
export function LabEntry({ lab, status }: { readonly lab: ListedLab; readonly status: LabStatus }) {
  const { id, number, title, question } = lab
  // The reflection is its own chapter, which already has this id.
  const elementId = id === lab.group ? undefined : elementIdOf(id)
  return (
    <article id={elementId} className="course-lab" data-stage={status.stage}>
      <header>
        <h3>
          <a href={`#/${id}`} onClick={() => rememberCourseItem(id)}>
            <span className="course-number">{number}</span> {title}
          </a>
        </h3>
        <Status {...status} />
      </header>
      <p>{learningGoalOf(id) ?? question}</p>
      <LabOutline lab={id} status={status} />
      <Answers lab={id} />
      {id === 'reflection' && <ReflectionQuestions />}
    </article>
  )
}

export function Status({ stage, label, items }: LabStatus) {
  return (
    <p className="course-status">
      {stage === 'finished' && <Check size={16} aria-hidden />}
      {label}
      <OutlineBar items={items} />
    </p>
  )
}

/** A lab's lesson, tasks and challenges in order. Once it is started, the first open one is marked. */
export function LabOutline({ lab, status: { stage, items } }: { readonly lab: string; readonly status: LabStatus }) {
  const next = stage === 'new' ? undefined : items.find(({ done }) => !done)
  if (items.length === 0) return null
  return (
    <ol className="course-links course-outline">
      {items.map((item) => {
        const { kind, key, link, heading, title, done } = item
        const note = describeItem(item) ?? (item === next && 'Next')
        const state = done ? 'done' : item === next ? 'next' : undefined
        return (
          <li key={link} id={kind === 'task' ? elementIdOf(key) : undefined} data-state={state}>
            <a href={link} onClick={() => rememberCourseItem(kind === 'task' ? key : lab)}>
              <b>
                {heading}
                {note && <span className="course-state"> {note}</span>}
              </b>{' '}
              {title}
            </a>
          </li>
        )
      })}
    </ol>
  )
}

function Answers({ lab }: { readonly lab: string }) {
  return answers
    .filter((answer) => (answer.listedUnder ?? answer.lab) === lab)
    .map((answer) => (
      <details key={answer.key} id={elementIdOf(answer.key)} className="course-answer">
        <summary>{answer.question}</summary>
        <AnswerBody answer={answer} onOpen={() => rememberCourseItem(answer.key)} />
      </details>
    ))
}

function ReflectionQuestions() {
  return (
    <ul className="course-links">
      {reflectionPrompts.map(({ number, text }) => (
        <li key={number}>
          <a href={`#/reflection?question=${number}`} onClick={() => rememberCourseItem('reflection')}>
            <b>Question {number}</b> {text}
          </a>
        </li>
      ))}
    </ul>
  )
}
