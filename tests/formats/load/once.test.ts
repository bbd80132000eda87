import { expect, test } from 'vitest'
import { serializeTrace } from '../../../src/contract/trace.ts'
import { readLoad } from '../../../src/formats/load/load.ts'

/** Returns a load as `seconds:rate` pairs, or the error. */
function load(text: string, wanted?: string): string {
  const result = readLoad(text, wanted)
  return 'failed' in result ? result.failed : serializeTrace(result.trace)
}

const columns = (first: string, second: string): string =>
  `time (s),${first},${second}\n0,100,90\n60,200,150\n120,100,100`

function metricData(series: Readonly<Record<string, readonly number[]>>): string {
  const times = ['10:02', '10:01', '10:00'].map((clock) => `2026-03-01T${clock}:00Z`)
  const results = Object.entries(series).map(([label, values]) => ({ Label: label, Timestamps: times, Values: values }))
  return JSON.stringify({ MetricDataResults: results })
}

const RIGHT = '0:100,60:200,120:100'
const SUMS = [6000, 12_000, 6000]

test.each([
  ['requests_sent', 'requests_completed'],
  ['actual_rps', 'target_rps'],
  ['actual', 'predicted'],
  ['requests', 'forecast rps'],
  ['offered load', 'throughput'],
  ['api_requests_received', 'api_requests_served'],
  ['requests', 'cached_requests'],
  ['requests', 'rejected_requests'],
  ['incoming_rps', 'accepted_rps'],
  ['generated_rps', 'completed_rps'],
  ['served_rps', 'cached_rps'],
])('%s is not added to %s', (first, second) => {
  expect(load(columns(first, second))).toBe(RIGHT)
  expect(load(columns(first, second).replace(/,([^,\n]*),(.*)/g, ',$2,$1'))).toBe(RIGHT)
})

test('the requests of two services are added', () => {
  expect(load(columns('cart_requests_sent', 'search_requests_sent'))).toBe('0:190,60:350,120:200')
})

test.each([
  { RequestCount: SUMS, HTTPCode_Target_2XX_Count: [6000, 11_400, 6000] },
  { HealthyHostCount: [3, 3, 3], 'app/shop RequestCount': SUMS, 'app/shop targetgroup/web RequestCount': SUMS },
  { Invocations: SUMS },
  { Invocations: SUMS, Errors: [1, 2, 3], Duration: [9000, 19_000, 9000] },
])('get-metric-data with %j gives one metric per period', (series) => {
  expect(load(metricData(series))).toBe(RIGHT)
})

test('columns that may count the same requests are added, with the option that selects one', () => {
  const text = columns('rps', 'qps')
  expect(readLoad(text)).toMatchObject({
    notices: expect.arrayContaining([expect.stringContaining("--import 'file#rps'")]),
  })
  expect(load(text, 'rps')).toBe(RIGHT)
  expect(load(columns('web', 'api'), 'rps')).toContain('no column or series named')
})

test('the whole load replaces the parts that add up to it', () => {
  expect(load('seconds,rps,web_rps,api_rps\n0,100,60,40\n60,200,50,150\n120,100,1,99')).toBe(RIGHT)
})

const ADDED = '0:190,60:350,120:200'
const rows = (names: string, ...times: readonly string[]): string =>
  [`${names},rps`, ...times.map((time, i) => `${time},${i === 1 ? 200 : 100}`)].join('\n')
const matrix = (...names: readonly string[]): string => {
  const values = [0, 6000, 18_000, 24_000].map((total, i) => [60 * i, `${total / names.length}`])
  const result = names.map((name) => ({ metric: { __name__: name }, values }))
  return JSON.stringify({ data: { resultType: 'matrix', result } })
}

