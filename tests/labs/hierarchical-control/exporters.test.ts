import { expect, test } from 'vitest'
import { hierarchicalControl } from '../../../src/labs/hierarchical-control/lab.ts'
import { exporterOf } from '../exporting.ts'
import { withTools } from '../with-tools.ts'

const lab = await withTools(hierarchicalControl)

const exported = exporterOf(lab)

test('four Envoy cells together stay within the budget and use at least 97% of it', () => {
  for (let budget = 100; budget <= 1000; budget += 50) {
    const [, tokens, interval] = /tokens_per_fill: (\d+)\s+fill_interval: ([\d.]+)s/.exec(
      exported('envoy', { budget }).text,
    )!
    const total = (4000 * Number(tokens)) / Math.round(1000 * Number(interval))
    expect(total).toBeLessThanOrEqual(budget)
    expect(total).toBeGreaterThan(0.97 * budget)
  }
})

test('Doorman’s resources end with the catch-all entry that its server requires', () => {
  expect(exported('doorman').text.match(/(?<=identifier_glob: ).*/g)).toEqual(['database', '"*"'])
})

test.each([
  ['handed', ['doorman']],
  ['own', ['envoy', 'quota']],
  ['central', ['global']],
])('only matching targets express the %s strategy', (way, expected) => {
  const keys = lab.exporters.map(({ key }) => key)
  expect(keys.filter((key) => exported(key, { way, alone: 'stop' }).limitations.length === 0)).toEqual(expected)
})
