import { expect, test } from 'vitest'
import { importSystem, reviewSystem, toLink } from '../../src/api/index.ts'
import { runSimCommand } from '../../src/cli/sim-command.ts'
import { system as lab } from '../system/shop.ts'

async function review(system: string): Promise<string> {
  const { stdout } = await runSimCommand([await toLink({ system }), '--review', '--jobs=1'], [lab])
  return stdout
}

const section = (text: string, title: string): string => text.split(`## ${title}\n`)[1]?.split(/^## /m)[0] ?? ''
const listRisks = (text: string): readonly string[] => text.match(/(?<=^### \d\. ).*/gm) ?? []
const listFindings = (text: string): readonly string[] => [
  ...listRisks(text),
  ...['Checklist', 'Questions'].flatMap((title) => section(text, title).match(/^- .*/gm) ?? []),
]

const probe = (more: string): string => `{ period: 30s, timeout: 1s, failureThreshold: 3, ${more} }`
const shop = ({
  probes = 'separatePort: true',
  call = 'timeout: 2s',
  rate = 2,
  clients = '',
}): string => `platform: kubernetes
traffic: { to: shop, rate: ${rate}, ${clients} }
services:
  shop:
    workers: 1
    queue: 100
    serviceTime: 160ms
    startupTime: 10s
    startupProbe: false
    readinessProbe: ${probe(probes)}
    livenessProbe: ${probe(probes)}
    guessed: { queue: 100, startupTime: 10s }
    calls: { db: { ${call}, guessed: { optional: false, probability: 100% } } }
  db: { workers: 64, serviceTime: 10ms, guessed: { workers: 64, serviceTime: 10ms } }`
const safer = await review(shop({}))

const weaknesses = [
  ['probes that wait for a worker', { probes: '' }, /Liveness probes (?:may )?restart shop/],
  ['no timeout', { call: 'timeout: 0' }, /shop → db has no timeout/],
  ['both', { probes: '', call: 'timeout: 0' }, /Liveness probes (?:may )?restart shop/],
  ['impatient clients that retry', { clients: 'timeout: 2s, retry: { attempts: 5 }' }, /Retries/],
  ['more traffic than it can serve', { rate: 7 }, /Without any fault/],
] as const

test.each(weaknesses)('a system with %s gets no shorter review, which names that', async (_, weakness, finding) => {
  const worse = await review(shop(weakness))
  expect(listRisks(worse).length).toBeGreaterThanOrEqual(listRisks(safer).length)
  expect(listFindings(worse).length).toBeGreaterThanOrEqual(listFindings(safer).length)
  expect(listFindings(worse).join('\n')).toMatch(finding)
  expect(section(worse, 'Headroom')).toMatch(/breaks at|None\./)
})

test('a review starts with the three numbers of the application behind a proxy, and says where to look', async () => {
  const text = `services:
  edge: { image: nginx, ports: ["80:80"], depends_on: [app] }
  app: { build: ., command: gunicorn shop.wsgi }`
  const { system } = await importSystem([{ name: 'compose.yaml', text }])
  const stop = new AbortController()
  const onProvisional = (markdown: string): void => stop.abort(markdown)
  await expect(reviewSystem({ system }, { jobs: 1, signal: stop.signal, onProvisional })).rejects.toBeDefined()
  expect(section(stop.signal.reason as string, 'Capacity')).toContain(`- Workers of app: 1 (guess)
- Request time: 10 ms (guess)
- Peak rate: 20/s (guess)

Rate × time gives the busy workers: 0.2 of 1.

- How many requests can app handle at once, how long does one take and what is the peak rate? \
Gunicorn’s default is 1. Look in gunicorn.conf.py. (\`app.workers\`, \`app.serviceTime\`, \`traffic.rate\`)`)
})

test('a shorter timeout that saves almost nothing is not offered, and the slowest request is asked for', async () => {
  const text = await review(`traffic: { to: edge, rate: 3, timeout: 5s }
services: { edge: { workers: 6, calls: { app: { timeout: 30m } } }, app: { serviceTime: 10ms, guessed: { serviceTime: 10ms } } }`)
  expect(section(text, 'Risks')).toMatch(/times out only after 30 min[^#]*\*\*No fix found\./)
  expect(section(text, 'Questions')).toContain('How long does the slowest legitimate request from edge to app take?')
})

test('a review says that the rate of a service behind a cache is that with an empty cache', async () => {
  const system = `traffic: { to: web, rate: 10 }
services:
  web: { calls: { catalog: { cache: { ttl: 1m, keys: 5 } } } }
  catalog: { workers: 2 }`
  const stop = new AbortController()
  const onProvisional = (markdown: string): void => stop.abort(markdown)
  await expect(reviewSystem({ system }, { jobs: 1, signal: stop.signal, onProvisional })).rejects.toBeDefined()
  expect(section(stop.signal.reason as string, 'Capacity')).toContain('Peak rate with an empty cache: 10/s')
})
