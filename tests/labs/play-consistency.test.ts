import { expect, test } from 'vitest'
import { formatDuration } from '../../src/base/units.ts'
import { MAX_CAPTION_LENGTH } from '../../src/contract/caption.ts'
import { formatGuard } from '../../src/contract/display/guard-text.ts'
import type { ParamValues } from '../../src/contract/param.ts'
import { PLAY } from '../../src/contract/play.ts'
import { readCaption } from '../../src/explain/caption.ts'
import type { RequestPathData } from '../../src/labs/api-gateway/view/data.ts'
import { loadLab } from '../../src/labs/catalog.ts'
import type { LockSystem } from '../../src/labs/distributed-lock/view/data/system.ts'
import type { ShaperViewData } from '../../src/labs/traffic-shaper/view/data.ts'
import { encodeResults } from '../../src/labs/without-consensus/view/result-grid.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import type { Command } from '../../src/worker/protocol.ts'
import { Session } from '../../src/worker/session.ts'
import { openPlay, playParams, playUntil } from '../contract/play-session.ts'
import { loadProtectedLab } from './protected-play.ts'

/** Changes settings after a second of Play. Returns what the page shows, four times per second of playback. */
async function watch(id: string, set: ParamValues, seconds = 20) {
  const lab = await loadProtectedLab(id)
  const run = openPlay(lab, {}, [1, { name: 'change', set }])
  return Array.from({ length: 4 * seconds }, (_, step) => {
    const { now, params, tally, world } = playUntil(lab, run, 1.25 + step / 4)
    const state = [world, params as never, now] as const
    const diagram = lab.diagrams.find(({ key }) => key === lab.layout.overviewDiagram(params as never))!
    const counts = [...tally.counts]
    const { text } = readCaption(lab, run)
    expect(text.length, text).toBeLessThanOrEqual(MAX_CAPTION_LENGTH)
    return {
      text: text.replaceAll('**', ''),
      picture: lab.views![0]!.read(...state),
      notes: diagram.highlight(...state).notes ?? {},
      probes: Object.fromEntries(Object.entries(lab.probes).map(([key, { read }]) => [key, read(...state)])),
      count: (part: string) => counts[lab.partRegistry.names.indexOf(part)]!,
    }
  })
}

const captions: readonly (readonly [lab: string, set: ParamValues, shown: RegExp, never?: RegExp])[] = [
  ['api-gateway', { flaky: 0.8 }, /refuse 80% of connections, and circuit breakers have ejected 4 of 4/],
  ['api-gateway', { poisonEvery: 1000, tries: 6, retryOn: 'any' }, /poison request.*left none available/],
  ['autoscaling', { rate: 2130 }, /scaled up from 3 to 5.*scaled up from 5 to 7/s, /CPU 10[1-9]%|skipped.*expired/],
  ['backpressure', { offered: 15 }, /full load exceeds/, /too slow/],
  ['cascading-timeouts', { slowShare: 1 }, /capacity is 0\.6 per.*deadline check cannot foresee/s, /capacity is 6/],
  ['cascading-timeouts', { slowShare: 0.7, cancels: false }, /Without cancellation/],
  ['deployment-controller', { newErrors: 0.4, analysis: false }, /errors last until a healthy one/],
  ['distributed-lock', { workTime: 1600, heartbeat: 0, thinkTime: 8000 }, /late write was safe/],
  ['gossip', { loss: 0.9 }, /Rumor 2 has reached.*Failure detection keeps sending/s],
  [
    'hierarchical-control',
    { crowd: 6 },
    /rate limit rejected some/,
    /quota of 2\d\d\. Cell \d rejected the requests above/,
  ],
  ['push-or-pull', { way: 'watch', changes: 24, loss: 0.5 }, /TCP retransmits each event/],
  ['traffic-shaper', { scheduler: 'drr', uploads: 4 }, /video is delayed/],
  ['without-consensus', { way: 'majority', loss: 0.5 }, /loss is not modelled for quorums/],
]

test.each(captions)('%s with %o explains %s', async (id, set, shown, never?: RegExp) => {
  const texts = [...new Set((await watch(id, set)).map(({ text }) => text))].join('\n')
  expect(texts).toMatch(shown)
  if (never) expect(texts).not.toMatch(never)
})

