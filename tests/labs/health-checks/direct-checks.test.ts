import { expect, test } from 'vitest'
import { defaults } from '../../../src/contract/param.ts'
import { healthChecks as coreHealthChecks } from '../../../src/labs/health-checks/lab.ts'
import type { HealthParams } from '../../../src/labs/health-checks/params/index.ts'
import { withTools } from '../with-tools.ts'
import { play, read } from './run.ts'

const healthChecks = await withTools(coreHealthChecks)

const slow = { liveReads: 'critical', readyReads: 'own', db: 'slow', slowLatency: 3000 } as const

test.each<[string, Partial<HealthParams>, boolean]>([
  ['cached results', { liveTimeout: 1000 }, false],
  ['a direct query and a timeout of 1 s', { checkMode: 'parallel', liveTimeout: 1000 }, true],
  ['a direct query and a timeout of 10 s', { checkMode: 'parallel', liveTimeout: 10_000 }, false],
  ['a liveness probe that checks only the process', { checkMode: 'parallel', liveReads: 'own' }, false],
  ['a check timeout of 2 s', { checkMode: 'parallel', liveTimeout: 10_000, dbTimeout: 2000 }, true],
  ['two slow checks in parallel within 5 s', { checkMode: 'parallel', liveTimeout: 5000, api: 'slow' }, false],
  ['two slow checks in sequence within 5 s', { checkMode: 'sequential', liveTimeout: 5000, api: 'slow' }, true],
  ['a slow dependency that is not critical', { checkMode: 'parallel', db: 'up', cache: 'slow' }, false],
])('restarts when a query takes 3 s, with %s', (_, set, restarts) => {
  const run = play(60_000, { ...slow, ...set })
  expect(read(run, 'restarts') >= 9).toBe(restarts)
  expect(read(run, 'restarts') > 0).toBe(restarts)
})

test('a readiness probe that queries a slow database removes every replica without a restart', () => {
  const run = play(60_000, { ...slow, liveReads: 'own', readyReads: 'critical', checkMode: 'sequential' })
  expect([read(run, 'available'), read(run, 'restarts')]).toEqual([0, 0])
})

test.each([
  ['spring', 'sequential'],
  ['aspNet', 'parallel'],
] as const)('the %s export says so unless the simulation ran its checks the same way', (key, checkMode) => {
  const { limitations } = healthChecks.exporters.find((exporter) => exporter.key === key)!
  const values = defaults(healthChecks.params)
  expect(limitations?.(values).join()).toContain('during each probe')
  expect(limitations?.({ ...values, checkMode })).toEqual([])
})
