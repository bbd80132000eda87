import { expect, test } from 'vitest'
import { run } from '../../../src/api/index.ts'
import { writeParams } from '../../../src/system/format/write.ts'
import { start } from '../run.ts'

const text = (
  traffic: string,
  call: string,
  web = '',
): string => `traffic: { to: web, rate: 10, arrivals: constant, timeout: 50ms, ${traffic} }
services:
  web: { calls: { db: { ${call} } }, serviceTime: 0ms, ${web} }
  db: { serviceTime: 1s, distribution: constant }`

const ON = 'propagateDeadline: true'
const withheld = { 'traffic.propagateDeadline': false }
const propagated = { 'web.calls.db.propagateDeadline': true }

test.each([
  ['', ON, {}, 10],
  ['', '', propagated, 10],
  ['propagateDeadline: false', ON, {}, 0],
  ['', ON, withheld, 0],
  [ON, ON, withheld, 0],
  ['', '', { ...propagated, ...withheld }, 0],
])(
  'with traffic {%s}, a call {%s} and the settings %j, the clients’ timeout ends %i calls',
  async (traffic, call, set, ended) => {
    const { probes } = await run({ system: text(traffic, call) }, { set, until: 1080 })
    expect(probes['web.calls.db.timeouts']).toBe(ended)
  },
)

test('an implied deadline that is switched off stays off in the saved text', () => {
  const saved = writeParams(text('', ON), { 'traffic.impliedDeadline': false }, () => true)
  expect(start(saved).until(1080).read('web.calls.db.timeouts')).toBe(0)
})

test('a service drops a queued request only for a deadline that is declared', () => {
  const rejected = (traffic: string): number =>
    start(text(traffic, ON, 'workers: 1'), { set: { 'web.serviceTime': 500 } })
      .until(3000)
      .read('web.rejected')
  expect(rejected('')).toBe(0)
  expect(rejected(ON)).toBeGreaterThan(10)
})
