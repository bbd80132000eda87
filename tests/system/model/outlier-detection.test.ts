import { describe, expect, test } from 'vitest'
import { describeAct } from '../../../src/contract/display/text.ts'
import { parseSystem } from '../../../src/system/format/parse.ts'
import { importMechanisms } from '../../../src/system/import/index.ts'
import { system } from '../../../src/system/lab.ts'
import { exporterOf } from '../../labs/exporting.ts'
import { caption, why } from '../analysis/explained.ts'
import { imported } from '../import/imported.ts'
import { observe } from '../observe.ts'
import { compile, start } from '../run.ts'

const yaml = (call: string, faults: string, { api = 'replicas: 4', callers = 1 } = {}): string => `
traffic: { to: web, rate: 20, arrivals: constant }
services:
  web: { replicas: ${callers}, serviceTime: 0ms, calls: { api: { ${call} } } }
  api: { distribution: constant, ${api} }
faults: [${faults}]`

const failing = (replicas: number, rest = ''): string =>
  `{ at: 1010ms, service: api, errors: 100%, replicas: ${replicas}, ${rest} }`
const detection = (settings = ''): string => `outlierDetection: { maxEjectionPercent: 100%, ${settings} }`

describe('a fault of some replicas', () => {
  test('fails or slows their part of the traffic', () => {
    expect(start(yaml('', failing(1))).during(2000, 12_000, 'failed')).toEqual([200 / 4])
    const slow = yaml('timeout: 50ms', '{ at: 1s, service: api, slow: 10, replicas: 3 }')
    expect(start(slow).during(2000, 12_000, 'failed')).toEqual([(200 * 3) / 4])
    expect(caption(slow, 5000)).toContain('10× slower than usual in 3 of 4 replicas.')
  })

  test('ends when they are replaced, and a fault of all replicas replaces it', () => {
    const replaced = start(yaml('', `${failing(1)}, { at: 5s, service: api, deploy: true }`))
    expect(replaced.during(7000, 12_000, 'failed')).toEqual([0])
    const widened = start(yaml('', `${failing(1)}, { at: 5s, service: api, errors: 100% }`))
    expect(widened.during(7000, 12_000, 'failed')).toEqual([100])
  })

  test('is named on the timeline', () => {
    const lab = compile(yaml('', `${failing(2)}, { at: 5s, service: api, errors: 100% }`))
    expect(lab.plannedActs!.map((act) => describeAct(lab, act, {}))).toEqual([
      'api 100% errors, affected replicas: 2',
      'api 100% errors',
    ])
  })

  test('must be a slowdown or errors', () => {
    const { diagnostics } = system.derive!(yaml('', '{ at: 1s, service: api, crash: 1, replicas: 2 }'))
    expect(diagnostics).toMatchObject([{ line: 6, message: expect.stringContaining('applies only to') }])
  })
})