test.each([
  [columns('rps', 'qps'), ADDED],
  [columns('served_rps', 'rejected_rps'), ADDED],
  [columns('dropped', 'processed'), ADDED],
  [columns('real_rps', 'generated_rps'), ADDED],
  [columns('Generated traffic', 'Real traffic'), ADDED],
  [columns('generated_rps', 'observed_rps'), ADDED],
  ['seconds,served_rps,sent_rps\n0,90,10\n60,190,10\n120,90,10', RIGHT],
  [columns('requests', 'grpc_requests'), ADDED],
  [columns('weather', 'weather-forecast'), ADDED],
  [columns('/orders', '/orders/completed'), ADDED],
  [columns('throughput', 'num'), RIGHT],
  [matrix('cart_requests_total', 'search_requests_total'), RIGHT],
  [metricData({ e1: [100, 200, 100] }), RIGHT],
  [metricData({ cart: [60, 150, 60], search: [40, 50, 40] }), RIGHT],
  [metricData({ HTTPCode_Target_2XX_Count: [4500, 9000, 4000], HTTPCode_Target_5XX_Count: [1500, 3000, 2000] }), RIGHT],
  ['time,Orders Sum 60,Refunds Sum 60\n0,6000,1\n60,12000,2\n120,6000,1', RIGHT],
  [rows('minute,date', '0,2026-03-01', '1,2026-03-01', '2,2026-03-01'), RIGHT],
  [rows('t,peak_at', '0,10:32', '60,09:10', '120,11:47'), RIGHT],
  ['seconds,rps\n0,100\n0,100\n60,200\n60,200\n120,100\n120,100', RIGHT],
])('a file that 0.11.0 read rightly gives the same load (%#)', (text, expected) => {
  expect(load(text)).toBe(expected)
})

test.each([
  ['window_start,rps,hour', '2026-03-01 10:58:00,100,10', '2026-03-01 10:59:00,200,10', '2026-03-01 11:00:00,100,11'],
  [
    'date,bucket,rps',
    ...['10:58', '10:59', '11:00'].map((at, i) => `2026-03-01,2026-03-01 ${at},${i === 1 ? 200 : 100}`),
  ],
  ['date,hour,minute,rps', '2026-03-01,23,58,100', '2026-03-01,23,59,200', '2026-03-02,0,0,100'],
])('each row under %s has its own time', (...lines) => {
  expect(load(lines.join('\n'))).toBe(RIGHT)
})

test('a table in which most counts share their time is refused', () => {
  expect(load('hour,count\n1,5\n1,6\n2,7\n2,8')).toContain('Most rows have the same time')
})

/** A table with a row for each minute and label. An undefined value has no row. */
function labeled(header: string, series: Readonly<Record<string, readonly (number | undefined)[]>>): string {
  const lines = [0, 1, 2, 3].flatMap((minute) =>
    Object.entries(series).flatMap(([label, values]) =>
      values[minute] === undefined ? [] : `2026-03-02 10:0${minute}:00,${label},${values[minute]}`,
    ),
  )
  return [`time,${header}`, ...lines].join('\n')
}

const BY_STATUS = labeled('status_code,request_count', {
  200: [5400, 10_800, 5400],
  404: [450, 900, 450],
  500: [150, 300, 150],
})

test.each([
  BY_STATUS,
  labeled('code,count', { 200: [6000, 11_400, 6000], 503: [undefined, 600] }),
  labeled('status,request_count', { '2xx': [5700, 11_400, 2400], '4xx': [60, 360, 3360], '5xx': [240, 240, 240] }),
  labeled('code,requests_total', { 200: [0, 6000, 18_000, 24_000], 500: [7, 7, 7, 7] }),
  labeled('shard,orders', { 1: [60, 150, 70], 2: [40, 50, 30] }),
  labeled('instance,orders_per_minute', { '10.0.0.1:80': [3000, 9000, 1200], '10.0.0.2:80': [3000, 3000, 4800] }),
  labeled('method,code,port,rps', {
    'GET,200,80': [50, 99, 70],
    'GET,200,443': [30, 71, 5],
    'GET,404,80': [20, 30, 25],
  }),
])('a numeric column that tells rows apart names a series: %j', (text) => {
  expect(load(text)).toBe(RIGHT)
})

test('a status code selects its series', () => {
  expect(load(BY_STATUS, '404')).toBe('0:7.5,60:15,120:7.5')
})

test('a measurement names no series', () => {
  expect(load('seconds,latency,rps\n0,5,100\n0,6,101\n60,5,200\n60,6,201\n120,5,100\n120,6,99')).toBe(RIGHT)
})

test.each([BY_STATUS, 'seconds,count\n0,6000\n60,12000\n120,6000'])(
  'an export that is pasted twice counts once: %j',
  (text) => {
    expect(load(`${text}\n${text}`)).toBe(RIGHT)
    expect(load(text + text.slice(text.indexOf('\n')))).toBe(RIGHT)
  },
)

test.each([
  'seconds,count\n0,-1\n60,-2\n120,-3\n600,-4',
  'seconds,web_rps,api_rps\n0,-1,-2\n60,-3,-4',
  'seconds,count\n0,5\n0,5',
])('an import that keeps no point is an error: %j', (text) => {
  expect(load(text)).toContain('No point could be read')
})
