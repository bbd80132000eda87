import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { marked } from 'marked'
import { expect, onTestFinished, test } from 'vitest'
import { importSystem, type Progress, reviewSystem, run, toLink } from '../../src/api/index.ts'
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
const review = await reviewSystem({ system }, { site, jobs: 1, onProgress: (step) => progress.push(step) })
const link = await toLink({ system })

test('each risk has a judged fix, and links that reproduce its figures and open during the harm', async () => {
  expect(review.risks.map(({ kind }) => kind).toSorted()).toEqual([
    'no-retry',
    'no-timeout',
    'single-replica',
    'single-store',
  ])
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
  expect(html.match(/(?<=<h2>).*(?=<\/h2>)/g)).toEqual(['Headroom', 'Risks', 'Assumptions and limits'])
  expect(html.match(/<table>/g)).toHaveLength(review.risks.length)
  expect(html.match(/(?<=href=")[^#"]*/g)).toEqual(review.risks.flatMap(() => [site, site]))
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

test('the command prints what the API returns', async () => {
  expect(JSON.parse((await sim(link, '--review', '--json', '--site', site)).stdout)).toEqual(review)
})

test('the command reviews an import, and marks what rests on guesses', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'setpoint-review-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'shop.mmd'), 'graph LR\nuser --> shop --> stock')
  const { status, stdout } = await sim('--import', folder, '--review', '--set', 'traffic.rate=2')
  expect(status).toBe(0)
  expect(stdout).toContain('# Resilience review: setpoint-review-')
  expect(stdout).toContain('may have only one replica (assumption)')
  expect(stdout.match(/^### .*/gm)!.filter((title) => !title.endsWith('(assumption)'))).toEqual([])
})

test('the review of a Compose file leads with its gaps, and treats a broker as a store', async () => {
  const text = `services:
  gateway: { build: ., ports: ["80:80"], depends_on: [rabbit] }
  orders: { build: ., depends_on: [rabbit] }
  rabbit: { image: rabbitmq }`
  const { system } = await importSystem([{ name: 'compose.yaml', text }])
  const { markdown, risks } = await reviewSystem({ system }, { jobs: 1, set: { 'traffic.rate': 2 } })
  expect(markdown).toMatch(/Not reviewed:\*\* orders.*## Headroom\s+Unknown/s)
  expect(markdown).toMatch(/rabbit runs as a single instance\s+.*gateway → rabbit is required/)
  expect(Object.keys(risks.find(({ kind }) => kind === 'no-retry')!.fix!.set)).toEqual(['gateway.calls.rabbit.retry'])
  expect(risks).toHaveLength(5)
  expect(markdown.split(/\s+/).filter((word) => /\w/.test(word)).length).toBeLessThan(800)
})

test('a system that is unhealthy without a fault gets that as its only risk, and no headroom', async () => {
  const overloaded = 'traffic: { to: api, rate: 4, timeout: 5s }\nservices: { api: { workers: 1, serviceTime: 400ms } }'
  expect(await reviewSystem({ system: overloaded }, { jobs: 1 })).toMatchObject({
    breakingPoints: [],
    risks: [{ kind: 'unhealthy', fix: { verdict: 'resolves' } }],
  })
})

test('an unfinished review prints nothing, and unsuitable input is refused', async () => {
  expect(await sim(link, '--review', '--within', '1ms')).toMatchObject({ status: 4, stdout: '' })
  expect(await sim(link, '--review', '--csv')).toMatchObject({ status: 2 })
  await expect(reviewSystem({ lab: 'gossip' })).rejects.toThrow('needs a system')
})

test('the text of a search has the weaknesses, the bound and the strength of each fault', async () => {
  const { stdout } = await sim(link, '--weak-points', '--screen', '--seeds=1')
  expect(stdout).toMatch(/db runs as a single instance.*withstands 20× traffic.*up to 20×/s)
  expect(stdout).toMatch(/^ +\w+\.errors .* 50% errors$/m)
})
