// Reduces the checked answers of a class to one row per learner.
import { groupBy } from '../../base/group-by.ts'
import { DRILL } from '../../course/answers/drill-work.ts'
import { answers, type Item, isUnknown } from '../../course/submissions/assignment.ts'
import { type Learner, SETTLE_NAMESAKES } from '../../course/submissions/learners.ts'
import { normalizeName, type Submission } from '../../course/submissions/submission.ts'
import { quoteUntrusted } from '../../scenario/notice.ts'
import type { CheckedAnswer, CheckOptions, GradebookRow } from '../answer-types.ts'
import { type CheckedClass, toPlainName, toPlainText } from './check.ts'

type Verdict = CheckedAnswer['verdict']

/** From best to worst. An answer that Setpoint could not judge may be right, so it precedes a wrong one. */
const RANKING: readonly Verdict[] = ['solved', 'error', 'failed', 'unreadable', 'unanswered']

const columnOf = ({ about, drill }: Item): string =>
  about ? `${about.lab.id}/${about.task.key}` : [DRILL, drill!.id].filter(Boolean).join('/')

/** Without an assignment, every item that somebody handed in gets a column. */
function listColumns({ items, submissions }: CheckedClass): readonly Item[] {
  if (items.length > 0) return items
  const handedIn = submissions.filter(({ about, drill }) => about ?? drill)
  const byColumn = [...groupBy(handedIn, columnOf)].toSorted(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }))
  return byColumn.map(([, [first]]) => first!)
}

/** Returns an identifier as an input wrote it, because keys are compared in lower case. */
function findId({ ids, submissions }: Learner, test: (id: string) => boolean): string | undefined {
  const written = submissions.flatMap((each) => each.ids ?? [])
  return written.find((id) => test(id) && ids.includes(normalizeName(id)))
}

const emailOf = (learner: Learner): string | undefined => findId(learner, (id) => id.includes('@'))

function keyOf(learner: Learner): string {
  const { name, submissions } = learner
  const chosen = submissions.find(({ key }) => key)?.key
  // A roster's ID exists for every learner, and Moodle's only for those who handed something in.
  const listed = submissions.find(({ platformId, isRow }) => platformId && isRow)
  const platformId = (listed ?? submissions.find((each) => each.platformId))?.platformId
  return (
    chosen ??
    platformId ??
    emailOf(learner) ??
    findId(learner, Boolean) ??
    (toPlainName(name) || submissions[0]!.source)
  )
}

function findBestVerdict({ submissions }: Learner, item: Item, verdicts: ReadonlyMap<Submission, Verdict>): Verdict {
  const attempts = submissions.filter((each) => answers(each, item)).map((each) => verdicts.get(each))
  if (submissions.some(isUnknown)) attempts.push('unreadable')
  return RANKING.find((verdict) => attempts.includes(verdict)) ?? 'unanswered'
}

/** A roster that lists two learners of one name leaves no doubt. */
function describeNamesakes(learners: readonly Learner[]): readonly string[] {
  const byName = groupBy(learners, ({ name }) => normalizeName(name))
  return [...byName].flatMap(([name, namesakes]) => {
    if (name === '' || namesakes.length < 2 || namesakes.every(({ isInRoster }) => isInRoster)) return []
    const places = namesakes.map(({ submissions }) => submissions[0]!.source).join(' and ')
    return `${places}: ${quoteUntrusted(namesakes[0]!.name)} has ${namesakes.length} rows. ${SETTLE_NAMESAKES}`
  })
}

/** Lists the learners in the order in which the inputs first name them, and warns about rows that may be one learner's. */
export function toGradebook(checked: CheckedClass, { onWarning }: CheckOptions): GradebookRow[] {
  const verdicts = new Map(checked.submissions.map((each, index) => [each, checked.rows[index]!.verdict]))
  const columns = listColumns(checked)
  const learners = [...new Set(checked.learners.values())]
  const byKey = groupBy(learners, (learner) => normalizeName(keyOf(learner)))
  for (const warning of describeNamesakes(learners)) onWarning?.(toPlainText(warning))
  return learners.map((learner) => {
    const key = keyOf(learner)
    const isUnique = byKey.get(normalizeName(key))!.length === 1
    const cells = columns.map((item) => [columnOf(item), findBestVerdict(learner, item, verdicts)] as const)
    return {
      key: toPlainText(isUnique ? key : `${key} (${learner.submissions[0]!.source})`),
      name: toPlainName(learner.name),
      email: toPlainText(emailOf(learner) ?? ''),
      items: Object.fromEntries(cells),
      total: cells.filter(([, verdict]) => verdict === 'solved').length,
    }
  })
}
