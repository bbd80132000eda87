import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { marked } from 'marked'
import { expect, onTestFinished, test } from 'vitest'
import { findWeakPoints, importSystem, type Progress, reviewSystem, run, toLink } from '../../src/api/index.ts'
import { runSimCommand } from '../../src/cli/sim-command.ts'
import { system as lab } from '../system/shop.ts'

const label = '<img src=x> [a](b) | @team #12 www.example.org ``` "] $x$'
const system = `title: ${JSON.stringify(label)}
traffic: { to: web, rate: 3, timeout: 5s }
services:
  web: { label: ${JSON.stringify(label)}, calls: [db] }
  db: {}`
const site = 'https://example.org/setpoint/'
const sim = (...argv: readonly string[]) => runSimCommand([...argv, '--jobs=1'], [lab])

const progress: Progress[] = []
const drafts: string[] = []
const review = await reviewSystem(
  { system },
  { site, jobs: 1, onProgress: (step) => progress.push(step), onProvisional: (text) => drafts.push(text) },
)
const link = await toLink({ system })

test('each entry of risks has a judged fix, and links that reproduce its figures and open during the harm', async () => {
  expect(review.risks.map(({ kind }) => kind).toSorted()).toEqual([
    'no-retry',
    'no-timeout',
    'single-replica',
    'single-store',
  ])
  expect(review.risks.filter(({ section }) => section === 'risks')).toMatchObject([{ kind: 'no-timeout' }])
  expect(review.checklist.map(({ kind }) => kind).toSorted()).toEqual(['no-retry', 'single-replica', 'single-store'])
  for (const { fix, incident, links, until } of review.risks) {
    expect(fix!.checkedFaults).toBeGreaterThan(0)
    expect((await run(links.before!, { until })).probes['lostWork']).toBe(incident.lostWork)
    expect((await run(links.after!, { until })).probes['lostWork']).toBe(fix!.outcome.lostWork)
    expect((await run(links.before!)).probes['lostWork']! / incident.lostWork).toBeCloseTo(0.5, 0.5)
  }
  expect(review.risks.find(({ kind }) => kind === 'single-replica')!.fix!.set).toEqual({ 'web.replicas': 2 })
})

