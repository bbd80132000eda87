import { expect, test } from 'vitest'
import { serializeTrace } from '../../../src/contract/trace.ts'
import { readLoad } from '../../../src/formats/load/load.ts'

function read(text: string, wanted?: string) {
  const result = readLoad(text, wanted)
  if ('failed' in result) throw new Error(result.failed)
  return { ...result, load: serializeTrace(result.trace), answers: result.question?.answers.map(({ name }) => name) }
}

const FIRST = '0:100,60:200,120:100'
const SECOND = '0:110,60:220,120:110'
const SUM = '0:210,60:420,120:210'

/** One block of rows for each label. The first has the load `FIRST`, and the second `SECOND`. */
const table = (column: string, labels: readonly unknown[] = [1, 2], quantity = 'rps', factor = 1): string =>
  [
    `time (s),${column},${quantity}`,
    ...labels.flatMap((label, i) =>
      [1, 2, 1].map((level, j) => `${60 * j},${label},${level * (100 + 10 * i) * factor}`),
    ),
  ].join('\n')

test.each(['run', 'Run', 'trial', 'run_id', 'RunID', 'Run #', 'Trial no.', 'trialNumber', 'test_run', 'runs'])(
  'the column %s names runs, of which the first is imported',
  (column) => {
    const { load, notices } = read(table(column))
    expect(load).toBe(FIRST)
    expect(notices).toEqual([`“${column}” names 2 runs of one load, so they were not added up. Run “1” was imported.`])
  },
)

const prometheus = (...labels: readonly object[]): string =>
  JSON.stringify({
    data: {
      resultType: 'matrix',
      result: labels.map((metric, i) => ({
        metric,
        values: [1, 2, 1].map((level, j) => [60 * j, `${level * (100 + 10 * i)}`]),
      })),
    },
  })

test.each([
  ['names as text', table('run', ['monday', 'tuesday'])],
  ['numbers that look like status codes', table('run', [200, 201])],
  ['a later number first', table('trial', [2, 1])],
  ['trials within them', table('run,trial', ['1,1', '1,2', '2,1', '2,2'])],
  ['counts', table('run', [1, 2], 'count', 60)],
  ['a load without a unit', table('run', [1, 2], 'orders')],
  ['the run as the first column', table('run').replace(/^([^,]*),([^,]*)/gm, '$2,$1')],
  ['rows in the order of time', 'seconds,run,rps\n0,1,100\n0,2,7\n60,1,200\n60,2,8\n120,1,100\n120,2,9'],
  ['a column for each', 'seconds,run1,run2\n0,100,110\n60,200,220\n120,100,110'],
  ['a column of rates for each', 'seconds,rps_trial_1,rps_trial_2\n0,100,110\n60,200,220\n120,100,110'],
  ['a name for each series', table('series', ['Run 1', 'Run 2'])],
  ['a Prometheus label', prometheus({ job: 'web', run: 'first' }, { job: 'web', run: 'second' })],
])('runs with %s are not added up', (_, text) => {
  expect(read(text).load).toBe(FIRST)
})

test('a time that the first run lacks comes from the next run, unless the first was chosen', () => {
  const text = `${table('run')}\n180,2,50`
  expect(read(text)).toMatchObject({ load: `${FIRST},180:50`, notices: [expect.stringContaining('that it lacks')] })
  expect(read(text, 'run=1').load).toBe(FIRST)
})

test('a mistyped first time does not make the run the time', () => {
  expect(read(table('run').replace('\n0,', '\nabout 0,')).load).toBe('0:110,60:200,120:100')
})

const RUNS_BY_STATUS = table('run,status', ['1,200', '1,500', '2,200', '2,500', '2,503'])

test('the status codes of one run are added up, and a code that only another run has is not', () => {
  expect(read(RUNS_BY_STATUS)).toMatchObject({ load: SUM, answers: ['run=1', 'run=2', 'run=*'] })
  expect(read(RUNS_BY_STATUS, '500').load).toBe(SECOND)
})

test.each([
  ['served_rps,rejected_rps', '0:100,60:200'],
  ['requests,cached_requests', '0:90,60:150'],
])('the columns %s of one run combine as they do without runs', (names, load) => {
  expect(read(`seconds,run,${names}\n0,1,90,10\n60,1,150,50\n0,2,80,20\n60,2,140,70`).load).toBe(load)
})

test.each([
  ['run', 'run=2', SECOND],
  ['run', 'run=*', SUM],
  ['run', '2', SECOND],
  ['batch', 'batch=2', SECOND],
  ['batch', 'batch=*', SUM],
])('under %s, the choice %s is followed without a question', (column, wanted, load) => {
  expect(read(table(column), wanted)).toMatchObject({ load, answers: undefined })
})

test('a chosen column still has its runs, and a run that does not exist is an error', () => {
  expect(read(table('run'), 'rps').load).toBe(FIRST)
  expect(() => read(table('run'), 'run=3')).toThrow('no column or series named “run=3”')
})

test.each([
  ['batch', [1, 2]],
  ['id', [1, 2]],
  ['iteration', [0, 1]],
  ['group', [200, 7]],
  ['scenario', ['a', 'b']],
  ['dry_run', ['yes', 'no']],
])('the column %s could name runs or parts, so the sum comes with a question', (column, values) => {
  const { answers, load, notices } = read(table(column, values))
  expect(load).toBe(SUM)
  expect(answers).toEqual(['*', ...values].map((value) => `${column}=${value}`))
  expect(notices.at(-1)).toBe(
    `If “${column}” names repeated runs of one load instead of its parts, the load is too high.`,
  )
})

test.each([
  ['status_code', [200, 500]],
  ['shard', [1, 2]],
  ['pod_id', [1, 2]],
  ['service', ['cart', 'search']],
  ['service', ['cloud-run', 'gke']],
  ['kind', ['served', 'rejected']],
  ['key', [200, 404]],
  ['name', ['/cart', '/search']],
  ['name', ['10.0.0.1', '10.0.0.2:8080']],
  ['key', ['301', '5xx']],
])('the column %s with %j names parts, which are added up without a question', (column, values) => {
  expect(read(table(column, values))).toMatchObject({ load: SUM, answers: undefined })
})

test('no question is asked if only one series is imported', () => {
  expect(read(table('name', ['Total', 'cart']))).toMatchObject({ load: FIRST, answers: undefined })
})

test('a doubtful column within runs is asked about, and the answer keeps the first run', () => {
  const text = table('run,batch', ['1,1', '1,2', '2,1', '2,2'])
  expect(read(text)).toMatchObject({ load: SUM, answers: ['batch=*', 'batch=1', 'batch=2'] })
  expect(read(text, 'batch=2').load).toBe(SECOND)
})

test('a table of runs without times says that it has no time column', () => {
  const { notices } = read('run,concurrency,rps\n1,1,48\n1,4,180\n2,1,47\n2,4,176\n3,1,49\n3,4,183')
  expect(notices[0]).toMatch(/^The table has no time column, so the run numbers in “run” were treated as seconds/)
})
