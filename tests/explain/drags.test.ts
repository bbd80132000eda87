import { expect, test } from 'vitest'
import { formatParamValue } from '../../src/contract/display/text.ts'
import type { ParamValues } from '../../src/contract/param.ts'
import type { PlannedAct } from '../../src/contract/preset.ts'
import { labIds, loadLab } from '../../src/labs/catalog.ts'
import { parseActs } from '../../src/scenario/act-text.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import { ask } from '../contract/explaining/oracle.ts'
import { AWKWARD_SHAPES, Hand } from '../gestures.ts'
import { SEED, sampleOf } from '../sample.ts'
import { askWhy, openPlay } from './play.ts'

const open = async (id: string, acts: string, time: number) =>
  openPlay((await loadLab(id))!, parseActs(acts) as PlannedAct[], time)

const drags = labIds.flatMap((id) => AWKWARD_SHAPES.map((shape) => [id, shape] as const))

test.each(sampleOf(drags, 8))('in %s, a fault dial’s %s drag is told with its extreme', async (id, shape) => {
  const lab = (await loadLab(id))!
  const [, dial] = lab.dials
  const param = lab.params[dial]
  const { scenario, time } = new Hand(lab, SEED).drag(dial, shape, param.max / 2).wait(1, 3)
  const extreme = formatParamValue(param, Math.max(...scenario.acts.map(({ set }) => Number(set?.[dial] ?? 0))))
  const { account, moments } = askWhy(openPlay(lab, scenario.acts, time))
  const actions = moments!.filter(({ kind }) => kind === 'action').map(({ text }) => text)
  expect(actions.join()).toContain(`to ${extreme}`)
  expect(actions.length).toBeLessThanOrEqual(3)
  if (account!.join().includes(`“${param.label}”`)) expect(account!.join()).toContain(extreme)
})

test.each([
  [
    'gives the extreme and length of a drag out and back',
    'autoscaling',
    '64000:rate=1500;71000:rate=2250;78000:rate=1500;85000:rate=480',
    100_100,
    /^You raised “Request rate” to 2,250\/s for 21 s, and as a result 15,809/,
  ],
  [
    'does not take nudges for the action',
    'health-checks',
    '7000:hungShare=0.7;13000:hungShare=0.65;16500:hungShare=0.6',
    20_510,
    /^You raised “Hung pods” from 0% to 70%, then back to 60%/,
  ],
  [
    'quotes the value that did the harm',
    'backpressure',
    '3400:offered=40;4000:offered=11',
    4500,
    /producers offered 40\/s/,
  ],
  [
    'names an earlier episode that did the harm',
    'rate-limiting',
    '3000:background=50;5000:background=2;12000:background=3;13000:background=2',
    16_000,
    /^You raised “Request rate” to 50\/s for 2 s \(starting at 00:03\.0\), and as(?!.*to 3\/s)/,
  ],
  [
    'tells both sides of a drag across the start',
    'circuit-breaker',
    '2000:arrivalRate=1;6000:arrivalRate=3;6300:arrivalRate=400',
    9000,
    /raised (it|“Arrival rate”) from 1\/s to 400\/s/,
  ],
  [
    'does not credit a fault for hiding another',
    'distributed-lock',
    '3000:pauseRate=0.5;6000:crash',
    12_000,
    /^You raised “Pause rate”/,
  ],
  [
    'puts what callers suffered before saved instances',
    'autoscaling',
    '73700:rate=1530;170000:rate=480',
    245_400,
    /1,530\/s.* requests failed/,
  ],
  [
    'names the setting whose harm the load multiplied',
    'cascading-timeouts',
    '11400:callTimeout=60;12400:arrivalRate=100',
    18_900,
    /Also, you lowered .* to 60 ms/,
  ],
  [
    'gives a value at which the slider rested',
    'thundering-herd',
    '3000:recomputeTime=1000;5600:recomputeTime=5000',
    7700,
    /to 1 s and on to 5 s/,
  ],
  [
    'does not credit more load as a fix',
    'circuit-breaker',
    '9526:connectionErrors=0.04;9775:connectionErrors=0.14;10007:connectionErrors=0.27;' +
      '10231:connectionErrors=0.42;10519:connectionErrors=0.55;11084:connectionErrors=0.68;' +
      '12167:connectionErrors=0.43;18295:arrivalRate=5;19269:arrivalRate=60;21703:arrivalRate=6;' +
      '23522:arrivalRate=250',
    26_259,
    /Also, you raised “Arrival rate”/,
  ],
  [
    'names the fault behind this event beside an earlier one with more harm',
    'health-checks',
    '8627:hungShare=0.2;9246:hungShare=0.6;9768:hungShare=0.8;11920:hungShare=0;23110:hang',
    28_498,
    /“Hung pods”.*“Hang a process”/,
  ],
  [
    'does not blame a rate that the limiter sustains',
    'rate-limiting',
    '1000:refill=60;2000:capacity=8;7000:burst',
    7500,
    /calls arrived within 3 s\./,
  ],
  ['does not mistake a click for another preset’s act', 'api-gateway', '3000:noisy', 4000, /^You pressed/],
])('Why %s', async (_, id, acts, time, told) => {
  expect(askWhy(await open(id, acts, time)).account!.join(' ')).toMatch(told)
})

