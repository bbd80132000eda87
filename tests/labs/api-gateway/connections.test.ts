import { expect, test } from 'vitest'
import { MAX_CAPTION_LENGTH } from '../../../src/contract/caption.ts'
import { defaults } from '../../../src/contract/param.ts'
import { readCaption } from '../../../src/explain/caption.ts'
import { apiGateway as lab } from '../../../src/labs/api-gateway/lab.ts'
import type { GatewayWorld } from '../../../src/labs/api-gateway/model/world.ts'
import type { GatewayParams } from '../../../src/labs/api-gateway/params/index.ts'
import { presetScenario } from '../../../src/scenario/scenario.ts'
import { startRun, violatedInvariant } from '../../contract/running.ts'

type Settings = Partial<GatewayParams>

function runUntil(time: number, set: Settings, ...changes: readonly (readonly [at: number, set: Settings])[]) {
  const acts = changes.map(([at, set]) => ({ at, set }))
  const run = startRun(lab, { ...presetScenario(lab), acts, params: { ...defaults(lab.params), ...set } })
  run.advance({ time, event: Infinity })
  expect(violatedInvariant(lab, run)).toBeUndefined()
  const world = run.world as GatewayWorld
  const caption = readCaption(lab, run)
  return { ...world, caption: caption.text, open: world.connectionPeers.map(({ inFlight }) => inFlight) }
}

const pinned = { backends: 3, longLived: true, balance: 'roundRobin' } as const
const scaleOut = [2000, { backends: 6 }] as const

test.each(['roundRobin', 'leastConnections', 'twoChoices', 'peakEwma'] as const)(
  'with long-lived connections and %s, added backends get no traffic',
  (balance) => {
    const { counts, caption } = runUntil(10_000, { ...pinned, balance, tries: 1, guard: 'none' }, scaleOut)
    expect(counts.sent.slice(3)).toEqual([0, 0, 0])
    expect(caption).toContain('No traffic reaches 3 of 6 backends: users keep their connections')
  },
)

test('a maximum connection age moves users to the added backends without failing a request', () => {
  const set = { ...pinned, balance: 'leastConnections', maxConnectionAge: 5000 } as const
  expect(runUntil(4499, set, scaleOut).counts.sent.slice(3)).toEqual([0, 0, 0])
  const { counts, open } = runUntil(8000, set, scaleOut)
  expect(open).toEqual([4, 4, 4, 4, 4, 4])
  expect(counts.failed).toBe(0)
})

test('per-request balancing uses added backends at once', () => {
  const { counts } = runUntil(3000, { ...pinned, longLived: false }, scaleOut)
  expect(Math.min(...counts.sent.slice(3))).toBeGreaterThan(30)
})

test('a removed backend finishes its requests, and its users reconnect', () => {
  const { counts, open, peers } = runUntil(5000, { ...pinned, backends: 6 }, [2000, { backends: 3 }])
  expect(open).toEqual([8, 8, 8, 0, 0, 0])
  expect(peers.slice(3).map(({ inFlight }) => inFlight)).toEqual([0, 0, 0])
  expect(counts.failed).toBe(0)
})

test('users do not return to a backend that has recovered', () => {
  const { open } = runUntil(
    9000,
    { ...pinned, arrivalRate: 100 },
    [1000, { backend3: 'refuses' }],
    [3000, { backend3: 'healthy' }],
  )
  expect(open[2]).toBe(0)
})

const oneRequestEach = { guard: 'none', budget: 'none', tries: 3, posts: 0, timeout: 60_000, arrivalRate: 1 } as const
const all = (condition: GatewayParams['backend1']) =>
  ({ backends: 3, backend1: condition, backend2: condition, backend3: condition }) as const

test.each<[number, Settings]>([
  [1, { ...all('silent'), retryOn: 'custom' }],
  [3, { ...all('silent'), retryOn: 'custom', retryTimeouts: true }],
  [3, { ...all('refuses'), retryOn: 'custom' }],
  [1, { ...all('refuses'), retryOn: 'custom', retryConnect: false }],
  [1, { ...all('fails'), retryOn: 'noAnswer' }],
  [3, { ...all('fails'), retryOn: 'custom', retryErrors: true }],
  [1, { ...all('fails'), posts: 1 }],
  [3, { ...all('fails'), posts: 1, retryPosts: true }],
])('a failing request makes %d attempts with %j', (attempts, set) => {
  const { recent } = runUntil(10_000, { ...oneRequestEach, ...set })
  expect(new Set(recent.failed.map(({ tried }) => tried.length))).toEqual(new Set([attempts]))
})

const failingFast = { guard: 'none', balance: 'leastConnections', tries: 3, backend3: 'fails' } as const

test.each<[RegExp, Settings]>([
  [/fails fast with 500.* Retries stop as the retry budget is spent or a POST was already sent\.$/, failingFast],
  [/Retries stop as a POST was already sent\.$/, { ...failingFast, budget: 'none' }],
  [/Retries stop as “Retry on” excludes this failure\.$/, { ...failingFast, retryOn: 'gateway' }],
  [/Retries stop as all attempts are used/, { ...failingFast, ...all('fails'), budget: 'none' }],
  [/Retries stop as no other backend is left/, { ...failingFast, ...all('fails'), budget: 'none', tries: 4 }],
  [/Retries stop as the request timed out/, { ...failingFast, backend3: 'silent', timeout: 500 }],
  [/ejection limit.* Retries stop as /, { ...failingFast, guard: 'outlier' }],
  [/of \d+ requests\*\* failed\.$/, { ...failingFast, tries: 1 }],
])('the caption says why failed requests were not retried: %s', (expected, set) => {
  const { caption } = runUntil(8000, set)
  expect(caption).toMatch(expected)
  expect(caption.length).toBeLessThanOrEqual(MAX_CAPTION_LENGTH)
})
