import { expect, test } from 'vitest'
import { findImports } from '../../../src/app/features/sharing/import/find-importers.ts'

test.each([
  ['kind: Deployment\nspec:\n    replicas: 2\n  paused: true\n', /Line \d is not valid YAML/],
  ['strategy: rollingUpdate: maxSurge: 1', /a nested key cannot be on the same line/],
  ['{\n  "a": 1\n  "b": 2\n}', /Line 3 is not valid JSON/],
  ['apiVersion: coordination.k8s.io/v1\nkind: Lease\nspec:\n  leaseDurationSeconds: 30', /leader election flags/],
])('the page says why no lab reads %j', async (text, message) => {
  expect(await findImports([new File([text], 'pasted.txt')])).toMatch(message)
})
