import { expect, test } from 'vitest'
import { runSimCommand } from '../../src/cli/sim-command.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import type { SummaryLine } from '../../src/explain/types.ts'
import { circuitBreaker } from '../../src/labs/circuit-breaker/lab.ts'
import { deploymentController } from '../../src/labs/deployment-controller/lab.ts'
import { distributedLock } from '../../src/labs/distributed-lock/lab.ts'
import { gossip } from '../../src/labs/gossip/lab.ts'
import { healthChecks } from '../../src/labs/health-checks/lab.ts'
import { pushOrPull } from '../../src/labs/push-or-pull/lab.ts'
import { rateLimiting } from '../../src/labs/rate-limiting/lab.ts'
import { trafficShaper } from '../../src/labs/traffic-shaper/lab.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import { loadNarrator } from '../../src/worker/beats-loader.ts'
import { templateLab } from '../tooling/lab-template/lab.ts'
import { listPlayMoments, recordMoments } from './moments.ts'
import { openPlay } from './play.ts'

const outage = [
  { at: 2000, do: 'kill' },
  { at: 30_000, do: 'heal' },
]
const pause = [{ at: 3000, do: 'pause' }]
const textOf = (moments: readonly SummaryLine[]) => moments.map(({ text }) => text).join('\n')

test('an outage is told from the action to the recovery, with only the first of each event', () => {
  const moments = listPlayMoments(circuitBreaker, outage, 50_000)
  expect(moments[0]).toMatchObject({ kind: 'action', text: 'You pressed “Take backend down”.' })
  expect(moments.filter(({ part }) => part === 'machine.opens')).toHaveLength(1)
  const reopenings = moments.filter(({ part, position }) => part === 'machine.reopens' && position.time < 30_000)
  expect(reopenings).toHaveLength(1)
  expect(moments.filter(({ kind }) => kind === 'recovery').map(({ position }) => position.time > 30_000)).toEqual([
    true,
  ])
  expect(moments.length).toBeLessThanOrEqual(12)
})

test('a healthy run has no moments, although its lock changes hands', () => {
  expect(listPlayMoments(distributedLock, [], 30_000)).toEqual([])
})

test.each([
  ['ack', 'ack.retries'],
  ['pull', 'reconcile.pollDiffers'],
  ['watch', 'watch.repairs'],
])('the response of %s is told after harm, although the log omits it', (way, response) => {
  const moments = listPlayMoments(pushOrPull, [{ at: 9000, set: { loss: 0.4 } }], 25_000, { way })
  expect(moments[0]!.kind).toBe('action')
  expect(moments.flatMap(({ part }) => part ?? [])).toContain(response)
})

test('a crash is not told by the lost retries of another strategy', () => {
  const text = textOf(listPlayMoments(pushOrPull, [{ at: 2000, do: 'away' }], 3000))
  expect(text).toContain('The controller is still down.')
  expect(text).not.toMatch(/retr/i)
})

test('a promotion is routine, unless it is the outcome of a failed release', () => {
  const acts = [
    { at: 44_000, do: 'breakVersion' },
    { at: 78_000, do: 'fixVersion' },
  ]
  expect(textOf(listPlayMoments(deploymentController, acts, 250_000))).toMatch(/rolled back.*promoted/s)
  expect(listPlayMoments(deploymentController, [], 250_000)).toEqual([])
})

test.each([
  [circuitBreaker, outage, 50_000],
  [distributedLock, pause, 20_000],
  [gossip, [{ at: 2000, do: 'crash' }], 20_000],
])('the events are those of the story, at the same positions (%#)', async (lab, acts, time) => {
  await loadNarrator(lab.id)
  const { beats } = openPlay(lab, acts, time).handle({ id: 0, kind: 'beats' }).incident!
  const told = beats.filter(({ role }) => role === 'harm' || role === 'response')
  const events = listPlayMoments(lab, acts, time).filter(({ kind }) => kind === 'event')
  expect(told.length).toBeGreaterThan(2)
  expect(events.map(({ position, text }) => [position, text])).toEqual(
    told.map(({ position, text }) => [position, text.replaceAll('**', '')]),
  )
})

test('a drag is one action, and a later change starts from its end', () => {
  const acts = [0.2, 0.5, 0.9].map((connectionErrors, index) => ({ at: 2000 + 300 * index, set: { connectionErrors } }))
  const moments = listPlayMoments(circuitBreaker, [...acts, { at: 9000, set: { connectionErrors: 0.1 } }], 10_000)
  expect(moments.filter(({ kind }) => kind === 'action').map(({ text }) => text)).toEqual([
    'You raised “Connection errors” from 0% to 90%.',
    'You lowered “Connection errors” from 90% to 10%.',
  ])
})

test('an event is told with the settings that applied then', () => {
  const opening = (later: object) =>
    listPlayMoments(circuitBreaker, [outage[0]!, { at: 8000, set: later }], 9000).find(
      ({ part }) => part === 'machine.opens',
    )!
  expect(opening({ failuresToOpen: 9 }).text).toBe(opening({ arrivalRate: 9 }).text)
})

