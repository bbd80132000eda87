import { expect, test } from 'vitest'
import { toFiles } from '../../../src/formats/syntax/project.ts'
import { indexWorkloads } from '../../../src/scenario/config/workload-index.ts'

const deployment = (name: string): string => `kind: Deployment\nmetadata: { name: ${name} }\n`

test.each(['shop', 'shop/proxy'])('the entry %s is read without the other workloads', (entry) => {
  const [file] = indexWorkloads(toFiles(['shop', 'cart'].map(deployment).join('---\n')))(entry)
  expect(file?.text).toBe(deployment('shop'))
})
