import fc from 'fast-check'
import { expect, test } from 'vitest'
import { formatFigure } from '../../src/contract/display/differences.ts'
import { listGainCharts } from '../../src/contract/display/layout.ts'
import { tellLoss } from '../../src/contract/display/without-text.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { listChartedFigures, readOutcome, type Without } from '../../src/contract/without.ts'
import { startRun } from '../../src/experiment/condition.ts'
import { type Answer, findAnswer } from '../../src/explain/answer.ts'
import { fitsBeat } from '../../src/explain/beats/action-beat.ts'
import { retime } from '../../src/explain/retiming.ts'
import type { WithoutBeat } from '../../src/explain/without-beat.ts'
import { loadLabs } from '../../src/labs/catalog.ts'
import { loadComparison } from '../../src/labs/comparison-catalog.ts'
import { explainWithout } from '../../src/scenario/comparison.ts'
import { listPlayFaults } from '../../src/scenario/play-faults.ts'
import type { Scenario } from '../../src/scenario/scenario.ts'
import { withoutMechanism } from '../../src/scenario/without.ts'
import { playParams, playScenario, virtualTime } from '../contract/play-session.ts'
import type { AnyRun } from '../contract/running.ts'
import { SEED, sampleOf, sampleSize } from '../sample.ts'
import { askBeats, askLastBeat, compareRuns, openLink, playForBeats } from './ask-beats.ts'
import { drawRun, RUN_KINDS } from './beat-runs.ts'
import { SITUATIONS } from './situations.ts'

const labs = (await loadLabs()).filter(({ play }) => play)

const conclude = async (lab: AnyLab, scenario: Scenario, time: number): Promise<WithoutBeat> =>
  askLastBeat(lab, scenario, time, askBeats(await playForBeats(lab, scenario, time)))

/** Compares only the two runs on screen. The account and the replays with other timing are slow for a long run. */
async function compareWholeRun(lab: AnyLab, scenario: Scenario, to: number): Promise<Answer> {
  const work = findAnswer(lab, await loadComparison(lab.id), { scenario, from: 0, to, isOver: false })
  for (;;) {
    const step = work.next()
    if (step.done) return step.value
  }
}

async function concludeLink(link: string): Promise<WithoutBeat> {
  const { lab, scenario, time } = await openLink(link)
  return conclude(lab, scenario, time)
}

function runUntil(lab: AnyLab, scenario: Scenario, time: number) {
  const run = startRun(lab, scenario)
  run.advance({ time, event: Infinity })
  return run
}

/** Matches a sentence that gives the values at which the beat's chart ends. */
function quoteChart(
  lab: AnyLab,
  { gain, second }: Pick<WithoutBeat, 'gain' | 'second'>,
  own: AnyRun,
  other: AnyRun,
): RegExp {
  const figure = listChartedFigures(lab.play!.without as never)[`without.${gain}`]!
  const [withIt, withoutIt] = (second.isRestored ? [other, own] : [own, other]).map(({ now, params, world }) =>
    formatFigure(figure, figure.read(world, params as never, now)).replace(/\s/g, '\\s'),
  )
  return new RegExp(`\\s${withIt}\\s.*instead of ${withoutIt}\\.`)
}

