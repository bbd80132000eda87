import { expect, onTestFinished, test } from 'vitest'
import { loadCourse } from '../../src/api/answers/course.ts'
import { runSimCommand } from '../../src/cli/sim-command.ts'
import { createProgressLine } from '../../src/cli/sim-progress.ts'
import { encodeAnswerLink } from '../../src/course/answers/task-link.ts'
import { loadLabs, loadSystemLab } from '../../src/labs/catalog.ts'

const labs = [...(await loadLabs()), await loadSystemLab()]
const BREAKER = '--lab circuit-breaker --preset outage'

/** Runs a command and reports how many threads it started, and how many of them are still running. */
async function sim(options: string) {
  const threads = { started: 0, running: 0 }
  const count: NodeJS.WorkerListener = (worker) => {
    threads.started += 1
    threads.running += 1
    worker.prependOnceListener('exit', () => {
      threads.running -= 1
    })
  }
  process.on('worker', count)
  onTestFinished(() => void process.off('worker', count))
  const result = await runSimCommand(options.split(' '), labs)
  return { result, threads: { ...threads } }
}

test.each([
  `${BREAKER} --until 30m --seeds 20 --sweep openWait=1s..9s/5 --probe timeToRecover --json`,
  '--lab system --weak-points --until 30s --seeds 2 --json',
])('the output does not depend on the number of jobs: %s', { timeout: 240_000 }, async (options) => {
  const alone = await sim(`${options} --within 10m --jobs 1`)
  expect(alone).toMatchObject({ result: { status: 0 }, threads: { started: 0 } })
  expect(await sim(`${options} --within 10m --jobs 2`)).toEqual({
    result: alone.result,
    threads: { started: 1, running: 0 },
  })
})

test('checked answers do not depend on the number of jobs', { timeout: 240_000 }, async () => {
  const links = (await loadCourse())
    .filter(({ lab, task }) => task.kind === 'code' && (!lab.project || lab.id === 'deployment-controller'))
    .flatMap(({ lab, task }) => [task.reference, task.starter].map((each) => encodeAnswerLink(lab.id, task.key, each)))
  const shared = await sim(`--check ${links.join(' ')} --jobs 2`)
  expect(shared).toMatchObject({
    result: { status: 5, stdout: expect.stringContaining('8 solved, 8 failed.') },
    threads: { running: 0 },
  })
  expect((await sim(`--check ${links.join(' ')} --jobs 1`)).result).toEqual(shared.result)
})

test('a tiny batch starts no threads', async () => {
  const { result, threads } = await sim(`${BREAKER} --until 1s --seeds 2 --goal calls:atLeast:1 --jobs 8`)
  expect([result.status, threads.started]).toEqual([0, 0])
})

test('the time limit stops all threads in the middle of their runs', async () => {
  expect(await sim(`${BREAKER} --until 100d --sweep openWait=1s,2s --within 1s --jobs 3`)).toMatchObject({
    result: { status: 4, stderr: expect.stringContaining('Only 0 of 20 runs finished.') },
    threads: { started: 2, running: 0 },
  })
})

test.each(['', ' --sweep openWait=1s,2s'])('a missed goal prints a link that misses it again%s', async (sweep) => {
  const { result } = await sim(
    `${BREAKER} --goal failed:atMost:0 --seed 5 --seeds 2 --site https://example.org/a/${sweep}`,
  )
  const [link = ''] = /(?<=^Open seed 5 .*playground: )https:\/\/example\.org\/a\/#\S+$/m.exec(result.stderr) ?? []
  expect((await sim(link)).result).toMatchObject({ status: 5, stdout: expect.stringContaining('seed 5') })
})

test.each(['--jobs 0', '--jobs many', '--site localhost:4173'])('%s is rejected', async (option) => {
  const { result } = await sim(`${BREAKER} ${option}`)
  expect(result).toMatchObject({ status: 2, stderr: expect.stringContaining(`${option.split(' ')[0]} takes`) })
})

test.each([
  [true, ['\r\u001b[KSimulating: 50% (2 of 4 runs)', '\r\u001b[K']],
  [false, []],
])('progress is shown only on a terminal (%s), after a delay', (isTTY, expected) => {
  const written: string[] = []
  let now = 0
  const progress = createProgressLine({ isTTY, write: (text) => written.push(text) }, () => now)
  for (let completed = 0; completed < 4; completed += 1) {
    now = completed * 150
    progress.update({ completed, total: 4 })
  }
  progress.clear()
  expect(written).toEqual(expected)
})

test('a long search writes its progress and the time left to a pipe too', () => {
  const written: string[] = []
  let now = 0
  const progress = createProgressLine({ write: (text) => written.push(text) }, () => now)
  for (; now <= 15_000; now += 5000) progress.update({ completed: now / 1000, total: 40 }, 'Searching', 'runs', true)
  progress.clear()
  expect(written).toEqual(['Searching: 25% (10 of 40 runs), about 30 s left\n'])
})
