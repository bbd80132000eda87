import { expect, test } from 'vitest'
import { formatGuard } from '../../src/contract/display/guard-text.ts'
import { formatParamValue, formatScope, markerLabel, qualifiedLabel } from '../../src/contract/display/text.ts'
import { weaknessTopics } from '../../src/system/drills/drill.ts'
import { statusMachine } from '../../src/system/model/machines/status.ts'
import { compile, start } from './run.ts'

const lab = compile({
  traffic: { to: 'web', rate: 10 },
  services: { web: { label: 'Shop front', calls: ['db'] }, db: { label: '{factor} **DB**' } },
})

test.each([
  ['web.calls.db.timeout', 'None'],
  ['web.workers', 'Unlimited'],
  ['web.queue', 'Unlimited'],
  ['web.replicas', '1 instance'],
])('the default of %s is shown as “%s”', (key, text) => {
  expect(formatParamValue(lab.params[key], lab.params[key].default)).toBe(text)
})

test('services and calls are named by their labels, as in the graph', () => {
  expect(['traffic', 'web', 'web.calls.db'].map((scope) => formatScope(lab, scope))).toEqual([
    'Clients',
    'Shop front',
    'Shop front → {factor} **DB**',
  ])
  expect(qualifiedLabel(lab.acts['web.slow']!)).toBe('Shop front: Slow down')
})

test('a marker uses the name if the label would be read as a template', () => {
  const labels = ['web.slow', 'db.slow'].map((name) => markerLabel(lab, { at: 0, do: name }, {}))
  expect(labels).toEqual(['Shop front 10× slower', 'db 10× slower'])
})

test('the status guard is a sentence with values, and is not repeated with operand names', () => {
  const part = lab.partRegistry.texts.find(({ description }) => description === statusMachine.edges.fails.description)!
  expect(formatGuard(lab, part, [3, 10, 250, 7], {})).toEqual({
    numbers: '3 of 10 requests succeeded in time in the last second, with a mean latency of 250 ms and 7 in flight',
  })
})

test('the chart of a crashed service shows the attempts that its callers could not send', () => {
  const run = start({
    traffic: { to: 'web', rate: 50 },
    services: { web: { calls: ['db'] }, db: {} },
    faults: [{ at: '1s', service: 'db', crash: 1 }],
  })
  const { series } = run.lab.charts.find(({ key }) => key === 'db.responses')!
  const shown = Object.fromEntries(series.map(({ label, probe }) => [label, run.until(10_000).read(probe)]))
  expect(shown['not sent by web']).toBeGreaterThan(400)
  expect(shown['not sent by web']! + shown['failed']!).toBe(run.read('web.failed'))
})

test('the chart of a service shows no success while all its responses come too late', () => {
  const run = start({
    traffic: { to: 'web', rate: 5 },
    services: {
      web: { calls: { db: { timeout: '50ms' } } },
      db: { serviceTime: '200ms', distribution: 'constant' },
    },
  })
  const { series } = run.lab.charts.find(({ key }) => key === 'db.responses')!
  const shown = Object.fromEntries(series.map(({ label, probe }) => [label, run.until(10_000).read(probe)]))
  expect(shown['succeeded']).toBe(0)
  expect(shown['too late for the caller']).toBeGreaterThan(20)
})

test.each([
  ['pools', 'pools:'],
  ['queues', 'queues:'],
] as const)('a drill about %s leads to an example that has them', (topic, key) => {
  const example = lab.presets.find((preset) => preset.key === weaknessTopics[topic].example)
  expect(JSON.stringify(example?.params)).toContain(key)
})
