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

test.each([
  [columns('rps', 'qps'), 'rps'],
  [metricData({ Orders: SUMS, Payments: [1, 2, 3] }), 'Orders Sum 60'],
])('ambiguous columns are refused with the option that selects one (%#)', (text, name) => {
  expect(load(text)).toContain(`--import 'file#${name}'`)
  expect(load(text, name)).toBe(RIGHT)
  expect(load(columns('web', 'api'), name)).toContain('no column or series named')
})

test.each([
  ['window_start,rps,hour', '2026-03-01 10:58:00,100,10', '2026-03-01 10:59:00,200,10', '2026-03-01 11:00:00,100,11'],
  [
    'date,bucket,rps',
    ...['10:58', '10:59', '11:00'].map((at, i) => `2026-03-01,2026-03-01 ${at},${i === 1 ? 200 : 100}`),
  ],
  ['date,hour,minute,rps', '2026-03-01,23,58,100', '2026-03-01,23,59,200', '2026-03-02,0,0,100'],
])('each row under %s has its own time', (...rows) => {
  expect(load(rows.join('\n'))).toBe(RIGHT)
})

test('a table in which most times repeat is refused', () => {
  expect(load('hour,rps\n1,5\n1,6\n2,7\n2,8')).toContain('Most rows have the same time')
})