/** The faults whose lesson is not a gain. */
const LESSONS: Readonly<Record<string, WithoutBeat['kind']>> = {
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

/** Checks that a press ends with its fault's lesson, and with the figures of the runs on screen. */
async function checkPress({ fault, lab, name }: (typeof faults)[number], { second, seed }: Press) {
  const played = playScenario(lab, {}, [second, fault.start], ...(fault.end ? [[second + 9, fault.end] as const] : []))
  const scenario = { ...played, seed: seed ?? played.seed }
  const beat = await conclude(lab, scenario, virtualTime(lab, second + 19))
  const { gain, kind, position, shown, text } = beat
  const context = `at ${second} s with seed ${scenario.seed}: ${text}`
  expect.soft(kind, context).toBe(LESSONS[name] ?? 'gain')
  expect.soft(text.includes('other timing'), context).toBe(shown !== kind)
  expect.soft(fitsBeat(text), context).toBe(true)
  expect.soft(listGainCharts(lab, gain)[0]?.key, context).toBe('gain')
  const [own, other] = [scenario, beat.second.scenario].map((each) => runUntil(lab, each, position.time))
  const { gains } = lab.play!.without as Without
  if (text.endsWith('That left no clear gain.')) {
    const [withIt, withoutIt] = [own, other].map((run) => readOutcome(lab.play!.without, run as never))
    expect.soft(tellLoss(gains, withIt!, withoutIt!, true), context).toBeUndefined()
  } else if (shown === 'gain' || (shown === 'harm' && kind === 'harm'))
    expect.soft(text, context).toMatch(quoteChart(lab, beat, own!, other!))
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
  '$name teaches the same lesson at any press time and seed',
  async (each) => {
    const presses = fc.sample(anyPress, { numRuns: sampleSize(1, 10), seed: SEED + faults.indexOf(each) })
    for (const press of presses) await checkPress(each, press)
  },
)

/** Each fault in `SITUATIONS` meets both of its situations at these times, with Play's seed or with another. */
const PRESSES: readonly Press[] = [3, 4.6, 6.3].flatMap((second) => [undefined, 17].map((seed) => ({ second, seed })))

test.each(faults.filter(({ name }) => name in SITUATIONS))('$name also says what its press met', async (each) => {
  const met = new Set<WithoutBeat['shown']>()
  for (const press of PRESSES) {
    const { beat, context, runs } = await checkPress(each, press)
    const [shown, reason] = SITUATIONS[each.name]!({ ...runs, at: (time) => runUntil(each.lab, runs.scenario, time) })
    expect(beat.shown, context).toBe(shown)
    if (reason) expect(beat.text, context).toContain(reason)
    if (met.add(shown).size === sampleSize(2, Infinity)) break
  }
  expect(met.size).toBe(2)
})

test('replays with other timing keep the gaps between actions, and forget the seed and the wait before the first', async () => {
  async function retimeLink(query: string) {
    const { lab, scenario, time } = await openLink(`#/circuit-breaker/play?${query}`)
    return retime(lab, { scenario, from: scenario.acts[0]!.at, to: time, isOver: true })
  }
  const early = await retimeLink('acts=3000:kill;8000:heal&at=12000')
  expect(await retimeLink('seed=5&acts=61234:kill;66234:heal&at=72000')).toEqual(early)
  for (const { scenario } of early) expect(scenario.acts[1]!.at - scenario.acts[0]!.at).toBe(5000)
  // Other settings keep their time to warm up.
  for (const { from } of await retimeLink('arrivalRate=1&acts=61234:kill&at=72000'))
    expect(from).toBeGreaterThan(61_234)
})

test('a switch that an outlier left stuck gets no credit for missing the noise', async () => {
  const { beat } = await checkPress(faults.find(({ name }) => name === 'hysteresis wild')!, { second: 8.3, seed: 105 })
  expect(beat.shown).toBe('harm')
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
    /with “[^”]*ooldown[^”]*” at [1-9].* requests failed instead of/,
  ],
  ['circuit-breaker/play?acts=2000:disable;3000:kill&at=15000', /with the breaker, .* instead of/],
])('%s is compared with what the user took away', async (link, told) => {
  const beat = await concludeLink(`#/${link}`)
  expect(beat).toMatchObject({ kind: 'gain', second: { isRestored: true } })
  expect(beat.text).toMatch(told)
})

test('a mechanism that is off but would not help leaves the comparison to the setting that decided', async () => {
  const { text } = await concludeLink(
    '#/deployment-controller/play?replicas=1&arrivalRate=10&strategy=rolling&unavailable=1' +
      '&minReady=120000&acts=10000:release&at=13000',
  )
  expect(text).toMatch(/with “Max unavailable” at 0%, 0 users/)
})

test('a figure of the last few seconds is no gain in an incident that is over', async () => {
  const { shown } = await concludeLink(
    '#/backpressure/play?offered=0.083&serviceTime=6000&feedbackDelay=18000&acts=325380:burst(items=20)&at=1072920',
  )
  expect(shown).toBe('noGain')
})

test('harm that prevails only with other timing is not said to be absent from the user’s run', async () => {
  const { text } = await concludeLink(
    '#/oscillation/play?acts=50972:more;63680:delay=500;65097:delay=1000;66220:delay=1500;68798:delay=2000;' +
      '70303:delay=2500;112782:delay=2000;114381:delay=1500;115526:delay=1000;116833:delay=500;118152:delay=0;' +
      '150285:usual&at=236385',
  )
  expect(text).toContain('With other timing, harm prevailed')
})

