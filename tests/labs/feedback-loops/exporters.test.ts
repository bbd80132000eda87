import { expect, test } from 'vitest'
import { feedbackLoops } from '../../../src/labs/feedback-loops/lab.ts'
import { exporterOf } from '../exporting.ts'
import { withTools } from '../with-tools.ts'

const lab = await withTools(feedbackLoops)

const exported = exporterOf(lab)

test('Envoy limits the requests at the service, up to the simulated queue capacity', () => {
  expect(exported('envoy').text).toContain('- max_requests: 240\n')
  expect(exported('envoy', { room: 100 }).text).toContain('- max_requests: 100\n')
})

test('Envoy’s full jitter has the simulated mean delay', () => {
  expect(exported('envoy', { tryAfter: 500 }).text).toContain('base_interval: 1s, max_interval: 1s')
})

test('a fractional gRPC timeout has nine decimal places', () => {
  expect(JSON.parse(exported('grpc', { timeout: 500, late: 'none' }).text).methodConfig[0].timeout).toBe('0.500000000s')
})

test.each(['envoy', 'grpc', 'nginx', 'hpa'])('%s cannot express client-side throttling', (key) => {
  expect(exported(key, { late: 'less' }).limitations).toContainEqual(expect.stringContaining('throttling'))
})
