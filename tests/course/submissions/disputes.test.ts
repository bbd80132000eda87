import { describe, expect, test } from 'vitest'
import { loadCourse } from '../../../src/api/answers/course.ts'
import { createGradebook } from '../../../src/api/index.ts'
import { encodeAnswerLink } from '../../../src/course/answers/task-link.ts'
import { solveTable } from '../../../src/course/check/table-check.ts'
import { listInputCells } from '../../../src/course/model/table-cells.ts'

type Files = Readonly<Record<string, string>>

// Tables are the cheapest tasks to check.
const { lab, task } = (await loadCourse()).flatMap(({ lab, task }) => (task.kind === 'table' ? { lab, task } : []))[0]!
const cells = listInputCells(solveTable(lab, task.table)).map(({ key, value }) => [key, String(value)])
const RIGHT = `https://example.org/setpoint/#${encodeAnswerLink(lab.id, task.key, Object.fromEntries(cells))}`

/** Returns each row's name and verdict, and the warnings. */
async function grade(files: Files) {
  const warnings: string[] = []
  const rows = await createGradebook(
    Object.entries(files).map(([name, text]) => ({ name, text })),
    { tasks: [`${lab.id}/${task.key}`], jobs: 1, onWarning: (text) => warnings.push(text) },
  )
  return {
    sheet: rows.map(({ name, items }) => [name, ...Object.values(items)].join('|')),
    warnings: warnings.join(' '),
  }
}

describe('a team’s file', () => {
  const worksheet = (...teams: readonly string[]): string =>
    [
      'Identifier,Full name,Group',
      ...['11,Al One', '12,Bo Two'].map((row, at) => `Participant ${row},${teams[at]}`),
    ].join('\n')
  const fileOf = (team: string, id = 71, download = 'all') => ({
    [`${download}/${team}_${id}_assignsubmission_file/a.txt`]: RIGHT,
  })

  test.each<[string, Files, readonly string[]]>([
    [
      'counts for nobody if its download has two teams of that name',
      { 'w.csv': worksheet('Red', 'Red'), ...fileOf('Red'), ...fileOf('Red', 72) },
      ['unreadable', 'unreadable'],
    ],
    [
      'counts if the team has another number in another download',
      { 'w.csv': worksheet('Red', 'Red'), ...fileOf('Red'), ...fileOf('Red', 72, 'late') },
      ['solved', 'solved'],
    ],
    [
      'counts although the platform removed spaces and punctuation',
      { 'w.csv': worksheet('Red #1', 'Blue'), ...fileOf('Red1') },
      ['solved', 'unanswered'],
    ],
    [
      'counts for nobody if that leaves two teams with one name',
      { 'w.csv': worksheet('Red 1.1', 'Red 11'), ...fileOf('Red11') },
      ['unreadable', 'unreadable'],
    ],
    [
      'is a learner’s own if a learner has that name',
      { 'w.csv': worksheet('Blue', 'Al One'), ...fileOf('Al One') },
      ['solved', 'unanswered'],
    ],
  ])('%s', async (_, files, [al, bo]) => {
    expect((await grade(files)).sheet.slice(0, 2)).toEqual([`Al One|${al}`, `Bo Two|${bo}`])
  })

  test('from Canvas counts only for the member whose ID it has, if the teams are under another heading', async () => {
    const { sheet, warnings } = await grade({
      'r.csv': 'Name,ID,Squad\nAl One,101,Red\nBo Two,102,Red',
      'all/red_101_5003_a.txt': RIGHT,
    })
    expect(sheet).toEqual(['Al One|solved', 'Bo Two|unanswered'])
    expect(warnings).toContain('Only that learner gets the result')
  })
})

describe('a file with a listed learner’s ID', () => {
  test.each([
    ['a shorter form of the name', 'Ann B. Lee', 'Ann Lee'],
    ['a longer form of the name', 'Ann Lee', 'Ann B. Lee'],
    ['the name in another order and without accents', 'Zoë Lee', 'Lee Zoe'],
    ['no name, because grading is anonymous', 'Ann Lee', 'Participant'],
  ])('is theirs if it has %s', async (_, listed, written) => {
    const files = {
      'w.csv': `Identifier,Full name\nParticipant 11,${listed}\nParticipant 12,Bo Two`,
      [`all/${written}_11_assignsubmission_file/a.txt`]: RIGHT,
    }
    expect((await grade(files)).sheet).toEqual([`${listed}|solved`, 'Bo Two|unanswered'])
  })

  test('is not theirs if the shorter form is a classmate’s whole name', async () => {
    const files = {
      'w.csv': 'Identifier,Full name\nParticipant 11,Ann B. Lee\nParticipant 12,Ann Lee',
      'all/Ann Lee_11_assignsubmission_file/a.txt': RIGHT,
    }
    expect((await grade(files)).sheet).toEqual(['Ann B. Lee|unreadable', 'Ann Lee|unreadable', 'Ann Lee|solved'])
  })
})
