import { expect, test } from 'vitest'
import { loadExampleTraces } from '../../../src/app/features/builder/system/import/examples.ts'
import { start } from '../run.ts'
import { imported, importTopology } from './imported.ts'

const traces = await (await loadExampleTraces()).text()

test('the example traces give the shop that recorded them', async () => {
  const { calls, names, service, spec } = await imported(importTopology(traces))
  expect(names.toSorted()).toEqual(['catalog', 'mailer', 'orders', 'payments', 'postgresql-shop', 'web'])
  expect(calls.toSorted()).toEqual([
    'catalog>postgresql-shop',
    'orders>catalog',
    'orders>payments',
    'orders>postgresql-shop',
  ])
  expect(spec.traffic.map(({ operation }) => operation)).toEqual(['GET-product', 'POST-checkout'])
  expect(spec.traffic.reduce((sum, { observed }) => sum + observed!.rate!, 0)).toBeCloseTo(5, 0)
  expect(spec.queues).toMatchObject([{ name: 'receipts', consumer: 'mailer' }])
  expect(service('orders').calls[0]).toMatchObject({ to: 'catalog', repeat: 3 })
  expect(service('catalog').calls[0]!.probability).toBeCloseTo(0.6, 1)
})

test('the example traces run healthy', async () => {
  const run = start((await imported(importTopology(traces))).text)
  for (let time = 1000; time <= 120_000; time += 1000)
    expect(run.until(time).simulation.world).toHaveProperty('status', 'healthy')
  expect(run.read('successRate')).toBe(1)
})

test('the example traces name no address, user or path of the machine that recorded them', () => {
  expect(traces).not.toMatch(/\d+\.\d+\.\d+\.\d+|:\/\/|localhost|"(?:host|process|os|server|client|network)\.|user/)
})
