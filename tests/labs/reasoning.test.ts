import { expect, test } from 'vitest'
import { getPartLabels } from '../../src/app/features/play/inspect/part-labels.ts'
import { formatMetrics } from '../../src/contract/display/metric-text.ts'
import type { ParamValues } from '../../src/contract/param.ts'
import type { PlannedAct } from '../../src/contract/preset.ts'
import { formatStepTitle } from '../../src/contract/step.ts'
import { loadLab } from '../../src/labs/catalog.ts'
import { readLockSystem } from '../../src/labs/distributed-lock/view/data/system.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import { listSteps } from '../contract/explaining/steps.ts'
import { listAnswers } from '../contract/explaining/why.ts'
import { playParams, playScenario, virtualTime } from '../contract/play-session.ts'
import { startRun } from '../contract/running.ts'
import { listPlayMoments } from '../explain/moments.ts'
import { askWhy, openPlay } from '../explain/play.ts'
import { loadProtectedLab } from './protected-play.ts'

async function changePlay(id: string, set: ParamValues) {
  const lab = await loadProtectedLab(id)
  return { lab, scenario: playScenario(lab, {}, [1, { name: 'change', set }]) }
}

test.each<readonly [string, ParamValues, string, RegExp]>([
  [
    'health-checks',
    { hungShare: 0.5 },
    'container.livenessKills',
    /^\w+-\d: NotReady → Stopping\. Its liveness probe failed 4 times/,
  ],
  [
    'rate-limiting',
    { background: 20 },
    'bucket.lacks',
    /^Request \d+: Rejected\. The bucket held 0\.\d+ tokens, and a call needs 1/,
  ],
  [
    'autoscaling',
    { rate: 730 },
    'machine.exceeds',
    /^Stable → Scaling up\. CPU is \d+%, above 80%, so the autoscaler adds 2 instances/,
  ],
  ['thundering-herd', { recomputeTime: 120 }, 'read.stores', /^Read \d+: Value stored\./],
  ['autoscaling', { rate: 730 }, 'machine.expires', /^Cooldown → Stable\./],
])('in %s with %o, the step of %s has its actor, drawn states and deciding value', async (id, set, part, line) => {
  const { lab, scenario } = await changePlay(id, set)
  const { step } = [...listSteps(lab, scenario, virtualTime(lab, 15))].find((each) => each.step.part === part)!
  expect(`${formatStepTitle(step)}. ${step.reason}`).toMatch(line)
})

test('Why is about the rumor that the caption says has missed nodes', async () => {
  const { lab, scenario } = await changePlay('gossip', { loss: 0.8 })
  const { caption, why } = [...listAnswers(lab, scenario)].find((each) => each.caption.kind === 'missed')!
  const { missedNodes, phase, rumorNumber } = caption.data!
  const rumor = Number(rumorNumber) - (phase === 'spreading' ? 1 : 0)
  expect(why.reasoning!.join(' ')).toMatch(
    new RegExp(`^Rumor ${rumor}\\b.* unknown to ${missedNodes} node.*Message loss`),
  )
})

test.each<readonly [string, string, ParamValues, readonly PlannedAct[], number, number]>([
  [
    'oscillation',
    'Delay compensation counts',
    { cure: 'remembers' },
    [{ at: 35_000, set: { delay: 5000 } }],
    72_500,
    1985,
  ],
  ['oscillation', 'mean of 5 errors', { cure: 'averages' }, [{ at: 30_500, set: { load: 1600 } }], 44_000, 7857],
  ['oscillation', 'The cooldown gives', { cure: 'waits' }, [], 500, 1],
  [
    'split-brain',
    'D is blocked until its disk has caught up',
    {},
    [
      { at: 2800, do: 'crash' },
      { at: 7400, set: { writeRate: 114 } },
    ],
    7900,
    2040,
  ],
  ['without-consensus', 'sold tickets before they had heard', {}, [{ at: 2800, set: { rate: 40 } }], 15_900, 6300],
  [
    'gossip',
    'reached every node without losing a message',
    {},
    [
      { at: 2600, set: { loss: 0.72 } },
      { at: 5400, set: { rumorRate: 48 } },
    ],
    5450,
    9747,
  ],
  ['autoscaling', 'schedule does not react', { policy: 'scheduled' }, [{ at: 59_000, do: 'surge' }], 96_000, 5486],
  ['hierarchical-control', 'no messages and no parent', { way: 'own' }, [{ at: 5000, set: { loss: 0.8 } }], 9000, 1],
  [
    'thundering-herd',
    '43 reads waited',
    {},
    [
      { at: 1500, do: 'stampede' },
      { at: 4200, set: { clients: 14_330 } },
    ],
    4450,
    8986,
  ],
  ['traffic-shaper', 'voice first', {}, [], 500, 5238],
])('in %s, Why says “%s”', async (id, words, set, acts, time, seed) => {
  const session = openPlay(await loadProtectedLab(id), acts, time, set, seed)
  expect(askWhy(session).reasoning!.join(' ')).toContain(words)
})

