import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { runSimCommand } from '../../src/cli/sim-command.ts'

const folder = mkdtempSync(join(tmpdir(), 'setpoint-text-'))
afterAll(() => rmSync(folder, { recursive: true }))

async function print(system: string, options: readonly string[] = [], isTerminal = true): Promise<string> {
  const path = join(folder, 'system.yaml')
  writeFileSync(path, system)
  return (await runSimCommand(['--system', path, '--jobs', '1', ...options], undefined, undefined, isTerminal)).stdout
}

const release = `traffic: { to: api, rate: 5, timeout: 10s }
services:
  api: { cores: 1, serviceTime: 40ms, startupTime: 30s, rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }
faults: [{ at: 20s, service: api, deploy: true }]`

const shop = (...faults: readonly string[]): string =>
  `traffic: { to: web, rate: 10 }\nservices: { web: { calls: [db, pay] }, db: {}, pay: {} }\nfaults: [${faults.join()}]`

test('a terminal gets an outage that has ended, with its cause, its loss and the goals', async () => {
  const { failed } = JSON.parse(await print(release, ['--json'])).probes
  const text = await print(release, ['--goal', 'failed:atMost:0', '--goal', 'succeeded:atLeast:1', '--seeds', '2'])
  expect(text).toMatch(new RegExp(`Failing from 00:20.000 to 00:5[01].000, with ${failed} failed.*\n.*release`))
  expect(text).toMatch(/MISSED on 2 of 2 seeds.*\n.*passed on 2 of 2 seeds/)
  expect(text.split('\n').length).toBeLessThanOrEqual(25)
})

test('a pipe gets the status and every counter, as a terminal does with --counters', async () => {
  const piped = await print(release, [], false)
  expect(piped.split('\n')[2]).toMatch(/^ {2}Status: Healthy\./)
  expect(piped).toMatch(/1 unhealthy period\b.*\n {2}api\.wasted +0/s)
  expect(await print(release, ['--counters'])).toBe(piped)
})

test('each fault has its own period and cause, and one that lasts says so', async () => {
  const text = await print(
    shop('{ at: 5s, for: 10s, service: db, errors: 100% }', '{ at: 20s, service: pay, crash: 1 }'),
  )
  expect(text).toMatch(
    /2 unhealthy periods.*\n.*\n.*\bdb\b.*\n.*replay without “db.*\n.*to the end.*\n.*\bpay\b.*\n.*replay without “.*pay/,
  )
})

test('a status that flaps is one period, and a healthy run has none', async () => {
  expect(await print(shop('{ at: 5s, for: 40s, service: db, errors: 8% }'))).toContain('had 1 unhealthy period.')
  expect(await print(shop())).toContain('no unhealthy period. None of')
})

test('of many periods, a terminal gets the worst and the sum of the others', async () => {
  const faults = [1, 2, 3, 4, 5, 6].map((n) => `{ at: ${20 * n}s, for: ${2 * n}s, service: db, errors: 100% }`)
  const text = await print(shop(...faults), ['--until', '150s'])
  expect(text).toMatch(/6 unhealthy periods.*2 other periods had \d+ failed/s)
  expect(text).not.toContain('from 00:20')
})

test('an outage that outlasts its trigger has both causes', async () => {
  const argv = ['--lab', 'system', '--preset', 'retry-amplification', '--until', '40s']
  const { stdout } = await runSimCommand(argv, undefined, undefined, true)
  expect(stdout).toMatch(/At first: Service database fails.*\n.*Later: Service database is overloaded.*Retries/)
})

const hang = `traffic: { to: web, rate: 20, timeout: 60s }
services:
  web: { workers: 100, calls: { api: { timeout: 60s } } }
  api: { replicas: 3, serviceTime: 100ms }
faults: [{ at: 20s, for: 3m, service: api, slow: 1000, replicas: 1 }]`

test('requests that hang within their timeout count in the headline, and the probe keeps its meaning', async () => {
  const { overdue, probes, story } = JSON.parse(await print(hang, ['--until', '1m', '--json']))
  expect([overdue, probes.lostWork]).toEqual([412, 0])
  expect(story).toMatchObject({ lost: 0, stuck: 412, periods: [{ to: null, stuck: 412 }] })
  expect(await print(hang, ['--until', '1m'])).toMatch(
    /Of 1,081 requests, 412 .*412 still waiting.*\n.*with 412 still waiting/,
  )
})

test('a run lasts until its faults are over and the system has settled', async () => {
  const { position, status, story } = JSON.parse(await print(hang, ['--json']))
  expect([position.time, status]).toEqual([220_000, 'healthy'])
  expect(story.periods).toMatchObject([{ lost: 2041, stuck: 0 }])
  expect(story.periods[0].causes[0].text).toMatch(/^Service api is 1,000× slower/)
})

test.each([
  ['has recovered', '{ at: 5s, for: 10s, service: db, errors: 100% }'],
  ['cannot recover', '{ at: 5s, service: db, errors: 100% }'],
])('a system that %s ends at the usual time', async (_, fault) => {
  expect(JSON.parse(await print(shop(fault), ['--json'])).position.time).toBe(60_000)
})

test('a backlog is quoted at its peak, and followed until it has drained', async () => {
  const text = await print(`services: { loader: { workers: 10, serviceTime: 500ms, distribution: constant } }
queues: { rows: { consumer: loader, rate: 0.2, partitions: 2 } }
faults: [{ at: 5s, queue: rows, burst: 800 }]`)
  expect(text).toMatch(
    /partitions of rows allow only 2.*\n.*replay.*\n +Weakness: rows.*\n +Peak: 800 messages in queue rows at 00:05/,
  )
  expect(text).toContain('Status at the end: Healthy.')
})

test('a batch that starves another queue is named in the caption and the story, with peaks in time order', async () => {
  const batch = `services:
  worker: { workers: 4, operations: { reminder: { calls: [gateway] }, login: { serviceTime: 50ms } } }
  gateway: { workers: 2, serviceTime: 400ms, distribution: constant }
queues:
  logins: { consumer: worker, operation: login, rate: 1, visibilityTimeout: 5m }
  reminders: { consumer: worker, operation: reminder, visibilityTimeout: 5m }
faults: [{ at: 10s, queue: reminders, burst: 1500 }]`
  const cause = 'Messages of reminders hold the workers of worker that messages of logins need.'
  const { caption, story } = JSON.parse(await print(batch, ['--until', '2m', '--json']))
  expect(caption).toContain(cause)
  const text = `${cause} Queue reminders received a burst of 1,500 messages.`
  expect(story.periods).toMatchObject([{ causes: [{ text }], peaks: [{ count: 1500 }, { part: 'logins' }] }])
})

test('messages without another delivery are blamed on what failed them, not on the visibility timeout', async () => {
  const mail = `services: { mailer: { workers: 5, calls: [provider] }, provider: { serviceTime: 150ms, rateLimit: { rate: 14 } } }
queues: { mail: { consumer: mailer, rate: 0.2, maxDeliveries: 1 } }
faults: [{ at: 30s, queue: mail, burst: 50 }]`
  const { story } = JSON.parse(await print(mail, ['--json']))
  expect(story.periods).toMatchObject([{ causes: [{ kind: 'rateLimit', part: 'provider' }] }])
})
