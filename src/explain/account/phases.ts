import { groupBy } from '../../base/group-by.ts'
import { MAJORITY } from '../effect.ts'
import { comparePositions } from '../moments.ts'
import { type Gesture, selectDeliberate } from './gestures.ts'
import type { Observations, Sighting } from './observe.ts'

/** The part of an incident from one gesture to the next. */
export interface Phase {
  /** The index of the gesture that began it, or -1 in an incident without any. */
  readonly gesture: number
  /** Every moment in it at which a rule of the lab applied. */
  readonly sightings: readonly Sighting[]
  /** What is new in it, the most important first. */
  readonly effects: readonly Sighting[]
  /** The sightings that can be put down to the gesture: a repair's recovery, or what a replay without a fault lacks. */
  readonly caused: readonly Sighting[]
  /** The sightings that a replay without the gesture has at the same instant. */
  readonly unrelated: readonly Sighting[]
  /** Whether the gesture before had ended, and the run was healthy again after trouble, when this one began. */
  readonly followsRecovery: boolean
}

/** A run is healthy again after this many healthy readings in a row. */
const HEALTHY_READINGS = 3

/** Selects each rule's first sighting, and orders them from the most important rule. */
export const selectFirsts = (sightings: readonly Sighting[]): readonly Sighting[] =>
  [...groupBy(sightings, ({ rule }) => rule).values()].map((each) => each[0]!).sort((a, b) => a.rule - b.rule)

/** Compares a phase's sightings with those of the replay `without` its gesture, if there was one. */
function attribute(
  sightings: readonly Sighting[],
  without: readonly Sighting[] | undefined,
  isRepair: boolean,
): Pick<Phase, 'caused' | 'unrelated'> {
  const [own, other] = [sightings, without ?? []].map((each) => groupBy(each, ({ rule }) => rule))
  const isUnrelated = ({ beat, rule }: Sighting): boolean =>
    other!.get(rule)?.some((each) => each.beat.position.time === beat.position.time) ?? false
  // Any change alters random events, so most of a rule's sightings must go with the gesture.
  const needsGesture = ({ rule }: Sighting): boolean =>
    without ? (other!.get(rule)?.length ?? 0) < MAJORITY * own!.get(rule)!.length : isRepair
  // A mechanism that cycles under a fault recovers without the repair too, but not for good.
  const isFinal = (sighting: Sighting): boolean =>
    isRepair && sighting === sightings.at(-1) && without?.some(({ isRecovery }) => !isRecovery) === true
  return {
    caused: sightings.filter(
      (each) => each.isRecovery === isRepair && (needsGesture(each) || isFinal(each)) && !isUnrelated(each),
    ),
    unrelated: sightings.filter(isUnrelated),
  }
}

/** Divides an incident at its gestures, and decides what each led to. */
export function listPhases(observed: Observations, gestures: readonly Gesture[]): readonly Phase[] {
  const firsts = selectFirsts(observed.sightings)
  const deliberate = selectDeliberate(gestures)
  const findPhase = ({ beat }: Sighting): number =>
    Math.max(
      0,
      deliberate.findLastIndex(({ positions }) => comparePositions(positions[0]!, beat.position) <= 0),
    )
  const byPhase = groupBy(observed.sightings, findPhase)
  return (deliberate.length > 0 ? deliberate : [undefined]).map((gesture, index) => {
    const sightings = byPhase.get(index) ?? []
    const without = gesture && observed.withoutGesture?.get(gesture)
    // A slider that only goes part of the way back repairs nothing.
    const isRepair =
      gesture?.kind === 'back' && (!gesture.swing || gesture.positions.some(({ time }) => time === gesture.endedAt))
    const { caused, unrelated } = attribute(sightings, without, isRepair)
    const isFirst = (each: Sighting): boolean => firsts.includes(each) && !unrelated.includes(each)
    const ranked = [
      ...selectFirsts(caused.filter((each) => isFirst(each) || each.beat.role === 'harm')),
      ...selectFirsts(caused),
      ...selectFirsts(sightings.filter((each) => isFirst(each) && !each.isRecovery)),
      ...selectFirsts(sightings).filter(
        ({ beat, rule }) => beat.tone === 'caution' && without?.every((each) => each.rule !== rule),
      ),
    ]
    const effects = [...new Set(ranked)].filter(({ isDetail }) => !isDetail)
    const start = gesture?.positions[0]?.time ?? 0
    const tones = observed.outcomes.filter(({ position }) => position.time < start).map(({ tone }) => tone)
    const followsRecovery =
      (deliberate[index - 1]?.endedAt ?? Infinity) < start &&
      tones.some((tone) => tone !== 'fine' && tone !== 'idle') &&
      tones.slice(-HEALTHY_READINGS).every((tone) => tone === 'fine')
    return { gesture: gestures.indexOf(gesture!), sightings, effects, caused, unrelated, followsRecovery }
  })
}
