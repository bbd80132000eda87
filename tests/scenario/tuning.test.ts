import { describe, expect, test } from 'vitest'
import { listMainSettings } from '../../src/contract/display/layout.ts'
import { describeSettingChange } from '../../src/contract/display/tuning-text.ts'
import { readOutcome } from '../../src/contract/without.ts'
import { measureRun } from '../../src/experiment/sweep.ts'
import { loadLabs } from '../../src/labs/catalog.ts'
import { parseActs } from '../../src/scenario/act-text.ts'
import { presetScenario, withSettings } from '../../src/scenario/scenario.ts'
import { readLink } from '../../src/scenario/sharing/codec.ts'
import { parseScenarioFile, serializeScenarioFile } from '../../src/scenario/sharing/file.ts'
import { listRunIndexes } from '../../src/scenario/sweep/sweep.ts'
import {
  coarseToFine,
  createChanceSweep,
  createTradeOffSweep,
  findTradeOff,
  listUnconfirmed,
} from '../../src/scenario/sweep/trade-off.ts'
import { isTunable, planTuning, retune } from '../../src/scenario/tuning.ts'
import { drag, playParams, playPreset, playScenario, virtualTime } from '../contract/play-session.ts'
import { startRun } from '../contract/running.ts'

const labs = await loadLabs()
const labNamed = (name: string) => labs.find(({ id }) => id === name)!
const breaker = labNamed('circuit-breaker')
const scenarioOf = (lab, acts: string) => ({ ...presetScenario(lab, 'play'), acts: parseActs(acts) }) as never
const runSweep = (lab, sweep) => listRunIndexes(sweep).map((run) => measureRun(lab, sweep, run))

function measureTradeOff(lab, question, values) {
  const results = runSweep(lab, createTradeOffSweep(lab, question, values))
  const effects = findTradeOff(
    lab,
    results.map(({ run, figures }) => ({ value: values[run], figures: figures! })),
  )
  return { effects, unconfirmed: listUnconfirmed(effects, runSweep(lab, createChanceSweep(lab, question, effects))) }
}

test('Before has the settings of the first fault, and After has the current ones from the start', () => {
  const scenario = scenarioOf(
    breaker,
    '1000:openWait=8000;2000:sendOne;3000:kill;5000:openWait=3000;6000:heal;7000:openWait=2000',
  )
  const { after, tuning } = planTuning(breaker, scenario, 9000)!
  expect(after.params['openWait']).toBe(2000)
  expect(after.acts.map((act) => act.do)).toEqual(['sendOne', 'kill', 'heal'])
  expect(tuning).toMatchObject({ before: { openWait: 8000 }, setting: 'openWait' })
  expect(describeSettingChange(breaker, after.params, tuning.before)).toBe('recovery timeout at 2 s instead of 8 s')
})

test('the sentence credits no single setting if several have changed', () => {
  const lock = labNamed('distributed-lock')
  const after = { ttl: 6000, fencing: 'none', heartbeat: 100 }
  expect(describeSettingChange(lock, after, { ttl: 1500, fencing: 'stamped' })).toBe(
    'TTL at 6 s and fencing token check set to Off',
  )
  expect(describeSettingChange(lock, after, { ttl: 1500, fencing: 'stamped', heartbeat: 500 })).toBe(
    'all 3 changes to the settings',
  )
})

test('a run in which no holder has crashed has no wait after a crash to compare', () => {
  const lock = labNamed('distributed-lock')
  const question = { scenario: scenarioOf(lock, '2000:pause'), setting: 'ttl', until: 9000 }
  expect(runSweep(lock, createTradeOffSweep(lock, question, [1000]))[0]!.figures!['crashWait']).toBeNaN()
})

test('a button that changes the mechanism counts as that change', () => {
  const shaper = labNamed('traffic-shaper')
  const scenario = scenarioOf(shaper, '0:scheduler=fifo;1000:uploads=6;2000:separate')
  const { after, tuning } = planTuning(shaper, scenario, 3000)!
  expect(tuning.before).toEqual({ scheduler: 'fifo' })
  expect(after.acts).toEqual([{ at: 1000, set: { uploads: 6 } }])
})