test('a mechanism that did harm is told with its reason and the amount, and the Without switch has that reason', async () => {
  const { lab, scenario, time } = await openLink('#/health-checks/play?acts=7800:dbDown;31000:heal&at=52000')
  expect((await conclude(lab, scenario, time)).text).toMatch(/same database.* \d+ requests failed .* instead of \d+\.$/)
  const [outcome, other] = [scenario, withoutMechanism(scenario, lab)].map((each) =>
    readOutcome(lab.play!.without, runUntil(lab, each, time) as never),
  )
  const own = { scenario, position: { time }, outcome: outcome! }
  expect(explainWithout(lab, await loadComparison(lab.id), own, other!).text).toContain('same database')
})

test.each([
  [
    'feedback-loops/play?acts=9000:tries=0&at=14000',
    /^The replay adds retries\. Even without retries, only \d requests? failed.* Retries hide brief faults/,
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
  const { second } = beat.pair
  const [own, other] = [scenario, second.scenario].map((each) => runUntil(lab, each, time))
  expect(beat.text).toMatch(quoteChart(lab, { gain: beat.gain, second }, own!, other!))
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
  ['distributed-lock/play?acts=2120:pause;7610:fencing=none&at=12000', 'while fencing was off'],
  ['distributed-lock/play?acts=1000:fencing=none;2000:ttl=600&at=20000', 'Fencing delays each grant'],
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
  const beat = await compareRuns(lab, { scenario, from: 1000, to: time, isOver: true, setting: { ttl: 1500 } })
  expect(beat).toMatchObject({ kind: 'gain', gain: 'crashWait' })
  expect(listGainCharts(lab, beat.gain)[0]?.key).toBe('gain')
  expect(beat.text).toMatch(
    quoteChart(lab, beat, runUntil(lab, scenario, time), runUntil(lab, beat.second.scenario, time)),
  )
})

test('a mechanism that the user turned off returns with the value that the run began with', async () => {
  const { second } = await concludeLink(
    '#/distributed-lock/play?fencing=maxSeen&acts=2700:fencing=none;6400:pause&at=15000',
  )
  expect(second.scenario.params['fencing']).toBe('maxSeen')
})

test.each([
  ['distributed-lock/play?acts=4000:ttl=15000;4400:crash&at=13000', /TTL was 1.5\ss with fencing and 15\ss without/],
  ['distributed-lock/play?acts=4000:ttl=15000;4900:crash&at=13000', /TTL was 15\ss with fencing and 1.5\ss without/],
  ['distributed-lock/play?acts=4000:ttl=15000;9000:crash&at=13000', 'A crashed client writes nothing'],
  ['distributed-lock/play?heartbeat=0&ttl=3000&workTime=2500&acts=9000:crash&at=15000', 'waits differ by chance'],
  ['health-checks/play?acts=5000:hang&at=5000', 'not removed the faulty pod yet'],
  ['health-checks/play?acts=5000:arrivalRate=500;9000:arrivalRate=8&at=16000', /healthy pods left.* with no pod/],
])('the Without switch explains %s', async (link, reason) => {
  const { lab, scenario, time } = await openLink(`#/${link}`)
  const [outcome, other] = [scenario, withoutMechanism(scenario, lab)].map((each) =>
    readOutcome(lab.play!.without, runUntil(lab, each, time) as never),
  )
  const own = { scenario, position: { time }, outcome: outcome! }
  expect(explainWithout(lab, await loadComparison(lab.id), own, other!).text).toMatch(reason)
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
  expect(explainWithTtl(1000)).toMatch(/TTL was 1\ss with fencing and 5\ss without/)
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
  const [outcome, other] = [scenario, withoutMechanism(scenario, lab)].map((each) =>
    readOutcome(lab.play!.without, runUntil(lab, each, time) as never),
  )
  const comparison = await loadComparison(lab.id)
  function explainWith(design: string): string {
    const own = {
      scenario: { ...scenario, params: { ...scenario.params, design } },
      position: { time },
      outcome: outcome!,
    }
    return explainWithout(lab, comparison, own, other!).text
  }
  expect(explainWith('')).toContain('same database')
  expect(explainWith('stateDiagram-v2\n[*] --> Healthy')).not.toContain('same database')
})
