import { expect, test } from 'vitest'
import { run } from '../../../src/api/index.ts'
import { findFixes } from './first-fix.ts'

const HANG = '{ at: 10s, for: 20s, service: payments, slow: 1000 }'

const shop = (call: string, faults: string): string => `traffic: { to: web, rate: 20 }
services:
  web: { calls: { api: {}, payments: { ${call} } } }
  api: { calls: [database] }
  database: {}
  payments: {}
faults: [${faults}]`

test.each([
  ['have no timeout', '', HANG],
  ['may wait for 1 min', 'timeout: 60s', HANG],
  [
    'have no timeout',
    '',
    '{ at: 10s, set: { payments.serviceTime: 10s } }, { at: 30s, set: { payments.serviceTime: 10ms } }',
  ],
])(
  'calls to a hung dependency that %s are named, and get a timeout with a fallback: %s %s',
  async (limit, call, faults) => {
    const system = shop(call, faults)
    const { story } = await run({ system }, { jobs: 1 })
    expect(story!.periods[0]!.weaknesses).toMatchObject([
      { text: `calls from web to payments ${limit}, and web has no fallback for payments`, removed: 1 },
    ])
    expect((await findFixes(system, { seeds: 1, screen: true })).fallback).toMatchObject({
      verdict: 'resolves',
      set: { 'web.calls.payments.optional': true, 'web.calls.payments.timeout': expect.any(String) },
    })
  },
)

test('a hung database gets a timeout and a fallback in front of its service', async () => {
  const system = shop('', HANG.replace('payments', 'database')).replace('rate: 20', 'rate: 5')
  const { story } = await run({ system }, { jobs: 1 })
  expect(story!.periods[0]!.weaknesses[0]!.text).toContain('calls from web to api have no timeout')
  expect((await findFixes(system, { seeds: 1, screen: true })).fallback).toMatchObject({
    verdict: 'resolves',
    set: { 'web.calls.api.optional': true },
  })
})

test('a missing timeout is named before the workers that it exhausts', async () => {
  const system = shop('', HANG.replace('1000', '500')).replace('web: {', 'web: { workers: 8,')
  const { story } = await run({ system }, { jobs: 1 })
  expect(story!.periods[0]!.weaknesses.map(({ text }) => text)).toEqual([
    expect.stringContaining('calls from web to payments have no timeout'),
    'web has only 8 workers per replica',
  ])
})

test('a dependency that fails at once is not blamed on a missing timeout', async () => {
  const { story } = await run({ system: shop('', HANG.replace('slow: 1000', 'errors: 100%')) }, { jobs: 1 })
  expect(story!.periods[0]!.weaknesses).toMatchObject([{ text: 'web has no fallback for payments' }])
})
