import { expect, test } from 'vitest'
import { type Fix, findWeakPoints, type Progress, run, suggestFixes, toLink } from '../../src/api/index.ts'
import { runSimCommand } from '../../src/cli/sim-command.ts'
import { system as lab } from '../system/shop.ts'

const system = `traffic: { to: api, rate: 4, timeout: 5s, retry: { attempts: 3 } }
services: { api: { workers: 1, queue: 500, serviceTime: 200ms } }`

const quick = { seeds: 1, jobs: 1 }
const cli = async (link: string, ...options: readonly string[]) =>
  await runSimCommand([link, '--seeds=1', '--jobs=1', ...options], [lab])

const { weakPoints } = await findWeakPoints({ system }, quick)
const { link } = weakPoints.find(({ fault }) => fault === 'api.slow')!

test('findWeakPoints returns what the command prints', async () => {
  expect(JSON.parse((await cli(await toLink({ system }), '--weak-points', '--json')).stdout).weakPoints).toEqual(
    weakPoints,
  )
})

test('suggestFixes takes a weak point, reports as it goes and returns what the command prints', async () => {
  const progress: Progress[] = []
  const arrived: (readonly Fix[])[] = []
  const result = await suggestFixes(link, {
    ...quick,
    onProgress: (step) => progress.push(step),
    onFixes: (fixes) => arrived.push(fixes),
  })
  expect(result).toEqual(JSON.parse((await cli(link, '--suggest-fixes', '--json')).stdout))
  expect(arrived[0]).toHaveLength(1)
  expect(arrived.at(-1)).toEqual(result.fixes)
  expect(progress.at(-1)?.completed).toBe(progress.at(-1)?.total)
  const [{ outcome, spec }] = result.fixes as [Fix]
  expect(spec).toMatch(/service: api, slow: 10/)
  const { probes } = await run({ system: spec }, { seed: result.seeds[0], until: result.until })
  expect(probes['failed']).toBe(outcome.failed)
})

test('the command lists each fix with its settings, and says when it ran out of time', async () => {
  expect((await cli(link, '--suggest-fixes')).stdout).toMatch(
    /has not recovered when the run ends\. A replay without “api 10× slower”.+\n\n1\. .+\n {3}Recovers .+\n {5}[\w.]+: /s,
  )
  expect(await cli(link, '--suggest-fixes', '--within=0')).toMatchObject({
    status: 4,
    stderr: expect.stringContaining('--within'),
  })
})

test('a fallback is kept apart from the fixes, and says what to confirm', async () => {
  const down = await toLink({
    system: `traffic: { to: web, rate: 5 }
services: { web: { calls: [ads] }, ads: {} }
faults: [{ at: 5s, service: ads, errors: 100% }]`,
  })
  const warning = 'This changes the application. Use it only if web can give a useful response without ads.'
  expect(await suggestFixes(down, { ...quick, until: 20_000 })).toMatchObject({
    fixes: [],
    fallback: { set: { 'web.calls.ads.optional': true }, summary: expect.stringContaining(warning) },
  })
  expect((await cli(down, '--suggest-fixes', '--until=20s')).stdout).toMatch(
    new RegExp(`To confirm: Add a fallback and a timeout of \\d+ ms for calls from web to ads\n   ${warning}`),
  )
})

test.each([findWeakPoints, suggestFixes])('%o can be cancelled, and needs a system', async (search) => {
  const controller = new AbortController()
  const onProgress = ({ completed }: Progress) => completed >= 2 && controller.abort()
  await expect(search(link, { ...quick, signal: controller.signal, onProgress })).rejects.toMatchObject({
    name: 'AbortError',
  })
  await expect(search({ lab: 'circuit-breaker' })).rejects.toThrow('needs a system, not the lab circuit-breaker')
})
