import fc from 'fast-check'
import { expect, test } from 'vitest'
import { tellLoss } from '../../src/contract/display/comparison-text.ts'
import { formatCell } from '../../src/contract/display/differences.ts'
import { listGainCharts } from '../../src/contract/display/layout.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { listChartedFigures, readOutcome, type Without } from '../../src/contract/without.ts'
import { startRun } from '../../src/experiment/condition.ts'
import { type Answer, findAnswer } from '../../src/explain/answer.ts'
import { fitsBeat } from '../../src/explain/beats/action-beat.ts'
import type { ComparisonBeat } from '../../src/explain/comparison-beat.ts'
import { loadLabs } from '../../src/labs/catalog.ts'
import { loadComparison } from '../../src/labs/comparison-catalog.ts'
import { explainComparison } from '../../src/scenario/comparison.ts'
import { resolveOtherRun } from '../../src/scenario/other-run.ts'
import { listPlayFaults } from '../../src/scenario/play-faults.ts'
import type { Scenario } from '../../src/scenario/scenario.ts'
import { compareAt } from '../contract/comparison.ts'
import { playParams, playScenario, virtualTime } from '../contract/play-session.ts'
import type { AnyRun } from '../contract/running.ts'
import { SEED, sampleOf, sampleSize } from '../sample.ts'
import { askBeats, askLastBeat, compareRuns, finish, openLink, playForBeats } from './ask-beats.ts'
import { drawRun, RUN_KINDS } from './beat-runs.ts'
import { SITUATIONS } from './situations.ts'

const labs = (await loadLabs()).filter(({ play }) => play)

const conclude = async (lab: AnyLab, scenario: Scenario, time: number): Promise<ComparisonBeat> =>
  askLastBeat(lab, scenario, time, askBeats(await playForBeats(lab, scenario, time)))

/** Compares the whole run, since the account is slow for a long run. */
const compareWholeRun = async (lab: AnyLab, scenario: Scenario, to: number): Promise<Answer> =>
  compareRuns(lab, { scenario, from: 0, to, isOver: false })

async function concludeLink(link: string): Promise<ComparisonBeat> {
  const { lab, scenario, time } = await openLink(link)
  return conclude(lab, scenario, time)
}

function runUntil(lab: AnyLab, scenario: Scenario, time: number) {
  const run = startRun(lab, scenario)
  run.advance({ time, event: Infinity })
  return run
}

/** Replays the other run of a last beat. */
async function runOther(lab: AnyLab, scenario: Scenario, { other }: Answer, time: number) {
  const { removables } = await loadComparison(lab.id)
  return runUntil(lab, resolveOtherRun(lab, scenario, other, time, removables).scenario, time)
}

/** Returns the sentence of the Without switch. */
async function explainWithout(link: string): Promise<string> {
  const { lab, scenario, time } = await openLink(link)
  return compareAt(lab, await loadComparison(lab.id), scenario, { kind: 'without' }, time)!.account.text
}

/** Matches a sentence that gives the values at which the beat's chart ends. */
function quoteChart(lab: AnyLab, { gain, other: { kind } }: Answer, own: AnyRun, other: AnyRun): RegExp {
  const figure = listChartedFigures(lab.play!.without as never)[`without.${gain}`]!
  const [withIt, withoutIt] = (kind === 'restored' || kind === 'settings' ? [other, own] : [own, other]).map(
    ({ now, params, world }) => formatCell(figure, figure.read(world, params as never, now)).replace(/\s/g, '\\s'),
  )
  return new RegExp(`\\s${withIt}\\s.*instead of ${withoutIt}\\.`)
}

/** The faults whose usual lesson is not a gain. */
const LESSONS: Readonly<Record<string, ComparisonBeat['kind']>> = {
  'backpressure burst': 'noGain',
  'distributed-lock crash': 'noGain',
  'distributed-lock workTime': 'noGain',
  'gossip rumorRate': 'noGain',
  'health-checks arrivalRate': 'noGain',
  'push-or-pull changes': 'noGain',
  'traffic-shaper lostOnWay': 'noGain',
  'api-gateway flaky': 'harm',
  'deployment-controller arrivalRate': 'harm',
  'feedback-loops arrivalRate': 'harm',
  'health-checks dbDown': 'harm',
  'hierarchical-control cutAll': 'harm',
  'hierarchical-control loss': 'harm',
  'hysteresis level': 'harm',
  'hysteresis wild': 'harm',
  'oscillation delay': 'harm',
  'traffic-shaper mislabel': 'harm',
}

interface Press {
  /** In playback time. */
  readonly second: number
  readonly seed: number | undefined
}

