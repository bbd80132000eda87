import { describe, expect, test } from 'vitest'
import { serializeTrace } from '../../../src/contract/trace.ts'
import { readLoad } from '../../../src/formats/load/load.ts'
import { readHpa } from '../../../src/labs/autoscaling/importers/manifest.ts'

/** Returns a load as `seconds:rate` pairs, and its notices as one text. */
function read(text: string): { readonly load: string; readonly notices: string } {
  const result = readLoad(text)
  if ('failed' in result) throw new Error(result.failed)
  return { load: serializeTrace(result.trace), notices: result.notices.join('\n') }
}

/** A table with one row per minute. */
const perMinute = (name: string, ...values: readonly (number | string)[]): string =>
  [`seconds,${name}`, ...values.map((value, i) => `${60 * i},${value}`)].join('\n')

describe('counters', () => {
  test.each([
    ['request_count', [600, 1200, 900, 1500], '0:10,60:20,120:15,180:25'],
    ['request_count', [600, 1200, 300, 1500], '0:10,60:20,120:5,180:25'],
    ['request_count', [600, 600], '0:10,60:10'],
    ['http_requests_total', [600, 1200, 900, 1500], '0:10,60:20,120:15,180:25'],
    ['Total requests', [600, 120, 900, 60], '0:10,60:2,120:15,180:1'],
  ])('%s with the values %j is a count per interval', (name, values, load) => {
    expect(read(perMinute(name, ...values))).toEqual({
      load,
      notices: expect.stringContaining(`“${name}” was treated as a request count per interval of 1 min`),
    })
  })

  test('a reset is reported with its line', () => {
    expect(read(perMinute('requests_total', 600, 1200, 300))).toEqual({
      load: '0:10,60:5',
      notices: expect.stringContaining('first at line 4'),
    })
  })

  test('a slight dip in a sum of counters is not a spike of load', () => {
    const values = Array.from({ length: 20 }, (_, i) => 90_000 + 600 * i - (i > 9 ? 2000 : 0))
    expect(read(perMinute('requests_total', ...values)).load).toMatch(/^(\d+:10,?){18}$/)
  })
})

describe('stated units', () => {
  test.each([
    ['requests_per_minute', '0:100,60:200'],
    ['requestsPerMinute', '0:100,60:200'],
    ['req-per-min', '0:100,60:200'],
    ['api_rpm', '0:100,60:200'],
    ['orders/min', '0:100,60:200'],
    ['Requests per 5 minutes', '0:20,60:40'],
    ['hits_per_10s', '0:600,60:1200'],
    ['sum(rate(http_requests_total[5m])) * 60', '0:100,60:200'],
  ])('%s is converted, with a notice', (name, load) => {
    expect(read(perMinute(name, 6000, 12_000))).toEqual({
      load,
      notices: expect.stringContaining(`“${name}” was divided`),
    })
  })

  test('nothing is assumed if both units are stated', () => {
    expect(read(perMinute('requests_per_second', 5, 6))).toEqual({ load: '0:5,60:6', notices: '' })
    expect(read('elapsed_minutes,rps\n0,5\n1,6')).toEqual({ load: '0:5,60:6', notices: '' })
    expect(read('time_min,rps\n0,5\n1,6')).toEqual({ load: '0:5,60:6', notices: '' })
  })

  test('a unit in both the header and the cells is applied once', () => {
    expect(read(perMinute('Requests/min', '600 req/min', '1200 req/min')).load).toBe('0:10,60:20')
  })

  test('a concurrency gauge is not added to the requests', () => {
    expect(read(perMinute('requests,requests_in_flight', '5,100', '6,100')).load).toBe('0:5,60:6')
  })
})

