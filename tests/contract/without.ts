import { formatNumber, formatRoundedDuration } from '../../src/base/units.ts'
import { describeWithout, type WithoutAccount } from '../../src/contract/display/without-text.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { validValue } from '../../src/contract/param.ts'
import { type RunOutcome, readOutcome } from '../../src/contract/without.ts'
import { paramsAt } from '../../src/scenario/run.ts'
import { isSameAct, type Scenario } from '../../src/scenario/scenario.ts'
import { withoutMechanism } from '../../src/scenario/without.ts'
import { findFalseCaption } from './explaining/captions.ts'
import { ACTS_AT, STORY_LENGTH } from './explaining/stories.ts'
import { listButtons, listStresses, listVariants } from './play.ts'
import { drag, playPreset, playScenario, playUntil, press, virtualTime } from './play-session.ts'
import type { ContractRule } from './rule.ts'
import { type AnyRun, randomScenarios, startRun } from './running.ts'
import { withoutFacts } from './without-facts.ts'

// All times are seconds of playback at the opening speed.
const SEEDS = [0, 1, 2] as const
const FRAME = 0.25
const BUTTON_GAP = 10
/** Two lines of 700 px. */
const MAX_LENGTH = 180
/** A fault takes effect in stages: no difference, then the price, then the gain. */
const MAX_KIND_CHANGES = 5
const MAX_EVENTS = 20_000

const outcomeOf = (lab: AnyLab, run: AnyRun): RunOutcome => readOutcome(lab.play!.without, run as never)

const startBoth = (lab: AnyLab, scenario: Scenario) =>
  [startRun(lab, scenario), startRun(lab, withoutMechanism(scenario, lab))] as const

const onSeeds = (scenario: Scenario) => SEEDS.map((offset) => ({ ...scenario, seed: scenario.seed + offset }))

/** Play with the fault that the mechanism is for. */
function troubledScenario(lab: AnyLab): Scenario {
  const { trouble = [press(lab, playPreset(lab).fault![0])] } = withoutFacts[lab.id] ?? {}
  const gestures = trouble.map((act, index) => [ACTS_AT + index * BUTTON_GAP, { name: 'trouble', ...act }] as const)
  return playScenario(lab, {}, ...gestures)
}

/** Play under each button, and with each dial halfway along its track. */
const listStressed = (lab: AnyLab) =>
  [...lab.dials.map((dial) => drag(lab, dial, 0.5)), ...listButtons(lab).map(([act]) => press(lab, act))].map(
    (gesture) => ({ name: gesture.name, scenario: playScenario(lab, {}, [ACTS_AT, gesture]) }),
  )

/** Plays both runs, and yields the account of each frame with the outcomes that it was made from. */
function* playBoth(lab: AnyLab, scenario: Scenario) {
  const runs = startBoth(lab, scenario)
  let account: WithoutAccount | undefined
  for (let second = 0; second <= STORY_LENGTH; second += FRAME) {
    for (const run of runs) playUntil(lab, run, second, MAX_EVENTS)
    if (runs.some((run) => run.now < virtualTime(lab, second))) return
    const withIt = outcomeOf(lab, runs[0])
    const withoutIt = outcomeOf(lab, runs[1])
    account = describeWithout(lab, withIt, withoutIt, account)
    yield { runs, withIt, withoutIt, account }
  }
}

/** Names the streams whose state differs, because the runs drew different amounts from them. */
function listDivergedStreams(lab: AnyLab, runs: readonly AnyRun[]): readonly string[] {
  const [first, second] = runs.map((run) => run.snapshot().streams)
  const words = first!.length / lab.model.streams.length
  return lab.model.streams.filter((_, index) => first![index * words] !== second![index * words])
}

/** Lists the numbers that the text must contain for a figure, in its order. */
function listExpectedNumbers(lab: AnyLab, key: string, withIt: RunOutcome, withoutIt: RunOutcome): readonly string[] {
  const { gains, prices } = lab.play!.without
  const { isBenefit, isShortfall, unit } = gains[key] ?? prices[key]!
  const own = withIt.figures[key]!
  const other = withoutIt.figures[key]!
  const format = (value: number) =>
    unit === 'ms' ? formatRoundedDuration(value).replace(/^0 ms/, '0 s') : formatNumber(Math.round(value))
  const isMore = isShortfall ? own < other : own > other
  if (isBenefit || isShortfall) return [`${format(Math.abs(own - other))} ${isMore ? 'more' : 'fewer'}`]
  return other === 0 ? [format(own)] : [format(own), `instead of ${format(other)}`]
}