const faults = labs.flatMap((lab) =>
  listPlayFaults(lab, playParams(lab)).map((fault) => ({ lab, fault, name: `${lab.id} ${fault.key}` })),
)

/** Checks that a press ends with a gain or a reason, and with the figures of the runs on screen. */
async function checkPress({ fault, lab }: (typeof faults)[number], { second, seed }: Press) {
  const played = playScenario(lab, {}, [second, fault.start], ...(fault.end ? [[second + 9, fault.end] as const] : []))
  const scenario = { ...played, seed: seed ?? played.seed }
  const beat = await conclude(lab, scenario, virtualTime(lab, second + 19))
  const { gain, kind, position, text } = beat
  const context = `at ${second} s with seed ${scenario.seed}: ${text}`
  expect.soft(kind, context).not.toBe('open')
  expect.soft(fitsBeat(text), context).toBe(true)
  expect.soft(listGainCharts(lab, gain)[0]?.key, context).toBe('gain')
  const own = runUntil(lab, scenario, position.time)
  const other = await runOther(lab, scenario, beat, position.time)
  const { gains } = lab.play!.without as Without
  if (text.endsWith('That left no clear gain.')) {
    const [withIt, withoutIt] = [own, other].map((run) => readOutcome(lab.play!.without, run as never))
    expect.soft(tellLoss(gains, withIt!, withoutIt!, true), context).toBeUndefined()
  } else if (kind === 'gain' || kind === 'harm') expect.soft(text, context).toMatch(quoteChart(lab, beat, own!, other!))
  return { beat, context, runs: { own: own!, other: other!, scenario } }
}

const anyPress = fc.noBias(
  fc.record({
    second: fc.integer({ min: 1000, max: 15_000 }).map((time) => time / 1000),
    seed: fc.integer({ min: 1, max: 1_000_000 }),
  }),
)

const exceptions = faults.filter(({ name }) => name in LESSONS)
const ordinary = faults.filter(({ name }) => !(name in LESSONS))

test.each([...exceptions, ...sampleOf(ordinary, 10)])(
  '$name teaches its lesson at any press time and seed, unless that press can meet another situation',
  async (each) => {
    const presses = fc.sample(anyPress, { numRuns: sampleSize(1, 10), seed: SEED + faults.indexOf(each) })
    for (const press of presses) {
      const { beat, context } = await checkPress(each, press)
      if (!(each.name in SITUATIONS)) expect.soft(beat.kind, context).toBe(LESSONS[each.name] ?? 'gain')
    }
  },
)

/** Each fault in `SITUATIONS` meets both of its situations at these times, with Play's seed or with another. */
const PRESSES: readonly Press[] = [3, 4.6, 6.3].flatMap((second) => [undefined, 17].map((seed) => ({ second, seed })))

test.each(faults.filter(({ name }) => name in SITUATIONS))('$name also says what its press met', async (each) => {
  const met = new Set<ComparisonBeat['kind']>()
  for (const press of PRESSES) {
    const { beat, context, runs } = await checkPress(each, press)
    const [shown, reason] = SITUATIONS[each.name]!({ ...runs, at: (time) => runUntil(each.lab, runs.scenario, time) })
    expect(beat.kind, context).toBe(shown)
    if (reason) expect(beat.text, context).toContain(reason)
    if (met.add(shown).size === sampleSize(2, Infinity)) break
  }
  expect(met.size).toBe(2)
})

test('a switch that an outlier left stuck gets no credit for missing the noise', async () => {
  const { beat } = await checkPress(faults.find(({ name }) => name === 'hysteresis wild')!, { second: 8.3, seed: 105 })
  expect(beat.kind).toBe('harm')
})

test('both runs are the same until the first action, although fencing delays each grant', async () => {
  expect((await concludeLink('#/distributed-lock/play?acts=4600:pause&at=13000')).text).toMatch(
    /with fencing, the storage accepted 0 stale writes instead of 1/,
  )
})

test.each([
  ['distributed-lock/play?acts=2700:fencing=none;6400:pause&at=15000', /with fencing, .* 0 stale writes instead of/],
  [
    'autoscaling/play?acts=29000:cooldownUp=600000;71000:rate=2000&at=270000',
    /with .*cooldown at [1-9].* requests failed instead of/,
  ],
  ['circuit-breaker/play?acts=2000:disable;3000:kill&at=15000', /with the breaker, .* instead of/],
])('%s is compared with what the user took away', async (link, told) => {
  const beat = await concludeLink(`#/${link}`)
  expect(beat).toMatchObject({ kind: 'gain', title: expect.stringMatching(/^With /) })
  expect(beat.text).toMatch(told)
})

