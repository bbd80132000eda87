import { expect, test } from 'vitest'
import { rateLimiting as coreRateLimiting } from '../../../src/labs/rate-limiting/lab.ts'
import type { LimiterParams } from '../../../src/labs/rate-limiting/params/index.ts'
import { runChallenge } from '../../course/check/runs.ts'
import { withTools } from '../with-tools.ts'

const rateLimiting = await withTools(coreRateLimiting)

const challenge = rateLimiting.challenges.find(({ key }) => key === 'distributed')

/** Measures the distributed challenge with its first seed. */
const tried = (set: Partial<LimiterParams>) =>
  runChallenge(rateLimiting as never, challenge as never, set, challenge?.seeds[0] ?? NaN)

test('four gateways within 1%: neither the limit alone nor a single fix is enough', () => {
  expect(tried({ limit: 200 }).passed).toBe(false)
  expect(tried({ limit: 200, order: 'atomic' }).passed).toBe(false)
  expect(tried({ limit: 200, clock: 'server' }).passed).toBe(false)
})

test('four gateways within 1%: lowering the limit without fixing the race and clock loses throughput', () => {
  for (const limit of [185, 160, 140]) {
    for (const set of [{}, { order: 'atomic' }, { clock: 'server' }] as const) {
      const [max, admitted] = tried({ limit, ...set }).goals
      expect(max?.passed && admitted?.passed, `${limit} ${JSON.stringify(set)}`).toBe(false)
    }
  }
})

test('four gateways within 1%: add-then-remove also stays within the limit', () => {
  expect(tried({ limit: 200, order: 'addThenRemove', clock: 'server' }).passed).toBe(true)
})
