import { capitalize } from '../base/units.ts'
import type { LabComparison } from '../contract/comparison.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Without } from '../contract/without.ts'
import { LAST_EVENT } from '../scenario/valid-values.ts'
import type { Position } from '../sim/model.ts'
import { type Answer, type ComparedPeriod, findAnswer, type Replays, StoppedRunError } from './answer.ts'
import { fitsBeat } from './beats/action-beat.ts'
import { retime } from './retiming.ts'
import type { SecondRun } from './second-run.ts'

export type { ComparedPeriod } from './answer.ts'

/** One replay can owe its gain or harm to chance, so a lesson needs this many. A lead of as many ends the replays. */
const MIN_REPLAYS = 2
/** No further replay starts after this many events. The user is waiting, and chance matters little in so busy a run. */
const MAX_EVENTS = 300_000

/** The last beat of a walkthrough. It stands at the instant whose totals it quotes. */
export interface WithoutBeat extends Pick<Answer, 'gain' | 'text' | 'title'> {
  /** The lesson: what the mechanism does about these actions, whatever their timing. */
  readonly kind: Answer['kind']
  /** What the two runs on screen show. If that is not the lesson, the text tells both. */
  readonly shown: Answer['kind']
  readonly position: Position
  readonly second: SecondRun
}

const hasEffect = ({ kind }: Answer): boolean => kind === 'gain' || kind === 'harm'

/** One broken guarantee shows that a mechanism is needed, however rarely that happens. */
const preventsViolation = ({ gain, kind, pair }: Answer): boolean =>
  kind === 'gain' && (pair.lab.play!.without as Without).gains[gain]?.isViolation === true

/**
 * Replays an incident with other timing, and returns an answer with the effect that prevails, or else one without an
 * effect. Returns undefined if the replays cannot be finished.
 */
function* findLesson(lab: AnyLab, comparison: LabComparison, period: ComparedPeriod): Replays<Answer | undefined> {
  const found: Record<Answer['kind'], Answer[]> = { gain: [], harm: [], noGain: [], open: [] }
  let events = 0
  try {
    for (const retimed of retime(lab, period)) {
      if (events > MAX_EVENTS) return undefined
      const answer = yield* findAnswer(lab, comparison, retimed)
      if (preventsViolation(answer)) return answer
      events += answer.pair.events
      found[answer.kind].push(answer)
      if (Math.abs(found.gain.length - found.harm.length) >= MIN_REPLAYS) break
    }
  } catch (error) {
    if (error instanceof StoppedRunError) return undefined
    throw error
  }
  const prevailing = found.harm.length > found.gain.length ? found.harm : found.gain
  return prevailing.length >= MIN_REPLAYS ? prevailing[0] : found.noGain[0]
}

/** Tells what the user's run met, and then the lesson. Only the first has figures, because only that run is on screen. */
function tellBoth(own: Answer, lesson: Answer): string {
  const contrast = own.kind === 'gain' || lesson.kind === 'gain' ? 'but ' : ''
  const openings = [`${contrast}in a replay with`, `${contrast}replayed with`, 'with']
  // The harm may have occurred in the user's run too, without outweighing the gain.
  const outweighed = lesson.kind === 'harm' ? [`With other timing, harm prevailed: ${lesson.effect}.`] : []
  const endings = hasEffect(lesson)
    ? [...outweighed, ...openings.map((opening) => `${capitalize(opening)} other timing, ${lesson.effect}.`)]
    : [`Replays with other timing rarely show that ${own.kind}.`]
  const texts = own.leads.flatMap((lead) => endings.map((ending) => `${lead} ${ending}`))
  return texts.find(fitsBeat) ?? texts.at(-1)!
}

function* conclude(lab: AnyLab, comparison: LabComparison, period: ComparedPeriod): Replays<WithoutBeat> {
  const own = yield* findAnswer(lab, comparison, period)
  const { gain, kind, pair, text, title } = own
  const position = { time: period.to, event: LAST_EVENT }
  const beat = { gain, kind, position, second: pair.second, shown: kind, text, title }
  // A restored setting answers for this run's harm, and a dropped or delayed message exists only in this run.
  const isSettled =
    preventsViolation(own) || (pair.second.isRestored && kind === 'gain') || pair.withIt.intercepted?.length
  const lesson = isSettled || pair.events > MAX_EVENTS ? undefined : yield* findLesson(lab, comparison, period)
  if (!lesson || lesson.kind === kind || !(hasEffect(own) || hasEffect(lesson))) return beat
  // A shortened sentence may not say whose figures it gives.
  const heading = kind === 'gain' ? `With ${pair.second.name}` : title
  return { ...beat, kind: lesson.kind, title: heading, text: tellBoth(own, lesson) }
}

/** Compares an incident with a second run, and yields the completed share. Throws if a run stops early. */
export function* findWithoutBeat(
  lab: AnyLab,
  comparison: LabComparison,
  period: ComparedPeriod,
): Generator<number, WithoutBeat> {
  const work = conclude(lab, comparison, period)
  // The number of replays is not known in advance, so each fills half of what remains.
  for (let remaining = 1; ; ) {
    const step = work.next()
    if (step.done) return step.value
    yield 1 - remaining * (1 - step.value / 2)
    if (step.value === 1) remaining /= 2
  }
}