test('the limiter’s headline counts say that they restart with its limits', async () => {
  const lab = (await loadLab('rate-limiting'))!
  const counts = formatMetrics(lab, playParams(lab), { admitted: 2, refused: 5 }).filter(
    ({ probe }) => probe === 'admitted' || probe === 'refused',
  )
  expect(counts.map(({ note }) => note)).toEqual(Array(2).fill('calls with these limits'))
})

test('after a recovery, Why ends on the fix, and not on the latest routine request', async () => {
  const acts = [
    { at: 4100, set: { flaky: 0.8 } },
    { at: 7600, set: { flaky: 0 } },
  ]
  const { reasoning } = askWhy(openPlay((await loadLab('api-gateway'))!, acts, 16_000))
  expect(reasoning!.at(-1)).toMatch(/^At 00:07\.6, you lowered/)
})

test('a client whose grant is on its way is not said to wait for its own lock', async () => {
  const session = openPlay((await loadLab('distributed-lock'))!, [], 0)
  const diagram = { key: 'life', compact: true }
  const { caption } = session.handle({ id: 0, kind: 'transition', diagram, budget: Infinity })
  expect(caption.text).toMatch(/granted\*\* to client \d, with 0 waiting for a turn\.$/)
})

test('the lock’s picture does not count its holder as waiting', async () => {
  const lab = (await loadLab('distributed-lock'))!
  const run = startRun(lab, presetScenario(lab, 'play'))
  const read = () => readLockSystem(run.world, run.params, run.now)
  while (read().waiting === 0) run.advance({ time: Infinity, event: run.number + 1 })
  while (read().holder === 0) run.advance({ time: Infinity, event: run.number + 1 })
  expect(read().clients.find(({ number }) => number === read().holder)!.status).toBe('granted')
  expect(read().waiting).toBe(0)
})

test('the shaper blames a wrong mark only if its scheduler reads marks', async () => {
  const lab = (await loadLab('traffic-shaper'))!
  const tell = (scheduler: string) =>
    askWhy(openPlay(lab, [{ at: 1200, do: 'mislabel' }], 5400, { scheduler })).reasoning!.join(' ')
  expect(tell('priority')).toContain('marked its bulk traffic as voice')
  expect(tell('fqCodel')).toContain('the mislabelled sender took its share of the link')
})

test('two actions are named with the harm that they share, since only one may have caused the event', async () => {
  const acts = [
    { at: 4900, set: { crowd: 6.5 } },
    { at: 8700, do: 'cutAll' },
  ]
  const { reasoning } = askWhy(openPlay((await loadLab('hierarchical-control'))!, acts, 12_200, {}, 6333))
  expect(reasoning![1]).toMatch(
    /Hotspot multiplier.*Stop the parent.*as a result \d+ requests were rejected needlessly/,
  )
})

test('the lock’s caption moves on from a rejected write when a holder crashes', async () => {
  const lab = (await loadLab('distributed-lock'))!
  const acts = [
    { at: 2640, do: 'pause' },
    { at: 6850, do: 'crash' },
  ]
  const kindAt = (time: number) => openPlay(lab, acts, time).handle({ id: 0, kind: 'inspect' }).caption.kind
  expect([8000, 9000, 10_000].map(kindAt)).toEqual(['rejection', 'orphaned', 'expiry'])
})

test('Why credits the end of flapping to the fix, despite its cost, and not to a cooldown', async () => {
  const acts = [
    { at: 59_900, set: { rate: 1500 } },
    { at: 177_700, set: { lower: 0.75 } },
    { at: 269_900, set: { lower: 0.35 } },
  ]
  const { reasoning } = askWhy(openPlay((await loadLab('autoscaling'))!, acts, 374_000))
  expect(reasoning!.at(-1)).toMatch(/to 35%, and that helped: the autoscaler flapped \d times instead of \d/)
  expect(reasoning!.join(' ')).not.toMatch(/cooldown/i)
})

test('the first of several pods to return is not told as the recovery', async () => {
  const acts = [
    { at: 5160, do: 'hang' },
    { at: 23_960, set: { hungShare: 0.5 } },
    { at: 46_550, set: { hungShare: 0 } },
  ]
  const lab = (await loadLab('health-checks'))!
  const { reasoning } = askWhy(openPlay(lab, acts, 76_000))
  const [firstReturn, recovery] = listPlayMoments(lab, acts, 76_000).slice(-2)
  expect([firstReturn!.text, recovery!.kind]).toEqual([expect.stringContaining('back in rotation'), 'recovery'])
  expect(recovery!.position.time).toBeGreaterThan(firstReturn!.position.time)
  expect(reasoning!.join(' ')).not.toContain('became ready')
})

test.each([
  ['split-brain', 'roles.outdated', 'Leader → Follower', 'Leader → No leader'],
  ['autoscaling', 'machine.expires', 'Cooldown → Stable', 'Waiting → Stable'],
])('in %s, Why names %s by the states that the visible diagram draws', async (id, part, overview, whole) => {
  const lab = await loadProtectedLab(id)
  expect([true, false].map((compact) => getPartLabels(lab, part, { compact })!.title)).toEqual([overview, whole])
})