test('names stay text in the Markdown and in its graph', () => {
  const html = marked.parse(review.markdown, { async: false })
  const prose = html.replace(/<pre>.*?<\/pre>/gs, '')
  expect(html.match(/(?<=<h2>).*(?=<\/h2>)/g)).toEqual([
    'Capacity',
    'Risks',
    'Checklist',
    'Questions',
    'Headroom',
    'Assumptions and limits',
  ])
  expect(html.match(/<table>/g)).toHaveLength(1)
  expect(html.match(/(?<=href=")[^#"]*/g)).toEqual([site, site])
  expect(prose).toContain('&lt;img src=x&gt; [a](b) |')
  expect(prose).not.toMatch(/<img|<code|@team|#12/)
  expect(review.markdown).toMatch(/^ {2}n1\["[^"<`]+"\] --> n2$/m)
})

test('progress only advances, and ends at its total', () => {
  expect(
    progress.every(({ completed, total }, i) => completed <= total && completed >= (progress[i - 1]?.completed ?? 0)),
  ).toBe(true)
  expect(progress.at(-1)!.completed).toBe(progress.at(-1)!.total)
})

test('the capacity is shown first, then the provisional risks, and then each fix', () => {
  const stages = drafts.map((text) =>
    ['## Capacity', '**Provisional.**', '**Tested fix'].map((part) => text.includes(part)),
  )
  expect(stages).toEqual([
    [true, false, false],
    [true, true, false],
    [true, false, true],
  ])
})

test('the command prints what the API returns, and announces each risk before its fix', async () => {
  const lines: string[] = []
  const argv = [link, '--review', '--json', '--site', site, '--jobs=1']
  const { stdout } = await runSimCommand(argv, [lab], undefined, false, (line) => lines.push(line))
  expect(JSON.parse(stdout)).toEqual(review)
  const [{ fix, title }] = review.risks as [(typeof review.risks)[number]]
  expect(lines).toEqual([`Provisional risk: ${title}.`, `Tested fix for “${title}”: ${fix!.label}.`])
})

test('the command reviews a diagram, and asks about what it cannot say', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'setpoint-review-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'shop.mmd'), 'graph LR\nuser --> shop --> stock')
  const { status, stdout } = await sim('--import', folder, '--review', '--set', 'traffic.rate=2')
  expect(status).toBe(0)
  expect(stdout).toContain('# Resilience review: setpoint-review-')
  expect(stdout).toMatch(/## Questions.*Do (?:shop and stock|stock and shop) have more than one replica\?/s)
  expect(stdout).not.toContain('###')
})

const compose = `services:
  web: { build: ., ports: ["80:80"], depends_on: [db, jobs] }
  db: { image: postgres }
  jobs: { image: valkey/valkey }`
const { system: guessed } = await importSystem([{ name: 'compose.yaml', text: compose }])
const listNumbered = (markdown: string): readonly string[] => markdown.match(/(?<=^### \d\. ).*/gm) ?? []

test('a review of guesses alone fits on a page, has no numbered risk, and proposes nothing that Compose lacks', async () => {
  const { checklist, markdown, questions, risks } = await reviewSystem(
    { system: guessed },
    { jobs: 1, set: { 'traffic.rate': 2 } },
  )
  expect(listNumbered(markdown)).toEqual([])
  expect(markdown).not.toMatch(/\| ---|Headroom/)
  expect(markdown).toContain('None confirmed, which does not mean that the system is safe.')
  expect(markdown.split(/\s+/).filter((word) => /\w/.test(word)).length).toBeLessThan(400)
  expect(Object.fromEntries(checklist.map(({ kind, parts }) => [kind, parts.toSorted()]))).toEqual({
    'single-replica': ['web'],
    'single-store': ['db', 'jobs'],
    'release-downtime': ['web'],
  })
  expect(checklist.map(({ text }) => text).join(' ')).toMatch(/^\D*only one container can bind a host port\D*$/)
  expect(questions.map(({ kind }) => kind)).toEqual(['capacity', 'timeout', 'cache', 'retry'])
  expect(JSON.stringify(risks.map(({ fix }) => fix?.set))).not.toMatch(
    /readinessProbe|preStop|web\.replicas|jobs\.replicas/,
  )
})

test('an answer turns a question into a risk, even if it repeats the guess', async () => {
  const answers = ['--set', 'web.calls.db.timeout=0', '--set', 'traffic.rate=5']
  const { stdout } = await sim(await toLink({ system: guessed }), '--review', ...answers)
  expect(listNumbered(stdout)).toEqual(['web → db has no timeout: when it hangs, requests to web are lost'])
  expect(stdout).toMatch(/## Questions\s+- Do calls from web to jobs time out in less than 5 s\?/)
})

const { system: shop } = await importSystem([
  {
    name: 'compose.yaml',
    text: `services:
  app:
    build: .
    command: gunicorn shop.wsgi --workers 3 --timeout 20
    ports: ["80"]
    deploy: { replicas: 2 }
    environment: { CELERY_BROKER_URL: "redis://redis:6379/0" }
  worker: { build: ., command: celery -A shop worker, environment: { CELERY_BROKER_URL: "redis://redis:6379/0" } }
  redis: { image: redis }`,
  },
])
const reviewShop = async (...answers: readonly string[]): Promise<string> => {
  const settings = ['traffic.rate=2', 'worker-jobs.rate=0.5', ...answers].flatMap((answer) => ['--set', answer])
  return (await sim(await toLink({ system: shop }), '--review', ...settings)).stdout
}

test('a review names the limits that it omits, the guesses behind its figures, and the parts that it means', async () => {
  const text = await reviewShop('app.calls.redis.timeout=0', 'app.serviceTime=1s')
  expect(text).toMatch(/### \d\. app → redis has no timeout[^#]*omits limits that were read for app \(--timeout 20\)\./)
  expect(text).toContain('- Read from your files, but not simulated: app (--timeout 20).')
  expect(text).toContain(
    'The figures below assume that the call app → redis is required and that the call app → redis is made on every request.',
  )
  expect(text).toContain('workers of worker and redis (64)')
  expect(text).toContain('Compose has no rolling update, so it also stops worker, but no run showed a loss from that.')
  expect(text).toContain('take more than 3 s, including its calls? If so, all its 6 workers (3 per replica) are busy')
  expect(text).toContain('Can app work without redis?')
})

test('an overload that the answers cause gives no all-clear, and no question that they have settled', async () => {
  const text = await reviewShop('app.serviceTime=4s', 'app.queue=1')
  expect(listNumbered(text)).toEqual(['Without any fault, app is overloaded'])
  expect(text).toMatch(
    /## Checklist\s+\*\*Incomplete\.\*\* .*could not be judged.* worker and redis each have only one replica/,
  )
  expect(text).not.toContain('Does a request to app take')
})

test('a setting confirms a guess in every command, also for the warning', async () => {
  const open = await toLink({ system: 'traffic: { to: api, rate: 3, guessed: { rate: 3 } }\nservices: { api: {} }' })
  expect((await sim(open, '--until=1s')).stderr).toContain('1 guessed value')
  expect((await sim(open, '--until=1s', '--set', 'traffic.rate=3')).stderr).not.toContain('guess')
})

test('the question about retries is answered with a setting', async () => {
  const text = `traffic: { to: web, rate: 2, timeout: 5s }
services: { web: { calls: { db: { timeout: 1s } }, startupTime: 5s, guessed: { startupTime: 5s } }, db: {} }`
  const link = await toLink({ system: text })
  const reviewWith = async (...answers: readonly string[]) => (await sim(link, '--review', ...answers)).stdout
  expect(await reviewWith()).toMatch(/How many attempts does web make in calls to db\?.*`web.calls.db.retry.attempts`/)
  expect(await reviewWith('--set', 'web.calls.db.retry.attempts=1')).toMatch(
    /Errors of db are not retried.*Questions\s+None/s,
  )
  const failing = { system: `${text}\nfaults: [{ at: 0, service: db, errors: 50% }]` }
  const failures = async (set = {}) => (await run(failing, { until: 30_000, set })).probes['failed']!
  expect(await failures({ 'web.calls.db.retry.attempts': 4 })).toBeLessThan((await failures()) / 3)
})

test('the example traces give no numbered risk that rests on their guesses', async () => {
  const text = readFileSync('src/app/features/builder/system/import/example-traces.jsonl', 'utf8')
  const { system } = await importSystem([{ name: 'traces.jsonl', text }])
  const { stdout } = await sim(await toLink({ system }), '--review')
  expect(listNumbered(stdout)).toEqual([])
})

test('a huge burst to a guessed queue is no risk, and the capacity question passes over a static site', async () => {
  const text = `traffic: { to: edge, rate: 2, timeout: 5s }
services:
  edge: { route: { site: { weight: 1, timeout: 2s }, api: { weight: 1, timeout: 2s } } }
  site: { workers: 64, guessed: { workers: 64 } }
  api: { workers: 64, guessed: { workers: 64 }, calls: { db: { timeout: 1s } } }
  db: {}
  worker: { workers: 300, cores: 0.01, cpuTime: 0.1ms, guessed: { workers: 300 } }
queues: { jobs: { consumer: worker, rate: 1, guessed: { rate: 1 } } }`
  const { stdout } = await sim(await toLink({ system: text }), '--review')
  expect(listNumbered(stdout)).toEqual([])
  expect(stdout).toContain('How many requests can api handle at once')
})

test.each([
  ['rate', 'guessed: { rate: 3 }', '', 'Does api get more than 4 requests/s at peak?'],
  ['service time', '', 'guessed: { serviceTime: 500ms }', 'Does a request to api take more than 670 ms?'],
])('an overload that rests on a guessed %s is a question with its threshold', async (_, traffic, service, question) => {
  const text = `traffic: { to: api, rate: 3, timeout: 5s, ${traffic} }
services: { api: { workers: 2, serviceTime: 500ms, distribution: constant, ${service} } }`
  const { stdout } = await sim(await toLink({ system: text }), '--review')
  expect(listNumbered(stdout).filter((title) => title.includes('overloaded'))).toEqual([])
  expect(stdout).toContain(`- ${question} If so, all its 2 workers are busy, and callers wait for up to 5 s.`)
})

test('a few workers behind a timeout of a day are a risk, which takes no longer faults', async () => {
  const text = `traffic: { to: edge, rate: 3, timeout: 5s }
services: { edge: { workers: 6, calls: { app: { timeout: 24h } } }, app: {} }`
  const { stdout } = await sim(await toLink({ system: text }), '--review')
  expect(listNumbered(stdout)).toEqual([
    'edge → app times out only after 24 h: when it hangs, edge runs out of workers',
  ])
  expect(stdout).toContain('held for 30 s')
})

test('the title, advice and fix of a risk come from one diagnosis', async () => {
  const mail = `services: { mailer: { workers: 5, calls: [provider] }, provider: { serviceTime: 150ms, rateLimit: { rate: 14 } } }
queues: { mail: { consumer: mailer, rate: 0.2, maxDeliveries: 1 } }`
  const { breakingPoints, markdown, risks } = await reviewSystem({ system: mail }, { jobs: 1 })
  const { advice, cause, fix, title } = risks.find(({ kind }) => kind === 'overload')!
  expect(title).toBe('After a burst of 50 to mail, the rate limit of provider rejects requests')
  expect([cause, breakingPoints[0]]).toMatchObject([{ kind: 'rateLimit', part: 'provider' }, { part: 'provider' }])
  expect(advice).toBe(`${fix!.label}.`)
  expect(fix!.reason).toMatch(/^The rate limit of provider rejected requests\. \w/)
  expect(markdown).not.toMatch(/Add capacity|Workers: requests that/)
  const { weaknesses } = await findWeakPoints({ system: mail }, { screen: true, seeds: 1, jobs: 1 })
  expect(weaknesses.find(({ kind }) => kind === 'overload')).toMatchObject({
    title,
    advice: 'Start with provider, where the failures originate.',
  })
  // The missing timeout gets no fix that sets none.
  const timeout = risks.find(({ kind }) => kind === 'no-timeout')!
  expect([timeout.section, timeout.fix]).toEqual(['checklist', undefined])
})

test('a system that is unhealthy without a fault gets that as its first risk, and the others with its fix', async () => {
  const overloaded = 'traffic: { to: api, rate: 4, timeout: 5s }\nservices: { api: { workers: 1, serviceTime: 400ms } }'
  const { breakingPoints, markdown, risks } = await reviewSystem({ system: overloaded }, { jobs: 1 })
  expect(breakingPoints).toEqual([])
  expect(risks[0]).toMatchObject({ title: 'Without any fault, api is overloaded', fix: { verdict: 'resolves' } })
  expect(risks.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['slowdown', 'overload']))
  expect(markdown).toMatch(/### 1\..*The other risks, the checklist and the questions assume this fix\.\s+### 2\./s)
  expect((await findWeakPoints({ system: overloaded }, { screen: true, seeds: 1, jobs: 1 })).weaknesses).toMatchObject([
    { kind: 'unhealthy', title: 'Without any fault, api is overloaded', faults: [] },
  ])
})

test('an unfinished review prints nothing, and unsuitable input is rejected', async () => {
  expect(await sim(link, '--review', '--within', '1ms')).toMatchObject({ status: 4, stdout: '' })
  expect(await sim(link, '--review', '--csv')).toMatchObject({ status: 2 })
  await expect(reviewSystem({ lab: 'gossip' })).rejects.toThrow('needs a system')
})

test('the text of a search has the weaknesses, the bound and the strength of each fault', async () => {
  const { stdout } = await sim(link, '--weak-points', '--screen', '--seeds=1')
  expect(stdout).toMatch(/db runs as a single instance.*withstands 20× traffic.*up to 20×/s)
  expect(stdout).toMatch(/^ +\w+\.errors .* 50% errors$/m)
})

test('a long timeout is only on the checklist if a shorter one saves no work and the workers are guessed', async () => {
  const text = `traffic: { to: edge, rate: 3 }
services: { edge: { workers: 6, guessed: { workers: 6 }, calls: { app: { timeout: 1m } } }, app: {} }`
  const { stdout } = await sim(await toLink({ system: text }), '--review')
  expect(listNumbered(stdout)).toEqual([])
  expect(stdout).toMatch(/## Checklist.*- edge → app times out only after 1 min\./s)
})

test('a call that is stated to have no timeout is on the checklist if its harm depends on a guess', async () => {
  const text = `traffic: { to: web, rate: 3 }
services: { web: { calls: { app: { timeout: 1s, guessed: { optional: false } } } }, app: { calls: [db] }, db: {} }`
  const { stdout } = await sim(await toLink({ system: text }), '--review')
  expect(listNumbered(stdout)).toEqual([])
  expect(stdout).toMatch(/## Checklist.*- app → db has no timeout\./s)
})