test('a link and a file carry the comparison, and one that cannot be shown is reported', () => {
  const read = (query: string) =>
    readLink(`#/circuit-breaker/play?acts=3000:kill&${query}`, labs) as never as { shared; notices }
  const { shared, notices } = read('openWait=2000&versus=openWait=5000&tuning=openWait')
  expect(notices).toEqual([])
  expect(parseScenarioFile(serializeScenarioFile(shared), labs)).toMatchObject({
    shared: { versus: { openWait: 5000 }, tuning: 'openWait' },
  })
  expect(read('tuning=openWait').notices.join()).toContain('needs the settings of the Before run')
  for (const name of ['arrivalRate', 'constructor', '7'])
    expect(read(`versus=openWait=2000&tuning=${name}`).notices.join()).toContain('must name a setting')
})

test('a curve starts with both ends and the middle, and repeats no position', () => {
  expect(coarseToFine(16, 8)).toEqual([0, 16, 8, 4, 12, 2, 6, 10, 14])
  expect(coarseToFine(2, 16)).toEqual([0, 2, 1])
})

test('a recovery timeout trades timeouts during an outage against successes after it', () => {
  const question = { scenario: scenarioOf(breaker, '3000:kill;20000:heal'), setting: 'openWait', until: 30_000 }
  const { effects, unconfirmed } = measureTradeOff(breaker, question, [100, 2000, 10_000, 60_000])
  const bestOf = (key: string) => effects.find((effect) => effect.key === key)?.best.value
  expect(bestOf('timedOut')).toBeGreaterThanOrEqual(10_000)
  expect(effects.map(({ best }) => Number(best.value) <= 2000).toSorted()).toEqual([false, true])
  expect(unconfirmed).toEqual([])
})

test('a setting that never acts has no effect', () => {
  const question = { scenario: scenarioOf(breaker, '3000:arrivalRate=5'), setting: 'openWait', until: 20_000 }
  expect(measureTradeOff(breaker, question, [100, 5000, 60_000]).effects).toEqual([])
})

test('an effect that another seed does not repeat is unconfirmed', () => {
  const points = [
    { value: 1, figures: { timedOut: 10 } },
    { value: 2, figures: { timedOut: 50 } },
  ]
  const effects = findTradeOff(breaker, points)
  const repeats = (...counts: number[]) =>
    counts.map((timedOut, run) => ({ run, values: [], goals: [], figures: { timedOut } }))
  expect(listUnconfirmed(effects, repeats(10, 50, 12, 45))).toEqual([])
  expect(listUnconfirmed(effects, repeats(10, 50, 45, 12))).toEqual(['timedOut'])
})

describe.each(labs.map((lab) => [lab.id, lab] as const))('%s', (_, lab) => {
  test('a change after a fault can be replayed, and a point of the curve is what the slider gives', () => {
    const params = playParams(lab)
    const setting = lab.play!.firstToTune!
    expect(listMainSettings(lab, params)).toContain(setting)
    expect(isTunable(lab, setting) && lab.params[setting].shownWhen?.(params) !== false).toBe(true)
    const { kind, options = {} } = lab.params[setting]
    const choices = Object.keys(options).map((option) => ({ name: option, set: { [setting]: option } }))
    const [change, other] = (
      kind === 'choice' ? choices : [0.3, 0.7, 0.5, 0.1].map((at) => drag(lab, setting, at))
    ).filter(({ set }) => set![setting] !== params[setting])
    const fault = { name: 'fault', do: playPreset(lab).fault![0] }
    const until = virtualTime(lab, 4)
    const figuresOf = (scenario) => {
      const run = startRun(lab, scenario)
      run.advance({ time: until, event: Infinity })
      return readOutcome(lab.play!.without, run as never).figures
    }
    const { after, tuning } = planTuning(lab, playScenario(lab, {}, [1, fault], [3, change!]), until)!
    expect(withSettings(after, tuning.before)).toEqual(playScenario(lab, {}, [1, fault]))
    const value = other!.set![setting]!
    const [point] = runSweep(lab, createTradeOffSweep(lab, { scenario: after, setting, until }, [value]))
    expect(point!.figures).toEqual(figuresOf(retune(lab, after, tuning, { [setting]: value }).after))
  })
})
