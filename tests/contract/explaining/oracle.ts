import type { Blame } from '../../../src/contract/account.ts'
import { type Caption, hasKind, isCalm, severityOf } from '../../../src/contract/caption.ts'
import type { AnyLab } from '../../../src/contract/lab.ts'
import { playSpeedOf } from '../../../src/contract/play.ts'
import { controlOf } from '../../../src/explain/act-history.ts'
import { readCaption } from '../../../src/explain/caption.ts'
import type { WhyExplanation } from '../../../src/explain/types.ts'
import { simulationSetup, toIntervention } from '../../../src/scenario/run.ts'
import { Simulation } from '../../../src/sim/simulation.ts'
import { Session } from '../../../src/worker/session.ts'
import { SEED, sampleSize } from '../../sample.ts'
import { findTextFaults } from '../captions/figures.ts'
import type { ContractRule } from '../rule.ts'
import { thorough } from '../thorough.ts'
import { drawPairs, listPresetVisits, type Visit } from './pairs.ts'
import { linkTo } from './stories.ts'

// Why replays from a checkpoint, on the run's seed. The oracle replays from the start, and on further seeds.

const SEEDS = 3
const PAIRS = thorough ? 60 : sampleSize(3, 6)
const MAX_EVENTS = 60_000
/** The effect is measured from this many seconds of playback before the question, to this many after it. */
const PERIOD = { before: 3, after: 6, step: 0.5 }
/** Removing what is blamed may leave at most this share. It is above one half, because other seeds differ by chance. */
const MAX_REMAINING = 0.75
/** An action must be named if removing it leaves at most this share on every seed, and does not merely postpone it. */
const NECESSARY = 0.1
const MAX_WORDS = 65

type Blamed = Pick<WhyExplanation, 'blames' | 'causalActs'>

interface Removal {
  readonly controls?: readonly string[]
  readonly blames?: readonly Blame[]
}

/** How long a replay shows the caption's condition around the question, and how often the caption's event occurs. */
function measure(
  lab: AnyLab,
  { scenario, time }: Visit,
  caption: Caption,
  seed: number,
  removal: Removal,
  after = PERIOD.after,
) {
  const { blames = [], controls = [] } = removal
  const held = Object.fromEntries(
    blames.flatMap((blame) => ('setting' in blame ? [[blame.setting, blame.harmless]] : [])),
  )
  const acts = scenario.acts
    .filter((act) => act.at <= time && !controls.includes(controlOf(act)))
    .filter((act) => !blames.some((blame) => 'act' in blame && blame.act === act.do))
    .map((act) => ({ ...toIntervention(lab, act), at: act.at }))
  const run = new Simulation(simulationSetup(lab, { ...scenario, seed, params: { ...scenario.params, ...held } }))
  run.plan(acts.map((act) => (act.set ? { ...act, set: { ...act.set, ...held } } : act)))
  const amounts = { captions: 0, parts: 0 }
  let earlier: number | undefined
  for (let second = -PERIOD.before; second <= after; second += PERIOD.step) {
    run.advance({ time: Math.max(0, time + second * 1000 * playSpeedOf(lab)), event: MAX_EVENTS })
    const other = readCaption(lab, run)
    const isSame = caption.kind!.split('+').every((kind) => hasKind(other, kind))
    if (isSame && severityOf(other) >= severityOf(caption)) amounts.captions += 1
    const count = run.tally.counts[caption.event?.part ?? -1] ?? 0
    earlier ??= count
    amounts.parts = count - earlier
  }
  return amounts
}

/** Lists what replays hold against the causes that an answer names. */
export function* testBlames(lab: AnyLab, visit: Visit, caption: Caption, { blames = [], causalActs = [] }: Blamed) {
  const seeds = Array.from({ length: SEEDS }, (_, index) => visit.scenario.seed + index)
  const actual = new Map<number, ReturnType<typeof measure>>()
  const actualOf = (seed: number) =>
    actual.get(seed) ?? actual.set(seed, measure(lab, visit, caption, seed, {})).get(seed)!
  /** The smaller of the shares of the condition and of the event that remain, over all seeds. */
  function findRemaining(removal: Removal): number {
    const replays = seeds.map((seed) => measure(lab, visit, caption, seed, removal))
    const shares = (['captions', 'parts'] as const).map(
      (amount) =>
        replays.reduce((sum, each) => sum + each[amount], 0) /
        seeds.reduce((sum, seed) => sum + actualOf(seed)[amount], 0),
    )
    return Math.min(...shares.filter((share) => !Number.isNaN(share)))
  }
  const named = causalActs.map((index) => controlOf(visit.scenario.acts[index]!))
  // An action after the caption's event may bring the same about again, so it is removed with those that are named.
  const isEarlier = (control: string) =>
    visit.scenario.acts.some((act) => controlOf(act) === control && act.at <= (caption.event?.time ?? Infinity))
  const later = named.length > 0 ? visit.scenario.acts.map(controlOf).filter((control) => !isEarlier(control)) : []
  // A cure is tested with its fault in place, because a run without either is calm too.
  const isCure = isCalm(caption) && later.length > 0 && findRemaining({ controls: named }) <= MAX_REMAINING
  for (const removal of [{ controls: isCure ? named : [...named, ...later] }, { blames }]) {
    const remaining = Object.values(removal)[0].length > 0 ? findRemaining(removal) : 0
    if (remaining > MAX_REMAINING) yield `${Math.round(100 * remaining)}% remains without ${JSON.stringify(removal)}`
  }
  if (isCalm(caption)) return
  const used = new Set(visit.scenario.acts.filter(({ at }) => at <= visit.time).map(controlOf))
  const isNecessary = (control: string) => (seed: number) =>
    measure(lab, visit, caption, seed, { controls: [control] }, 3 * PERIOD.after).captions <
    NECESSARY * actualOf(seed).captions
  for (const control of used)
    if (!named.includes(control) && seeds.every(isNecessary(control)))
      yield `it omits ${control}, without which the effect goes`
}

/** Asks Why about the caption of a visit. */
export function ask(lab: AnyLab, { scenario, time }: Visit) {
  const session = new Session([lab], () => 0)
  session.handle({ id: 0, kind: 'open', scenario, position: { time, event: Infinity } })
  const { caption, position, why } = session.handle({ id: 0, kind: 'why' })
  return { caption, why: why!, link: linkTo(lab, scenario, position), session }
}

export const oracleRule: ContractRule = {
  name: 'Why is short, and a replay without what it blames loses most of the effect',
  *violations({ lab }) {
    for (const visit of [...listPresetVisits(lab), ...drawPairs(lab, PAIRS, SEED)]) {
      const { caption, link, why } = ask(lab, visit)
      const text = (why.account ?? []).join(' ')
      const faults = [...testBlames(lab, visit, caption, why), ...findTextFaults(text)]
      if (text.split(' ').length > MAX_WORDS) faults.push(`it has ${text.split(' ').length} words`)
      for (const moment of why.moments ?? []) faults.push(...findTextFaults(moment.text))
      if (faults.length > 0) yield `${visit.name}, ${caption.kind}, “${text}”: ${faults.join('; ')} in ${link}`
    }
  },
}
