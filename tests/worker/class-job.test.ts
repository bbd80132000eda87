// The gradebook's own fixtures, in tests/cli and tests/course/submissions, also compare this job with the CLI.
import { expect, test } from 'vitest'
import { loadCourse, requireTask } from '../../src/api/answers/course.ts'
import { encodeHandInLink } from '../../src/course/answers/hand-in-link.ts'
import { encodeAnswerLink } from '../../src/course/answers/task-link.ts'
import { runClassJob, toFiles } from '../course/submissions/on-page.ts'

const { lab, task } = requireTask(await loadCourse(), undefined, '3.2')
const RIGHT = `https://example.org/#${encodeAnswerLink(lab.id, task.key, task.reference)}`

test('an endless loop and a damaged link affect only their own rows', async () => {
  const design = 'export class TokenBucket {\n  allow() {\n    while (true) {}\n  }\n}'
  const endless = `https://example.org/#${encodeAnswerLink('rate-limiting', 'code', { design })}`
  const inputs = toFiles({ links: `Ada ${endless}\nBea ${RIGHT.slice(0, -30)}\nCy ${RIGHT}` })
  const { learners, progress } = await runClassJob({ inputs })
  expect(learners.map(({ name, attempts }) => `${name}: ${attempts.map(({ verdict }) => verdict)}`)).toEqual([
    'Ada: failed',
    'Bea: unreadable',
    'Cy: solved',
  ])
  expect(progress.map(({ done, total }) => `${done} of ${total}`)).toEqual(['0 of 2', '1 of 2', '2 of 2'])
})

test('a row leads to the answer that was judged, not to the one that is marked as solved', async () => {
  const work = { version: 1, solution: task.starter, answer: task.reference, afterReference: true }
  const { answers } = await runClassJob({ inputs: [encodeHandInLink('Ada', { [lab.id]: { tasks: { '3.2': work } } })] })
  expect(answers).toMatchObject([{ name: 'Ada', verdict: 'solved', referenceShownFirst: true, answer: task.reference }])
  expect(answers[0]!.link).toMatch(/^\/distributed-lock\?review&task=3\.2&reference=1&answer=/)
})

test('a learner’s empty folder gets a row, and system files get none', async () => {
  const inputs = toFiles({ 'class/Bea/': '', 'class/Ada/link.txt': RIGHT, 'class/Ada/Thumbs.db': 'x' })
  const { answers } = await runClassJob({ inputs })
  expect(answers.map(({ source, verdict }) => `${source}: ${verdict}`)).toEqual([
    'class/Ada/link.txt:1: solved',
    'class/Bea: unreadable',
  ])
})

const ROSTER = 'Name,Email\nAda Lovelace,ada@example.org\nTom Task,tom@example.org\nAbe Absent,abe@example.org'

const listWarnings = async (links: string, roster = ROSTER): Promise<readonly string[]> =>
  (await runClassJob({ inputs: toFiles({ 'roster.csv': roster, links }), tasks: ['3.2'] })).warnings

test('a roster is reported only for a learner whom it repeats', async () => {
  const links = `Ada Lovelace ${RIGHT}\nTom Task ${RIGHT}`
  expect(await listWarnings(links)).toEqual([])
  expect(await listWarnings(links, `${ROSTER}\nAbe Absent,abe@example.org`)).toEqual([
    expect.stringContaining('Abe Absent has another entry'),
  ])
})

test('a link without an answer and a damaged link are reported with their learners, and an absence is not', async () => {
  const links = `Ada Lovelace ${RIGHT.slice(0, -30)}\nTom Task https://example.org/#/${lab.id}?task=3.2`
  expect(await listWarnings(links)).toEqual([
    'links:2: “Tom Task”: This link has no answer. Ask for the link from Share.',
    expect.stringMatching(/^links:1: “Ada Lovelace”: The answer in this link cannot be opened/),
  ])
})

test('the advice on an unmatched name mentions a column only for a table', async () => {
  expect(await listWarnings(`Bo Other ${RIGHT}`)).toEqual([expect.stringMatching(/the name that the roster has\.$/)])
  expect(await listWarnings(`Name,Link\nBo Other,${RIGHT}`)).toEqual([expect.stringContaining('heading of a column')])
})

/** Blobs share their parts, so this takes only one megabyte. */
const ofMegabytes = (name: string, count: number): File =>
  new File(Array(count).fill(new Blob([new Uint8Array(1e6)])), name)

test('an oversized file gets a row, and an oversized class is refused', async () => {
  const { answers } = await runClassJob({ inputs: [ofMegabytes('a.txt', 900), ofMegabytes('b.zip', 900)] })
  expect(answers.map(({ reason }) => reason)).toEqual([
    expect.stringContaining('20,000,000 characters'),
    expect.stringContaining('more than 200 MB'),
  ])
  const large = ['a', 'b', 'c', 'd', 'e'].map((name) => ofMegabytes(name, 50))
  await expect(runClassJob({ inputs: large })).rejects.toThrow('more than 200 MB of files')
  const many = Array.from({ length: 5001 }, (_, index) => new File([], `${index}.txt`))
  await expect(runClassJob({ inputs: many })).rejects.toThrow('more than 5,000 files')
})