describe('outlier detection', () => {
  test('the nth ejection lasts n base times until the next sweep, and each costs the consecutive errors', () => {
    const run = observe(yaml(detection('baseEjectionTime: 10s, interval: 5s, maxEjectionTime: 30s'), failing(1)), 115)
    expect(run.times('web-api-outliers.returns')).toEqual([15, 40, 75, 110])
    expect([run.at('web.calls.api.ejections', 115), run.at('failed', 115)]).toEqual([5, 5 * 5])
  })

  test('each calling replica decides for itself', () => {
    const spec = yaml(detection(), failing(1), { callers: 5 })
    const run = start(spec).until(20_000)
    expect(['failed', 'web.calls.api.ejections', 'web.calls.api.ejected'].map((probe) => run.read(probe))).toEqual([
      5 * 5,
      5,
      1,
    ])
    expect(caption(spec, 20_000)).toMatch(/requests in 1 of 4 replicas\. .* ejected 1 of 4 replicas, in 5 of 5 callers/)
  })

  test.each([
    ['maxEjectionPercent: 10%', 0],
    ['maxEjectionPercent: 10%, alwaysEjectOneHost: true', 1],
    ['maxEjectionPercent: 49%', 1],
    ['maxEjectionPercent: 50%', 2],
  ])('with %s, %i of four replicas can be ejected', (settings, most) => {
    const run = start(yaml(`outlierDetection: { ${settings} }`, failing(3))).until(10_000)
    expect(run.read('web.calls.api.ejected')).toBe(most)
    expect(run.count('web-api-outliers.spares')).toBeGreaterThan(0)
  })

  test('below the panic threshold, ejected replicas are selected again', () => {
    const run = start(yaml(detection(), failing(3)), {
      acts: [{ at: 15_010, set: { 'web.calls.api.outlierDetection.panicThreshold': 0 } }],
    })
    expect(run.during(5000, 15_000, 'failed')).toEqual([150])
    expect(run.during(16_000, 26_000, 'failed')).toEqual([0])
    expect(['panics', 'calms'].map((part) => run.count(`web-api-outliers.${part}`))).toEqual([1, 1])
  })

  test('without panic mode, a short fault of all replicas becomes an outage as long as the ejection', () => {
    const spec = yaml(detection('panicThreshold: 0'), '{ at: 1s, for: 3s, service: api, errors: 100% }')
    const run = observe(spec, 45)
    expect([run.successRate(5, 39), run.successRate(41, 45)]).toEqual([0, 1])
    expect(caption(spec, 20_000)).toContain('Outlier detection from web to api has ejected 4 of 4 replicas.')
    expect(why(spec, 20_000, 'web-api-call.noReplica').join('\n')).toMatch(
      /had ejected every replica of api[\s\S]*Injected fault/,
    )
  })

  test('timeouts count, and a 429 does not', () => {
    const slow = yaml(`timeout: 50ms, ${detection()}`, '{ at: 1s, service: api, slow: 10, replicas: 1 }')
    expect(start(slow).until(10_000).read('failed')).toBe(5)
    const limited = start(yaml(detection(), '', { api: 'replicas: 4, rateLimit: { rate: 0 }' })).until(10_000)
    expect([limited.read('failed') > 150, limited.read('web.calls.api.ejections')]).toEqual([true, 0])
  })

  test('it hides a crashed replica until its endpoint is removed, and forgets it afterwards', () => {
    const crash = '{ at: 1010ms, for: 12s, service: api, crash: 1 }'
    const run = observe(yaml(detection(), crash, { api: 'replicas: 4, endpointDelay: 10s' }), 20)
    expect([10, 20].map((second) => run.at('web.calls.api.ejected', second))).toEqual([1, 0])
    expect(run.at('failed', 20)).toBe(5)
  })

  test('a restarted caller has no ejections', () => {
    const run = start(yaml(detection(), `${failing(1)}, { at: 5010ms, for: 10ms, service: web, crash: 1 }`))
    expect(run.during(5000, 45_000, 'web.calls.api.ejections')).toEqual([1])
    expect(run.count('web-api-outliers.returns')).toBe(0)
  })

  test('a pool connects only to the remaining replicas', () => {
    const spec = yaml(detection(), failing(1)).replace(
      'serviceTime: 0ms',
      'serviceTime: 0ms, pools: { api: { size: 2 } }',
    )
    expect(start(spec).until(20_000).read('failed')).toBe(5)
  })
})

test.each(['envoy', 'istio'])('the %s export imports as the same settings', async (format) => {
  const settings =
    'consecutiveErrors: 3, interval: 2500ms, baseEjectionTime: 12s, maxEjectionPercent: 40%, panicThreshold: 30%'
  const text = yaml(`outlierDetection: { ${settings} }`, '')
  const file = exporterOf(compile(text))(`web.calls.api.outlierDetection.${format}`).text
  const { report, service } = await imported(importMechanisms(file, yaml('', ''), 'web.calls.api'))
  expect(service('web').calls[0]!.outlierDetection).toEqual(
    parseSystem(text).spec!.services[0]!.calls[0]!.outlierDetection,
  )
  expect(report).not.toMatch(/Ignored.*outlier/i)
})

test('an Istio import has both the route’s retries and the rule’s outlier detection', async () => {
  const file = `kind: VirtualService
metadata: { name: api }
spec: { hosts: [api], http: [{ route: [{ destination: { host: api } }], retries: { attempts: 2, perTryTimeout: 1s } }] }
---
kind: DestinationRule
metadata: { name: api }
spec: { host: api, trafficPolicy: { outlierDetection: { consecutive5xxErrors: 7 } } }`
  const { report, service } = await imported(importMechanisms(file, yaml('', ''), 'web.calls.api'))
  expect(service('web').calls[0]).toMatchObject({
    retry: { attempts: 3 },
    outlierDetection: { consecutiveErrors: 7, maxEjectionPercent: 0.1, panicThreshold: 0 },
  })
  expect(report).not.toMatch(/Ignored.*(outlier|DestinationRule)/i)
})

test('the ejection time returns to its base while a replica stays healthy', () => {
  const call = detection('consecutiveErrors: 1, baseEjectionTime: 2s, interval: 500ms')
  const faults = ['1s', '20s'].map((at) => `{ at: ${at}, for: 300ms, service: api, errors: 100%, replicas: 1 }`)
  const run = start(yaml(call, faults.join(', ')))
  // A second ejection for twice the base time would last until after 24 s.
  expect([5000, 22_000, 23_000].map((time) => run.until(time).count('web-api-outliers.returns'))).toEqual([1, 1, 2])
})