describe('assumed units', () => {
  test.each(['value', 'requests', 'web'])('the column %s is named, with the way to import counts', (name) => {
    const table = (header: string): string => `timestamp,${header}\n2025-03-01 10:00,600\n2025-03-01 10:05,900`
    expect(read(table(name))).toEqual({
      load: '0:600,300:900',
      notices:
        `“${name}” was treated as requests per second, because no unit is given. ` +
        'If the values are counts per row, name the column “count”.',
    })
    expect(read(table('count')).load).toBe('0:2,300:3')
  })

  test('a time column without a unit is named', () => {
    expect(read('t,rps\n0,5\n1,6').notices).toContain('“t” was treated as seconds')
  })

  test('many series share one notice', () => {
    const pods = Array.from({ length: 50 }, (_, i) => `pod${i}`)
    const { notices } = read(perMinute(pods.join(), pods.map(() => 1).join(), pods.map(() => 2).join()))
    expect(notices.split('\n')).toEqual([
      expect.stringContaining('50 series were added up'),
      expect.stringContaining('“pod0”, “pod1”, “pod2” and 47 more were treated as requests per second'),
    ])
  })
})

describe('JSON without column names', () => {
  test('a Grafana frame without a schema is read by column', () => {
    expect(read('{"results":{"A":{"frames":[{"data":{"values":[[0,60000],[52,60]]}}]}}}')).toEqual({
      load: '0:52,60:60',
      notices: expect.stringContaining('time in milliseconds'),
    })
  })

  test('two long arrays are times and values', () => {
    expect(read('[[0,60,120],[5,6,7]]').load).toBe('0:5,60:6,120:7')
  })

  test('rows use the column names beside them', () => {
    expect(read('{"columns":["seconds","users","rpm"],"values":[[0,9,60],[60,9,120]]}').load).toBe('0:1,60:2')
  })
})

describe('request logs', () => {
  const header = 'timeStamp,elapsed,label,responseCode,responseMessage'
  const transaction = (samples: number): string =>
    `1714557600100,95,Checkout,200,"Number of samples in transaction : ${samples}, number of failing samples : 0"`

  test('a JMeter transaction row is not another request', () => {
    expect(read([header, '1714557600100,95,Pay,200,OK', transaction(1)].join('\n'))).toEqual({
      load: '0:1',
      notices: expect.stringContaining('transaction rows (1) were skipped'),
    })
  })

  test('JMeter transaction rows alone count as their samples', () => {
    expect(read([header, transaction(3)].join('\n')).load).toBe('0:3')
  })

  test('Gatling requests are found after any number of users', () => {
    const users = 'USER\tbuyers\tSTART\t1714557600000\n'.repeat(400)
    expect(read(`${users}REQUEST\t\thome\t1714557600100\t1714557600250\tOK\t `).load).toBe('0:1')
    expect(readLoad(users)).toEqual({ failed: 'This Gatling log has no REQUEST lines.' })
  })
})

describe('autoscaler metrics', () => {
  const hpa = (name: string) =>
    readHpa(`apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
spec:
  scaleTargetRef: { name: web }
  maxReplicas: "10"
  metrics: [{ type: Pods, pods: { metric: { name: ${name} }, target: { type: AverageValue, averageValue: 120 } } }]`)

  test.each([
    ['http_requests', 120, 'http_requests (pods) was interpreted as requests per second'],
    ['requests_per_minute', 2, 'requests_per_minute (pods) was divided by 60'],
    ['requests_in_flight', undefined, 'requests_in_flight (pods) is not supported'],
    ['active_connections', undefined, 'active_connections (pods) is not supported'],
  ])('%s gives a target of %s per second, with a notice', async (name, target, notice) => {
    const result = await hpa(name)
    expect('set' in result && result.set.hpaRequests).toBe(target)
    expect(result).toHaveProperty('notices', expect.arrayContaining([expect.stringContaining(notice)]))
  })

  test('a quoted maxReplicas is a number', async () => {
    expect(await hpa('requests_per_second')).toMatchObject({ set: { maxInstances: 10, hpaRequests: 120 }, notices: [] })
  })
})
