// A calculated result cites its entry, and the keys and lines that its formula read.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { checkConfig, findBreakingPoints, importConfig } from '../../src/api/index.ts'

const SHOP = readFileSync('tests/breaking-points/files/shop.yaml', 'utf8')

async function find(text: string, key: string, options = {}) {
  const { breakingPoints } = await checkConfig(text, options)
  return breakingPoints.filter((point) => point.key === key)
}

test('a limit cites the lines that it read, and tells a default from them', async () => {
  const [result] = await find(SHOP, 'slowStart')
  expect(result?.citation).toEqual({
    text: 'Read from shop: initialDelaySeconds (line 14) and periodSeconds (line 15). Left at the default: failureThreshold.',
    fields: [
      { setting: 'liveDelay', key: 'initialDelaySeconds', source: 'file', line: 14 },
      { setting: 'livePeriod', key: 'periodSeconds', source: 'file', line: 15 },
      { setting: 'liveFall', key: 'failureThreshold', source: 'default' },
    ],
  })
  expect(result?.breaks?.link).toMatch(/^(?!.*(?:shop|initialDelaySeconds))http/)
})

test('one lab’s search of an import cites the same', async () => {
  const input = { lab: 'health-checks' }
  const { breakingPoints } = await findBreakingPoints(input, { imported: await importConfig(input, SHOP) })
  const [listed] = await find(SHOP, 'stall')
  expect(breakingPoints.find(({ key }) => key === 'stall')?.citation).toEqual(listed!.citation!)
})

test('a value that the user changed is not attributed to the file', async () => {
  const [result] = await find(SHOP, 'slowStart', { set: { livePeriod: 5000 } })
  expect(result?.citation?.text).toBe(
    'Read from shop: initialDelaySeconds (line 14). Left at the default: failureThreshold. ' +
      'Changed since the import: periodSeconds (line 15).',
  )
})

test('keys have the file’s spelling, and those that do not move the result are left out', async () => {
  const lines = ['slow-call-duration-threshold=2s', 'failure-rate-threshold=40', 'sliding-window-size=20']
  const text = lines.map((line) => `resilience4j.circuitbreaker.instances.pay.${line}`).join('\n')
  const [result] = await find(text, 'failedCalls')
  // The window caps the default minimum of 100 calls, which is no change by the user.
  expect(result?.citation?.text).toBe(
    'Read from pay: failure-rate-threshold (line 2) and sliding-window-size (line 3). ' +
      'Left at the default: minimumNumberOfCalls.',
  )
})

test('each of many workloads cites its own line in the whole file', async () => {
  const text = Array.from({ length: 12 }, (_, index) => SHOP.replaceAll('shop', `shop-${index}`)).join('---\n')
  const height = SHOP.split('\n').length
  const lines = (await find(text, 'slowStart')).map(({ citation, entry }) => [entry, citation?.fields[0]?.line])
  expect(lines).toEqual(Array.from({ length: 12 }, (_, index) => [`shop-${index}`, 14 + index * height]))
})

test('a rate limit names the directives that decide who counts as one client', async () => {
  const limit = 'limit_req_zone $binary_remote_addr zone=a:1m rate=5r/s;\nserver { location / { limit_req zone=a; } }'
  const warnings: string[] = []
  const onWarning = (warning: string): void => void warnings.push(warning)
  const text = `set_real_ip_from 10.0.0.0/8;\nreal_ip_header X-Forwarded-For;\n${limit}`
  const [restored] = await find(text, 'steadyRate', { onWarning })
  expect(restored?.text).toContain('real_ip_header decides who counts as one client')
  expect(restored?.citation?.text).toContain('set_real_ip_from (line 1), real_ip_header (line 2)')
  expect(warnings.join()).not.toContain('real_ip')
  const [plain] = await find(limit, 'steadyRate')
  expect(plain?.text).toContain('NGINX needs real_ip_header behind a proxy.')
})
