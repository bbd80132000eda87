import { describe, expect, test } from 'vitest'
import { defaults } from '../../../src/contract/param.ts'
import { type SearchProgress, searchForViolation } from '../../../src/experiment/search.ts'
import { distributedLock } from '../../../src/labs/distributed-lock/lab.ts'
import type { LockParams } from '../../../src/labs/distributed-lock/params/index.ts'
import { withTools } from '../with-tools.ts'

const lab = await withTools(distributedLock)

const [sought] = lab.searches ?? []

/** Runs the violation search and returns its result. */
function runSearch(set: Partial<LockParams>, runs: number): SearchProgress | undefined {
  if (!sought) throw new Error('the lab has no search')
  const params = { ...defaults(lab.params), ...set }
  return [...searchForViolation(lab as never, sought as never, params, 1, runs)].at(-1)
}

describe('the search for a violation', () => {
  test('finds and minimizes one without fencing', () => {
    const { found } = runSearch({ fencing: 'none' }, 200) ?? {}
    expect(found?.scenario.acts.length).toBeLessThanOrEqual(2)
  })

  test.each(['stamped', 'published'] as const)('finds none when new tokens are %s', (fencing) => {
    expect(runSearch({ fencing }, 120)).toEqual({ runs: 120 })
  })

  test('finds one with highest-seen fencing', () => {
    expect(runSearch({ fencing: 'maxSeen' }, 400)?.found).toBeDefined()
  })
})
