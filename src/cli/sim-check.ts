import { existsSync, readdirSync, statSync } from 'node:fs'
import { join, normalize } from 'node:path'
import type { Answer, AnswerSource, CheckedAnswer } from '../api/answer-types.ts'
import { checkSources, type UnreadableFile } from '../api/answers/check.ts'
import { loadCourse, requireTask } from '../api/answers/course.ts'
import { Execution } from '../api/execution.ts'
import { suggestionSuffix } from '../api/notation.ts'
import { readParamValue } from '../api/request.ts'
import { formatCount } from '../base/units.ts'
import { DESIGN } from '../contract/design/design-slot.ts'
import { getTaskParam, listTaskControls } from '../course/answers/task-link.ts'
import type { Course, LabTask } from '../course/model/task-kinds.ts'
import { isLink } from '../course/submissions/links.ts'
import { formatCsv } from '../scenario/csv.ts'
import { quoteUntrusted } from '../scenario/notice.ts'
import { type CliArguments, splitAssignment, UsageError } from './sim-arguments.ts'
import { readTextFile } from './sim-files.ts'
import type { ProgressListener } from './sim-progress.ts'
import type { CommandResult } from './sim-run.ts'
import { notation } from './sim-scenario.ts'

/** A browser stores about 5 million characters, and a backup indents them. */
const MAX_FILE_LENGTH = 20_000_000

const DESIGN_FILE = /\.(mmd|mermaid|m?[jt]s)$/i
/** What operating systems and archivers leave in a folder. */
const SYSTEM_FILE = /^(\.|__MACOSX$|Thumbs\.db$|desktop\.ini$)/i

/** Reads the answer of `--task` from `--design` and `--set`. */
function readAnswer({ lab, task }: LabTask, { design, set, source }: CliArguments): Answer {
  const names = Object.keys(task.starter).filter((name) => name !== DESIGN)
  const hasDesign = DESIGN in task.starter
  if (source !== undefined)
    throw new UsageError(`To check ${quoteUntrusted(source)}, put --check or --design before it.`)
  if (hasDesign && design === undefined) throw new UsageError(`Task ${task.key} needs its answer as --design file.`)
  if (!hasDesign && (design !== undefined || set.length === 0))
    throw new UsageError(
      `Task ${task.key} needs its answer as --set name=value, with these names: ${names.join(', ')}.`,
    )
  const values = set.map(splitAssignment).map(([name, text]) => {
    if (!names.includes(name))
      throw new UsageError(`Task ${task.key} has no value ${quoteUntrusted(name)}${suggestionSuffix(name, names)}`)
    const control = listTaskControls(task).find(({ param }) => param === name)
    return [name, control ? readParamValue(name, getTaskParam(lab, control), text, notation) : text] as const
  })
  const answer = {
    ...Object.fromEntries(values),
    ...(design !== undefined && { [DESIGN]: readTextFile(design, MAX_FILE_LENGTH) }),
  }
  return { name: design ?? '--set', lab: lab.id, task: task.key, answer }
}

/** Lists the files in a folder and its subfolders. Anything else, including a folder without files, stands for itself. */
function listFiles(path: string): readonly string[] {
  try {
    const files = readdirSync(path, { withFileTypes: true })
      .filter(({ name }) => !SYSTEM_FILE.test(name))
      .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
      .flatMap((entry) => (entry.isDirectory() ? listFiles(join(path, entry.name)) : join(path, entry.name)))
    return files.length > 0 ? files : [normalize(path)]
  } catch {
    return [normalize(path)]
  }
}

function readFile(course: Course, name: string, lab: string | undefined, tasks: readonly string[]) {
  try {
    if (existsSync(name) && statSync(name).isDirectory()) return { name, problem: 'This folder has no files.' }
    const text = readTextFile(name, MAX_FILE_LENGTH)
    if (!DESIGN_FILE.test(name)) return { name, text }
    if (tasks.length !== 1) return { name, problem: 'To check a diagram or code, name its one task with --task.' }
    const about = requireTask(course, lab, tasks[0]!)
    return { name, lab: about.lab.id, task: about.task.key, answer: { [DESIGN]: text } }
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    return { name, problem: existsSync(name) ? error.message : 'There is no such file.' }
  }
}

