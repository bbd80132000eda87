import { expect, test } from 'vitest'
import { defaults } from '../../../src/contract/param.ts'
import { getUtilization } from '../../../src/labs/rate-limiting/model/utilization.ts'
import { type LimiterParams, params } from '../../../src/labs/rate-limiting/params/index.ts'

const usual = { ...defaults(params), pattern: 'none', background: 12, refill: 10, limit: 20, window: 5000 }

test.each<[Partial<LimiterParams>, number]>([
  [{ focus: 'gcra' }, 1.2],
  [{ focus: 'tokenBucket', cost: 2 }, 2.4],
  [{ focus: 'fixedWindow' }, 3],
  [{ focus: 'fixedWindow', pattern: 'bursts', patternCalls: 40, patternEvery: 10_000 }, 4],
  [{ focus: 'slidingLog', users: 6 }, 0.5],
  [{ focus: 'slidingLog', users: 2, inequality: 1 }, 2],
  [{ focus: 'slidingLog', users: 6, addresses: 2, countBy: 'address' }, 1.5],
  [{ focus: 'distributed', order: 'alone', gateways: 4 }, 0.75],
  [{ focus: 'hybrid', users: 6, hybridAddress: 360 }, 2],
  [{ focus: 'gates', users: 6, globalRate: 8 }, 1.5],
  [{ focus: 'gates', tierLimits: 'custom' }, 12],
  [{ limiting: false }, 0],
])('with %o, the load is %d times the sustained rate', (set, expected) => {
  expect(getUtilization({ ...usual, ...set } as LimiterParams)).toBeCloseTo(expected)
})
