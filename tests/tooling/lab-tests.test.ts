import { expect, test } from 'vitest'
import { listSharedTestFiles } from '../../src/tooling/lab-tests.mjs'

const files = listSharedTestFiles('gossip')

test.each([
  ['imports the catalog', 'tests/app/charts/timeline.test.tsx', true],
  ['imports it through another module', 'tests/tasks/challenge/verdicts.test.ts', true],
  ['imports the lab', 'tests/compatibility/work-links.test.ts', true],
  ['imports every lab’s tasks', 'tests/tasks/break-it.test.ts', true],
  ['names the lab in a command', 'tests/cli/lab-story.test.ts', true],
  ['is the lab’s own', 'tests/labs/gossip/contract.test.ts', false],
  ['is another lab’s', 'tests/labs/hysteresis/contract.test.ts', false],
  ['loads no lab', 'tests/base/units.test.ts', false],
])('a file that %s (%s) is among a lab’s shared tests: %s', (_, file, expected) => {
  expect(files.includes(file)).toBe(expected)
})