test('hung pods are said to outlast a restart only after one', async () => {
  for (const { probes, text } of await watch('health-checks', { hungShare: 0.7 }))
    expect(text.includes('even if restarted')).toBe(probes['restarts']! > 0)
})

test('a paused client that is said to think it holds the lock is counted as a holder', async () => {
  const counts = (await watch('distributed-lock', { pauseRate: 0.5 }, 60)).map(({ picture, probes }) => {
    const { length } = (picture as LockSystem).clients.filter(({ isPaused, status }) => isPaused && status === 'stale')
    expect(length).toBeLessThanOrEqual(probes['holding']!)
    return length
  })
  expect(Math.max(...counts)).toBeGreaterThan(0)
})

test('no traffic is drawn to an ejected backend', async () => {
  const rows = (await watch('api-gateway', { flaky: 0.5 })).flatMap(
    ({ picture }) => (picture as RequestPathData).backends,
  )
  expect(new Set(rows.filter(({ state }) => state === 'passedOver').map(({ percent }) => percent))).toEqual(
    new Set([0]),
  )
})

test('the shaper’s diagram and picture show the same queue delay', async () => {
  const { notes, picture } = (await watch('traffic-shaper', { uploads: 11, scheduler: 'fifo' }, 8)).at(-1)!
  expect(notes['fifo']).toBe(formatDuration((picture as ShaperViewData).router.lanes[0]!.length))
})

test('the predictive policy’s diagram shows its forecast', async () => {
  const { notes } = (await watch('autoscaling', { policy: 'predictive' }, 5)).at(-1)!
  expect(notes['predictive2']).toMatch(/^[\d,]+\/s$/)
})

test('the pull diagram counts each poll once, and no watch event', async () => {
  const { count, notes } = (await watch('push-or-pull', { way: 'pull', loss: 0.3, latency: 0 }, 5)).at(-1)!
  expect(notes['poll']).toBe('every 1 s')
  expect(count('reconcile.pollSame') + count('reconcile.pollDiffers') + count('reconcile.pollLost')).toBe(
    count('messages.asks'),
  )
})

test('two thresholds at least halve the flapping under heavy noise', async () => {
  const { probes } = (await watch('hysteresis', { noise: 0.14 })).at(-1)!
  expect(probes['changes']).toBeLessThan(probes['singleChanges']! / 2)
})

test('equal sales fill equally many squares, however many tickets were oversold', () => {
  const grids = [0, 26, 232].map((incorrect) => encodeResults({ all: 60, correct: 60, incorrect }, 292))
  expect(grids).toEqual([0, 6, 48].map((oversold) => 'o'.repeat(12) + 'x'.repeat(oversold)))
})

test('the log and the causal chain report only the selected rate limiter', async () => {
  const lab = (await loadLab('rate-limiting'))!
  const session = new Session([lab], () => 0)
  const send = (command: Command) => session.handle({ ...command, id: 0, detail: { from: 0, to: 5000, points: 50 } })
  const params = playParams(lab, { focus: 'fixedWindow', background: 200 })
  send({ kind: 'open', scenario: { ...presetScenario(lab, PLAY), params }, position: { time: 2000, event: Infinity } })
  const part = 'algorithm.fixedWindowRejects'
  const { detail, why } = send({ kind: 'why', part })
  expect(new Set(detail?.log.map((line) => line.part))).toEqual(new Set([part]))
  expect(why?.taken?.chain.at(-1)?.text).toContain('The selected limiter rejected')
})

test('a guard that names its values is not repeated with their identifiers', async () => {
  const lab = (await loadLab('circuit-breaker'))!
  const part = lab.partRegistry.texts.find(({ rule }) => rule?.startsWith('successful probes'))!
  expect(formatGuard(lab, part, [2, 2, 2, 2], playParams(lab))).toEqual({
    numbers: 'successful probes 2 ≥ required 2, out of 2',
  })
})

test('after a change of policy, the diagram shows no value from the policy before', async () => {
  const [first] = await watch('autoscaling', { policy: 'steps', evaluatePeriod: 60_000 }, 1)
  expect(first!.notes).toEqual({ steps1: expect.stringMatching(/^read in \d+ s$/) })
})
