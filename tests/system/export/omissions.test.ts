import { describe, expect, test } from 'vitest'
import type { Field, Section } from '../../../src/system/format/field.ts'
import { callSection, serviceSection, trafficSection } from '../../../src/system/format/fields.ts'
import { parseSystem } from '../../../src/system/format/parse.ts'
import { listSettings } from '../../../src/system/format/settings.ts'
import type { FieldValue } from '../../../src/system/format/values.ts'
import { exporterOf } from '../../labs/exporting.ts'
import { compile } from '../run.ts'

const policy = 'timeout: 400ms, retry: { attempts: 4, backoff: 100ms, maxBackoff: 300ms, budget: 30% }'
const SPEC = `
traffic: { to: web, rate: 200, ${policy} }
services:
  web:
    replicas: 2
    rateLimit: { rate: 400 }
    calls:
      api: { ${policy}, breaker: { profile: resilience4j, minimumCalls: 40 }, cache: { ttl: 1s, server: search } }
      db: { timeout: 1s, stage: 2, batch: 2, outlierDetection: {}, breaker: { profile: polly } }
      mail: { breaker: { profile: gobreaker } }
      search: { breaker: { profile: resilience4j, window: 20s } }
  api:
    replicas: 3
    workers: 4
    cpuTime: 5ms
    warmup: { duration: 20s, slowdown: 2 }
    cores: 1
    cpuRequest: 0.25
    startupTime: 20s
    rateLimit: { rate: 300 }
    loadShedding: { policy: codel }
    endpointDelay: 2s
    preStop: 3s
    terminationGracePeriod: 40s
    autoscaler: { min: 2, max: 8, metricDelay: 15s }
    startupProbe: {}
    maxConnections: 100
    idleTimeout: 5s
    pools: { db: {} }
    memory: { limit: 1Gi, perRequest: 2Mi }
    readinessProbe: {}
    livenessProbe: {}
    rollingUpdate: {}
  db: { rateLimit: { rate: 300 } }
  mail: {}
  search: {}
`
const lab = compile(SPEC)
const exported = exporterOf(lab)
const settings = listSettings(parseSystem(SPEC).spec!)

const listFields = ({ fields, sections = {} }: Section): readonly Field[] => [
  ...Object.values(fields),
  ...Object.values(sections).flatMap(listFields),
]

/** Returns values that differ from the current one and from the format's default. */
function listAlternatives(field: Field, value: FieldValue): readonly (string | number | boolean)[] {
  if (field.kind === 'switch') return [!value]
  if (field.kind === 'choice') return Object.keys(field.options).filter((option) => option !== value)
  if (field.kind === 'amount') return [0.5]
  const current = Number(value)
  return [field.kind === 'ratio' ? current + 0.2 : Math.min(field.max - 1, 2 * current || 2000)]
}

const withoutComments = (text: string): string => text.replace(/(^|\s)(#|\/\/) .*$/gm, '').trim()

function listNamed(text: string): readonly string[] {
  const header = text.slice(0, text.indexOf('Exported from')).replace(/\n(#|\/\/) /g, ' ')
  return /Settings that this file omits: (.*)\./.exec(header)?.[1]?.split(', ') ?? []
}

test('the system below has every field of the format', () => {
  const used = new Set(settings.map(({ field }) => field))
  const missing = [trafficSection, serviceSection, callSection].flatMap(listFields).filter((field) => !used.has(field))
  expect(missing.map(({ label }) => label)).toEqual([])
})

describe.each(lab.exporters)('$key', ({ key: format, scope }) => {
  test('changes with each setting of its service or call, or names it as omitted', () => {
    const before = withoutComments(exported(format).text)
    const lost = settings
      .filter((setting) => setting.scope === scope && setting.key in lab.params)
      .flatMap(({ field, key, value }) =>
        listAlternatives(field, value).flatMap((alternative) => {
          const { text } = exported(format, { [key]: alternative })
          const path = key.slice(`${scope}.`.length)
          const isNamed = listNamed(text).some((name) => name === path || path.startsWith(`${name}.`))
          // The format's default is not named, and Envoy's only jitter needs no field.
          const isImplied = alternative === field.default || (alternative === 'full' && /envoy|istio/.test(format))
          return isNamed || isImplied || withoutComments(text) !== before ? [] : [`${path}: ${alternative}`]
        }),
      )
    expect(lost).toEqual([])
  })
})

test('a header names changed settings and whole mechanisms, but no defaults', () => {
  const set = { 'web.calls.api.balancer': 'random' }
  expect(listNamed(exported('web.calls.api.retry.resilience4j', set).text)).toEqual([
    'balancer',
    'retry.budget',
    'breaker',
    'cache',
  ])
  expect(exported('mail.deployment').text).not.toContain('omits')
})

test('each traffic source names only its own settings', () => {
  const two = compile(
    'traffic: [{ to: a, rate: 1, timeout: 1s }, { to: a, rate: 1, latency: 5ms }]\nservices: { a: {} }',
  )
  expect(listNamed(exporterOf(two)('traffic.retry.envoy').text)).toEqual(['rate'])
})
