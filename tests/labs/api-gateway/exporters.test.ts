import { expect, test } from 'vitest'
import { apiGateway } from '../../../src/labs/api-gateway/lab.ts'
import { exporterOf } from '../exporting.ts'
import { withTools } from '../with-tools.ts'

const lab = await withTools(apiGateway)

const exported = exporterOf(lab)

const plain = { userRate: 0, budget: 'none' }

test.each([{ tries: 1 }, { retryOn: 'noAnswer' }])('NGINX cannot stand in for a breaker with %o', (set) => {
  expect(exported('nginx', { ...plain, ...set }).limitations).toEqual([expect.stringContaining('max_fails')])
})

test('NGINX can eject a failing backend if it retries 5xx responses', () => {
  expect(exported('nginx', plain).limitations).toEqual([])
})

test.each(['nginx', 'kong'])('%s reports that it has no retry budget', (key) => {
  expect(exported(key).limitations).toContainEqual(expect.stringContaining('no retry budget'))
})

test.each(['nginx', 'envoy', 'kong'])('%s keeps the name of an imported upstream', async (key) => {
  const { text } = exported(key, {}, 'orders')
  const result = await lab.importers![0]!.read(text)
  expect(text).toMatch(/(upstream|name:) orders/)
  expect(exported(key, {}, 'failed' in result ? undefined : result.names?.[0]).text).toBe(text)
})