test('a warning that lasts less than half a second is left out', () => {
  const brief = (length: number) => ({
    ...templateLab,
    status: ({ now }) => ({
      kind: 'any',
      text: 'It is bad.',
      tone: now >= 2000 && now < 2000 + length ? 'caution' : 'fine',
    }),
  })
  expect(textOf(listPlayMoments(brief(300), [], 10_000))).toBe('')
  expect(listPlayMoments(brief(900), [], 10_000).map(({ kind }) => kind)).toEqual(['harm', 'recovery'])
})

test('a second fault that causes another kind of failure is a moment', () => {
  const acts = [
    { at: 3000, do: 'hang' },
    { at: 21_000, do: 'dbDown' },
  ]
  expect(textOf(listPlayMoments(healthChecks, acts, 30_000))).toMatch(
    /database down.* 00:29\.\d, \d\d requests failed/s,
  )
})

test('harm is told by its amount', () => {
  const harm = listPlayMoments(circuitBreaker, outage, 9000).find(({ kind }) => kind === 'harm')!
  expect(harm.text).toMatch(/^By 00:08\.8, 14 callers waited for a timeout, and \d\d calls were rejected\.$/)
})

test('a total that includes earlier harm says so, and does not read as the result of the action before it', () => {
  const acts = [outage[0], { at: 9000, set: { probesToClose: 5 } }]
  const harms = listPlayMoments(circuitBreaker, acts, 11_000).filter(({ kind }) => kind === 'harm')
  expect(harms.map(({ text }) => text.split(' 00:')[0])).toEqual(['By', 'From the start to'])
})

test('calm must last three seconds of playback, at the lab’s speed, to count as a recovery', () => {
  const presets = templateLab.presets.map((preset) => ({ ...preset, speed: 10 }))
  const status = ({ now }) => ({ kind: 'any', text: 'Any.', tone: now < 10_000 ? 'failed' : 'fine' })
  const tell = (time: number) => textOf(listPlayMoments({ ...templateLab, presets, status }, [], time))
  expect(tell(30_000)).not.toContain('Any.')
  expect(tell(45_000)).toContain('Any.')
})

test('a recovery is told by its caption, which holds even if a fault is still in force', () => {
  const tell = (moments: readonly SummaryLine[]) => moments.find(({ kind }) => kind === 'recovery')!.text
  expect(tell(listPlayMoments(gossip, [{ at: 2000, do: 'crash' }], 20_000))).toContain('11 of 11 nodes')
  expect(tell(listPlayMoments(circuitBreaker, outage, 50_000))).toMatch(/closed/i)
})

test('operation returns to normal only when the last pod is back', () => {
  const acts = [
    { at: 14_470, do: 'hang' },
    { at: 35_169, set: { hungShare: 0.5 } },
    { at: 62_751, set: { hungShare: 0 } },
  ]
  const moments = listPlayMoments(healthChecks, acts, 100_000)
  // The three pods return between 76.1 s and 89.2 s.
  expect(moments.at(-1)).toMatchObject({ kind: 'recovery', position: { time: 89_200 } })
})

test('calls that degrade through loss are not explained by a harmless delay', () => {
  const acts = [
    { at: 1550, set: { uploads: 6 } },
    { at: 5000, set: { scheduler: 'fifo' } },
  ]
  expect(textOf(listPlayMoments(trafficShaper, acts, 6000))).toMatch(/degraded, because .* packets were lost/)
})

test('a design’s harm is told, without the reference’s events', () => {
  const tell = (lab: AnyLab, act: string) =>
    textOf(listPlayMoments(lab, [{ at: 3000, do: act }], 20_000, { design: lab.designSlot!.reference }))
  for (const text of [tell(rateLimiting, 'burst'), tell(circuitBreaker, 'kill')]) {
    expect(text).toMatch(/^By .* calls were rejected/m)
    expect(text).not.toMatch(/Reference|the breaker opened|token/)
  }
})

test('a broken invariant always counts', () => {
  const lab = { ...templateLab, invariants: [{ key: 'early', label: 'It is early', holds: () => false }] }
  const violations = new Map([['early', { time: 2000, event: 9 }]])
  expect(textOf(recordMoments(lab, presetScenario(lab, 'play'), 5000, violations))).toContain(
    'The invariant “It is early” was violated.',
  )
})

test('JSON has the same list', async () => {
  const { stdout } = await runSimCommand(
    '--lab distributed-lock --preset play --act 3s:pause --until 20s --json'.split(' '),
  )
  const moments = listPlayMoments(distributedLock, pause, 20_000)
  expect(JSON.parse(stdout).moments).toEqual(moments.map(({ position, text }) => ({ at: position.time, text })))
})

test('a lock is not said to pass to the client whose own delayed write conflicts', async () => {
  const { stdout } = await runSimCommand('--lab distributed-lock --until 30s --json'.split(' '))
  expect(stdout).toContain('write from an earlier grant arrived')
  expect(stdout).not.toMatch(/Client (\d)’s write arrived after the lock had passed to client \1/)
})