const fields = ['source', 'name', 'lab', 'task', 'verdict', 'reason', 'referenceShownFirst', 'sameAs'] as const

function formatText(rows: readonly CheckedAnswer[]): string {
  const table = [
    ['Source', 'Name', 'Lab', 'Task', 'Verdict', 'Reference', 'Same as', 'Reason'],
    ...rows.map(({ source, name, lab, task, verdict, referenceShownFirst: shown, sameAs, reason }) => {
      const reference = shown === null ? '' : shown ? 'shown first' : 'not shown'
      return [source, name, lab, task, verdict, reference, sameAs, reason]
    }),
  ]
  const columns = table[0]!.flatMap((_, column) => {
    const cells = table.map((row) => row[column]!)
    return cells.slice(1).some(Boolean) ? { column, width: Math.max(...cells.map(({ length }) => length)) } : []
  })
  const lines = table.map((row) =>
    columns
      .map(({ column, width }) => row[column]!.padEnd(width))
      .join('  ')
      .trimEnd(),
  )
  const counts = (['solved', 'failed', 'unanswered', 'unreadable', 'error'] as const).flatMap((verdict) => {
    const { length } = rows.filter((row) => row.verdict === verdict)
    return length === 0 ? [] : verdict === 'error' ? formatCount(length, 'errors') : `${length} ${verdict}`
  })
  return `${[...lines, ...(rows.length > 1 ? ['', `${counts.join(', ')}.`] : [])].join('\n')}\n`
}

function formatResults(rows: readonly CheckedAnswer[], format: CliArguments['format']): string {
  if (format === 'json') return `${JSON.stringify(rows, undefined, 2)}\n`
  if (format === 'jsonl') return rows.map((row) => `${JSON.stringify(row)}\n`).join('')
  if (format === 'csv')
    return formatCsv([fields, ...rows.map((row) => fields.map((field) => String(row[field] ?? '')))])
  return formatText(rows)
}

function listSources(
  course: Course,
  args: CliArguments,
  tasks: readonly string[],
): readonly (AnswerSource | UnreadableFile)[] {
  if (!args.checks) {
    if (tasks.length !== 1) throw new UsageError('Without --check, --task takes one task.')
    return [readAnswer(requireTask(course, args.lab, tasks[0]!), args)]
  }
  if (args.checks.length === 0) throw new UsageError('--check needs at least one file, folder or link.')
  const isGivenLink = (input: string): boolean => isLink(input) && !existsSync(input)
  const inputs = new Set(args.checks.flatMap((input) => (isGivenLink(input) ? input : listFiles(input))))
  return [...inputs].map((input) => (isGivenLink(input) ? input : readFile(course, input, args.lab, tasks)))
}

/** Runs `--check` or `--task`. Throws `SetpointError` for invalid options, but reports an unreadable file in its row. */
export async function checkAnswerFiles(args: CliArguments, onProgress?: ProgressListener): Promise<CommandResult> {
  const course = await loadCourse()
  const tasks = (args.task ?? []).flatMap((list) => list.split(',')).map((name) => name.trim())
  const execution = new Execution({
    jobs: args.jobs,
    onProgress: (progress) => onProgress?.(progress, 'Checking', 'distinct answers'),
  })
  const rows = await checkSources(course, listSources(course, args, tasks), { lab: args.lab, tasks }, execution)
  if (rows.length === 0) throw new UsageError('None of these links is for a task that --task or --lab selects.')
  const has = (verdict: CheckedAnswer['verdict']): boolean => rows.some((row) => row.verdict === verdict)
  const problems = rows.filter(({ verdict }) => verdict === 'unreadable' || verdict === 'error')
  return {
    stdout: formatResults(rows, args.format),
    stderr: problems.map(({ source, reason }) => `${source}: ${reason}\n`).join(''),
    status: has('unreadable') ? 2 : has('error') ? 3 : has('failed') || has('unanswered') ? 5 : 0,
  }
}
