import { Check } from 'lucide-react'
import { selectLabProgress, useProgress } from '../../state/progress.ts'
import type { ListedLab } from '../catalog/lab-list.ts'
import { SequenceBar } from '../sequence/SequenceMenu.tsx'
import { isRequired, type SequenceItem, WRITE_THE_CODE } from '../sequence/sequence.ts'
import { AnswerBody } from './AnswerBody.tsx'
import { answers } from './answers/index.ts'
import { learningGoalOf } from './goals.ts'
import { elementIdOf, rememberCourseItem } from './position.ts'
import { type LabStatus, reflectionPrompts } from './progress.ts'

/** One lab of the course: its number, goal and progress, followed by its sequence and questions. */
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
      <Sequence lab={id} status={status} />
      <Answers lab={id} />
      {id === 'reflection' && <ReflectionQuestions />}
    </article>
  )
}

function Status({ stage, label, items }: LabStatus) {
  return (
    <p className="course-status">
      {stage === 'finished' && <Check size={16} aria-hidden />}
      {label}
      <SequenceBar items={items} />
    </p>
  )
}

interface TileProps {
  readonly link: string
  /** The item of the course page that Back returns to. */
  readonly item: string
  readonly heading: string
  readonly text: string
  readonly state?: 'done' | 'next' | undefined
  readonly id?: string | undefined
}

function Tile({ link, item, heading, text, state, id }: TileProps) {
  return (
    <li id={id} data-state={state}>
      <a href={link} onClick={() => rememberCourseItem(item)}>
        <b>
          {heading}
          {state && <span className="course-state">{state === 'done' ? ' Done' : ' Next'}</span>}
        </b>{' '}
        {text}
      </a>
    </li>
  )
}

/** A lab's lesson, tasks and challenges in order. Once it is started, the first open one is marked. */
function Sequence({ lab, status: { stage, items } }: { readonly lab: string; readonly status: LabStatus }) {
  const step = useProgress((state) => selectLabProgress(state, lab).tourStep)
  const next = stage === 'new' ? undefined : items.find(({ done }) => !done)
  const stateOf = (item: SequenceItem): TileProps['state'] => (item.done ? 'done' : item === next ? 'next' : undefined)
  const [lesson, ...tasks] = items.filter(isRequired)
  const challenges = items.filter((item) => !isRequired(item) && item.kind !== 'code')
  const open = challenges.filter(({ done }) => !done)
  const challenge = open[0] ?? challenges[0]
  const coding = items.find(({ kind }) => kind === 'code')
  if (!lesson) return null
  const position = lesson.done ? 'All steps visited' : step < 0 ? 'Start at step 1' : `Continue at step ${step + 1}`
  return (
    <ol className="course-links course-sequence">
      <Tile link={lesson.link} item={lab} heading="Lesson" text={position} state={stateOf(lesson)} />
      {tasks.map((task) => (
        <Tile
          key={task.key}
          id={elementIdOf(task.key)}
          link={task.link}
          item={task.key}
          heading={`Task ${task.key}`}
          text={task.title}
          state={stateOf(task)}
        />
      ))}
      {challenge && (
        <Tile
          link={challenge.link}
          item={lab}
          heading="Challenges"
          text={`${challenges.length - open.length} of ${challenges.length} solved`}
          state={stateOf(challenge)}
        />
      )}
      {coding && (
        <Tile link={coding.link} item={lab} heading={WRITE_THE_CODE} text={coding.title} state={stateOf(coding)} />
      )}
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