function* findScenarioFaults(lab: AnyLab, scenario: Scenario): Iterable<string> {
  const { omittedActs = [], removeSafeguard, set } = lab.play!.without
  const safeguardAt = (time: number) => removeSafeguard?.(paramsAt(lab, scenario, time) as never)
  const off = withoutMechanism(scenario, lab)
  const fixed = safeguardAt(Infinity) ?? set(scenario.params as never)
  for (const [name, value] of Object.entries(fixed))
    if (validValue(lab.params[name], value) !== value) yield `${name} cannot be ${value}`
  for (const [index, act] of scenario.acts.entries()) {
    // Selecting or deselecting a safeguard starts another comparison.
    const isGuarded = (count: number) =>
      !!removeSafeguard?.(paramsAt(lab, { ...scenario, acts: scenario.acts.slice(0, count) }, Infinity) as never)
    if ([index, index + 1].some((count) => isGuarded(count) !== !!safeguardAt(Infinity))) continue
    const before = withoutMechanism({ ...scenario, acts: scenario.acts.slice(0, index) }, lab).acts
    const after = withoutMechanism({ ...scenario, acts: scenario.acts.slice(0, index + 1) }, lab).acts
    const added = after.length - before.length
    if (added > 1 || !before.every((each, at) => isSameAct(each, after[at]!))) yield `act ${index} changes earlier acts`
    const declared = lab.acts[act.do ?? '']
    const isEnvironment = declared
      ? declared.group !== 'mechanism' && !omittedActs.includes(act.do!)
      : Object.keys(act.set ?? {}).some((name) => !(name in fixed))
    if (isEnvironment && added === 0) yield `${act.do ?? 'a setting'} is left out`
  }
  const run = startRun(lab, off)
  for (const time of [0, ...off.acts.map(({ at }) => at)]) {
    run.advance({ time, event: MAX_EVENTS / 20 })
    const isOff = safeguardAt(Infinity) ? !removeSafeguard?.(run.params as never) : outcomeOf(lab, run).isOff
    if (!isOff) yield `the mechanism is on at ${run.now} ms`
  }
}

/** Rules on the run without the mechanism. The system builder has none. */
export const withoutRules: readonly ContractRule[] = [
  {
    name: 'Without keeps the mechanism off and replays everything else, whatever the user does',
    *violations({ lab }) {
      if (outcomeOf(lab, playUntil(lab, startRun(lab, playScenario(lab)), 1)).isOff) yield 'Play opens without it'
      const everyAct = Object.keys(lab.acts).map((act, index) => [index / 100, press(lab, act)] as const)
      const switched = listVariants(lab).flatMap(({ name, set }) => {
        const isLive = Object.keys(set).every((key) => !lab.params[key].restarts)
        const changed = isLive ? [{ name, scenario: playScenario(lab, {}, [0, { name, set }]) }] : []
        return [{ name, scenario: playScenario(lab, set) }, ...changed]
      })
      const pressed = { name: 'every act', scenario: playScenario(lab, {}, ...everyAct) }
      for (const { name, scenario } of [...switched, pressed, ...randomScenarios(lab, 6)])
        for (const fault of findScenarioFaults(lab, scenario)) yield `with ${name}, ${fault}`
    },
  },
  {
    name: 'Without gives both runs the same arrivals and faults',
    *violations({ lab }) {
      const { arrivals, ownStreams = [] } = withoutFacts[lab.id] ?? {}
      const settings = Object.keys(lab.params).filter((name) => lab.params[name].group !== 'mechanism')
      const readArrivals = (run: AnyRun) => lab.probes[arrivals ?? '']?.read(run.world, run.params as never, run.now)
      for (const { name, scenario } of listStressed(lab))
        for (const seeded of onSeeds(scenario)) {
          const runs = startBoth(lab, seeded)
          const where = `with ${name} and seed ${seeded.seed}`
          for (let second = 3; second <= BUTTON_GAP; second += 1) {
            for (const run of runs) playUntil(lab, run, second)
            if (!Object.is(readArrivals(runs[0]), readArrivals(runs[1]))) yield `${arrivals} differs ${where}`
          }
          for (const setting of settings)
            if (runs[0].params[setting] !== runs[1].params[setting]) yield `${setting} differs ${where}`
          for (const stream of listDivergedStreams(lab, runs))
            if (!ownStreams.includes(stream)) yield `the stream ${stream} depends on the mechanism ${where}`
        }
    },
  },
  {
    name: 'Without shows that the mechanism helps under the lab’s fault',
    *violations({ lab }) {
      for (const scenario of onSeeds(troubledScenario(lab))) {
        const { account } = [...playBoth(lab, scenario)].at(-1)!
        if (account.kind !== 'helps') yield `with seed ${scenario.seed}: ${account.text}`
      }
    },
  },
  {
    name: 'Without tells the two runs’ figures in a short sentence of a steady kind',
    *violations({ lab }) {
      for (const { name, scenario } of [{ name: 'no fault', scenario: playScenario(lab) }, ...listStressed(lab)]) {
        const kinds: string[] = []
        for (const { account, withIt, withoutIt } of playBoth(lab, scenario)) {
          const { figures, kind, text } = account
          if (kind !== kinds.at(-1)) kinds.push(kind)
          if (text.length > MAX_LENGTH || /[{}–]|-\d/.test(text)) yield `“${text}” is too long or malformed`
          const expected = figures.flatMap((key) => listExpectedNumbers(lab, key, withIt, withoutIt))
          if (!new RegExp(expected.map((number) => ` ${number}\\b`).join('.*')).test(text))
            yield `“${text}” does not have ${expected.join(', ')}`
        }
        if (kinds.length > MAX_KIND_CHANGES + 1) yield `with ${name}, the kinds are ${kinds.join(', ')}`
      }
    },
  },
]

/** Applies the rule on Play's captions to the run without the mechanism. */
export const withoutCaptionRule: ContractRule = {
  name: 'captions without the mechanism have the run’s figures and do not hide harm',
  *violations({ lab, facts = { figures: {} } }) {
    const times = Array.from({ length: STORY_LENGTH }, (_, index) => virtualTime(lab, index * 1.003))
    for (const stress of listStresses(lab)) {
      const scenario = withoutMechanism(playScenario(lab, {}, [ACTS_AT, stress]), lab)
      yield* findFalseCaption(lab, facts, scenario, times, MAX_EVENTS)
    }
  },
}