test.each<readonly [string, string, ParamValues, string | undefined, number, RegExp]>([
  ['circuit-breaker', 'play', { countsTimeouts: false }, '3000:kill', 30_000, /“Count timeouts” is off/],
  [
    'autoscaling',
    'hpa',
    { loadShape: 'steady', rate: 400, startInstances: 4 },
    undefined,
    600_000,
    /4 × 39% ÷ 50% = 3\.1\d?, rounded up to 4\./,
  ],
  [
    'health-checks',
    'restart-storm',
    {},
    undefined,
    40_000,
    /“Liveness scope” included the database, so Kubernetes killed \d+ pods, which are still restarting/,
  ],
])('in %s/%s, Why names what decided the response', async (id, preset, set, acts, time, told) => {
  const lab = (await loadLab(id))!
  const base = presetScenario(lab, preset)
  const scenario = {
    ...base,
    params: { ...base.params, ...set },
    acts: acts ? (parseActs(acts) as PlannedAct[]) : base.acts,
  }
  expect(ask(lab, { name: preset, scenario, time }).why.account!.join(' ')).toMatch(told)
})

test.each([
  ['the range of a swing', 'oscillation', '35500:delay=2000;72250:cure=waits', 97_250, /swung between 0 and 200/],
  ['where a pushed slider started', 'backpressure', '1000:high=0.1;5000:low=0', 6000, /“Low watermark” from 10% to 0%/],
  ['crashes', 'autoscaling', '61000:crashRate=400', 130_100, /instances crashed \(first of \d+\)/],
  [
    'the first of several events',
    'deployment-controller',
    '51000:breakVersion',
    280_000,
    /Check \d failed.*\(first of 12\)/,
  ],
  [
    'the totals of a mechanism that copes',
    'api-gateway',
    '3000:noisy',
    6000,
    /By 00:05\.\d, [\d,]+ requests were rate limited/,
  ],
])('What happened tells %s', async (_, id, acts, time, told) => {
  expect(
    askWhy(await open(id, acts, time))
      .moments!.map(({ text }) => text)
      .join('\n'),
  ).toMatch(told)
})

test('a total that rises without any action is not told after a harmless one', async () => {
  const { moments } = askWhy(await open('push-or-pull', '1000:resyncEvery=6000', 30_000))
  expect(moments!.map(({ kind }) => kind)).toEqual(['action'])
})

test('the moments of a clip name no actor', async () => {
  const session = await open('circuit-breaker', '2000:kill', 3000)
  const { moments } = session.handle({ id: 0, kind: 'cancel', detail: { from: 0, to: 3000, points: 10 } })
  expect(moments![0]!.text).toBe('“Take backend down” was pressed.')
})