test('a mechanism that is off but would not help leaves the comparison to the setting that decided', async () => {
  const { text } = await concludeLink(
    '#/deployment-controller/play?replicas=1&arrivalRate=10&strategy=rolling&unavailable=1' +
      '&minReady=120000&acts=10000:release&at=13000',
  )
  expect(text).toMatch(/with max unavailable at 0%, 0 users/)
})

test('a figure of the last few seconds is no gain in an incident that is over', async () => {
  const { kind } = await concludeLink(
    '#/backpressure/play?offered=0.083&serviceTime=6000&feedbackDelay=18000&acts=325380:burst(items=20)&at=1072920',
  )
  expect(kind).toBe('noGain')
})

test('a mechanism that did harm is told with its reason and the amount, and the Without switch has that reason', async () => {
  const { lab, scenario, time } = await openLink('#/health-checks/play?acts=7800:dbDown;31000:heal&at=52000')
  expect((await conclude(lab, scenario, time)).text).toMatch(/same database.* \d+ requests failed .* instead of \d+\.$/)
  expect(await explainWithout('#/health-checks/play?acts=7800:dbDown;31000:heal&at=52000')).toContain('same database')
})

test.each([
  [
    'feedback-loops/play?acts=9000:tries=0&at=14000',
    /^Another run adds retries\. Even without retries, only \d requests? failed.* Retries hide brief faults/,
  ],
  ['health-checks/play?acts=16000:hang&at=17500', /have not removed the faulty pod yet.* Health checks route/],
])('%s ends with the reason and the mechanism’s purpose', async (link, told) => {
  expect(await concludeLink(`#/${link}`)).toMatchObject({ kind: 'noGain', text: expect.stringMatching(told) })
})

test.each([
  [
    'health-checks',
    12_025,
    'long timers',
    /healthy ones out of rotation\. With health checks, \d+ requests were served instead of/,
  ],
  ['api-gateway', 12_029, 'plain gestures', /ejected every backend\. .* instead of \d+\.$/],
  ['oscillation', 12_032, 'two faults', /overcorrected\. .* instead of [\d,]+\.$/],
  [
    'traffic-shaper',
    12_031,
    'long timers',
    /mislabelled uploads starved the video\. With priorities, the video delivered/,
  ],
  ['hysteresis', 12_036, 'another algorithm', /outlier’s mistake\. With hysteresis, .* wrong for .* instead of/],
] as const)('%s: the generated run %d ends with the harm, its reason and the amount', async (id, seed, kind, told) => {
  const lab = labs.find((each) => each.id === id)!
  const { scenario, time } = drawRun(lab, seed, kind)
  const beat = await compareWholeRun(lab, scenario, time)
  expect(beat).toMatchObject({ kind: 'harm', text: expect.stringMatching(told) })
  expect(beat.text).toMatch(
    quoteChart(lab, beat, runUntil(lab, scenario, time), await runOther(lab, scenario, beat, time)),
  )
})

test.each([
  ['health-checks', 313, 'harm', 'restarted healthy ones'],
  ['push-or-pull', 308, 'harm', 'each retransmission'],
  ['hierarchical-control', 302, 'harm', 'some leases expired'],
  ['hierarchical-control', 311, 'noGain', 'No lease has relieved'],
  ['feedback-loops', 316, 'noGain', 'No attempt timed out'],
  ['autoscaling', 883_004, 'noGain', 'too late'],
  ['hierarchical-control', 883_037, 'harm', 'left cells short'],
  ['thundering-herd', 771_007, 'noGain', 'coalescing is off'],
  ['circuit-breaker', 771_019, 'noGain', 'would not have failed yet'],
  ['push-or-pull', 771_014, 'noGain', 'lag in both runs'],
])('%s: the generated run %d ends with a reason of the kind %s', async (id, seed, kind, reason) => {
  const lab = labs.find((each) => each.id === id)!
  const { scenario, time } = drawRun(lab, seed, RUN_KINDS[seed % RUN_KINDS.length]!)
  expect(await compareWholeRun(lab, scenario, time)).toMatchObject({
    kind,
    text: expect.stringContaining(reason),
  })
})

test.each([
  ['distributed-lock/play?acts=2120:pause;7610:fencing=none&at=12000', 'Since the switch, no client has lost'],
  ['distributed-lock/play?acts=1000:fencing=none;2000:ttl=600&at=20000', 'fencing delays each grant'],
  ['health-checks/play?liveReads=all&acts=5000:dbDown&at=30000', 'restarted healthy ones'],
])('%s gives the reason that both runs recorded', async (link, reason) => {
  const { lab, scenario, time } = await openLink(`#/${link}`)
  expect((await compareWholeRun(lab, scenario, time)).text).toContain(reason)
})

