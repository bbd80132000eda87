import { expect, test } from 'vitest'
import { checkTask } from '../../../src/course/check/task-check.ts'
import { rateLimiting as lab } from '../../../src/labs/rate-limiting/lab.ts'
import { loadCodingTask } from '../../../src/labs/task-catalog.ts'

const task = (await loadCodingTask(lab.id))!
await lab.designSlot!.code!.load()

const check = (design: string) => checkTask(lab, task, { design })
const limiter = (body: string): string => `export class TokenBucket {\n  allow(key, now) {\n    ${body}\n  }\n}`

test('a broken rule lists the calls up to the wrong one, and opens its event', () => {
  const { calls = [], run } = check(limiter('return true'))
  expect(calls.map(({ call, result, expected }) => [call, result, expected])).toEqual([
    ['constructor({ capacity: 4, refillRate: 2 })', '', undefined],
    ...Array.from({ length: 4 }, () => ['allow("user-1", 100, 1)', 'true', undefined]),
    ['allow("user-1", 100, 1)', 'true', 'false'],
  ])
  expect(run).toMatchObject({ position: { time: 100 }, end: 3000, scenario: { params: { capacity: 4 } } })
})

test('an exception fails the rule whose run it stops, with its line', () => {
  const verdict = check(limiter("if (now > 1000) throw new Error('late'); return (this.n = (this.n ?? 0) + 1) <= 4"))
  expect(verdict).toMatchObject({
    passed: false,
    isHalted: true,
    failed: 1,
    line: 3,
    run: { position: { time: 1200 } },
  })
  expect(verdict.text).toContain('late')
})

test.each([
  ['a syntax error', limiter('return )'), /Line 3/],
  ['an empty text', '', /TokenBucket/],
  ['Mermaid', 'stateDiagram-v2\n  [*] --> Ready', /Line \d/],
  ['oversized code', '// long\n'.repeat(5000), /more than 20,000 characters/],
])('%s breaks no particular rule', (_, source, says) => {
  const { passed, failed, text } = check(source)
  expect([passed, failed]).toEqual([false, undefined])
  expect(text).toMatch(says)
})