test('a flood that the backends could have served ends with that reason', async () => {
  const { lab, scenario, time } = await openLink('#/api-gateway/play?serviceTime=1&acts=1000:noisy&at=2000')
  expect(await compareWholeRun(lab, scenario, time)).toMatchObject({
    kind: 'noGain',
    text: expect.stringContaining('stopped the flood'),
  })
})

test('a fault that has not reached the second run is told with the mechanism’s purpose', async () => {
  const { lab, scenario, time } = await openLink(
    '#/thundering-herd/play?acts=2600:ttl=90000;10000:recomputeTime=5000&at=17000',
  )
  const { text } = await compareRuns(lab, { scenario, from: 2000, to: time, isOver: false })
  expect(text).toMatch(/has not refreshed its key.* Protection spares/)
})

test('a restored setting that improves only a further effect charts that effect', async () => {
  const { lab, scenario, time } = await openLink('#/distributed-lock/play?acts=2000:ttl=20000;4600:crash&at=30000')
  const period = { scenario, from: 1000, to: time, isOver: true, setting: { ttl: 1500 } }
  const beat = finish(findAnswer(lab, await loadComparison(lab.id), period))
  expect(beat).toMatchObject({ kind: 'gain', gain: 'crashWait' })
  expect(listGainCharts(lab, beat.gain)[0]?.key).toBe('gain')
  expect(beat.text).toMatch(
    quoteChart(lab, beat, runUntil(lab, scenario, time), await runOther(lab, scenario, beat, time)),
  )
})

test('a mechanism that the user turned off returns with the value that the run began with', async () => {
  const { lab, scenario, time } = await openLink(
    '#/distributed-lock/play?fencing=maxSeen&acts=2700:fencing=none;6400:pause&at=15000',
  )
  const other = await runOther(lab, scenario, await conclude(lab, scenario, time), time)
  expect(other.params['fencing']).toBe('maxSeen')
})

test.each([
  ['distributed-lock/play?acts=4000:ttl=15000;4400:crash&at=13000', 'different TTLs'],
  ['distributed-lock/play?acts=4000:ttl=15000;4900:crash&at=13000', 'different TTLs'],
  ['distributed-lock/play?acts=4000:ttl=15000;9000:crash&at=13000', 'A crashed client writes nothing'],
  ['distributed-lock/play?heartbeat=0&ttl=3000&workTime=2500&acts=9000:crash&at=15000', 'waits differ by chance'],
  ['health-checks/play?acts=5000:hang&at=5000', 'not removed the faulty pod yet'],
  ['health-checks/play?acts=5000:arrivalRate=500;9000:arrivalRate=8&at=16000', /healthy pods left.* with no pod/],
])('the Without switch explains %s', async (link, reason) => {
  expect(await explainWithout(`#/${link}`)).toMatch(reason)
})

test('a longer TTL is not named as the cause of the shorter wait', async () => {
  const { explainNoGain } = await loadComparison('distributed-lock')
  const explainWithTtl = (crashTtl: number) =>
    explainNoGain!({
      own: { crashWait: 500, crashTtl },
      other: { crashWait: 4000, crashTtl: 5000 },
      params: {},
      did: () => true,
      had: () => false,
    } as never)
  expect(explainWithTtl(1000)).toMatch('different TTLs')
  expect(explainWithTtl(9000)).not.toContain('TTL')
})

test.each([
  ['acts=4000:ttl=15000;4400:crash', 'Its TTL was still 1.5 s, not 15 s.'],
  ['acts=1000:ttl=3000;4400:crash', 'That frees it'],
  ['service=lease&ttl=1500&acts=4400:crash', 'That frees it'],
  ['seed=7896&service=lease&ttl=3000&acts=3605:crash', 'That frees it'],
])('the expiry in %s names a TTL only if the setting has changed since', async (query, effect) => {
  const { lab, scenario, time } = await openLink(`#/distributed-lock/play?${query}&at=9000`)
  const { beats } = askBeats(await playForBeats(lab, scenario, time))
  expect(beats.map(({ text }) => text).join()).toContain(`**expired**. ${effect}`)
})

test('a user’s design does not get the built-in mechanism’s reason', async () => {
  const { lab, scenario, time } = await openLink('#/health-checks/play?acts=7800:dbDown;31000:heal&at=52000')
  const comparison = await loadComparison(lab.id)
  const { other, own, resolved } = compareAt(lab, comparison, scenario, { kind: 'without' }, time)!
  function explainWith(design: string): string {
    const designed = { ...scenario, params: { ...scenario.params, design } }
    return explainComparison(resolved, comparison, { scenario: designed, position: { time }, outcome: own }, other).text
  }
  expect(explainWith('')).toContain('same database')
  expect(explainWith('stateDiagram-v2\n[*] --> Healthy')).not.toContain('same database')
})
