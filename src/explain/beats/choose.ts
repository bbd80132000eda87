import type { Millis } from '../../base/units.ts'
import type { Position } from '../../sim/model.ts'
import { comparePositions } from '../moments.ts'
import type { Beat } from '../types.ts'
import { type Action, fitsBeat, tellActions } from './action-beat.ts'

/** With the outcome, an incident has at most seven beats. */
const MAX_STEPS = 6
/** However many actions there were, this many beats are left for what they caused. */
const MIN_SIGHTINGS = 2
/** More actions than this cannot be told even two to a beat. */
const MAX_ACTIONS = 8

/** A moment at which one of a lab's rules applied. */
export interface Sighting {
  readonly beat: Beat
  /** Identifies the rule. The lowest is the most important. */
  readonly rank: number
  /** Set for a state that already held at the previous reading, such as a queue that is still full. */
  readonly isOngoing?: boolean
  readonly isDetail: boolean
  readonly isRecovery: boolean
}

/** The moments of an incident, in order. */
export interface Observations {
  readonly sightings: readonly Sighting[]
  /** How things stood at each reading. The last is at the incident's end. */
  readonly standings: readonly Beat[]
  /** What the mechanism is waiting for at the end. */
  readonly purpose: Beat
}

/** What becomes one beat: a sighting, or successive actions. */
type Step = Sighting | readonly Action[]

interface Phase {
  readonly action?: Action
  readonly sightings: Sighting[]
}

const byRank = (a: Sighting, b: Sighting): number => a.rank - b.rank
const isSighting = (step: Step): step is Sighting => 'beat' in step
const startOf = (step: Step): Position => (isSighting(step) ? step.beat.position : step[0]!.positions[0]!)
const listActions = (steps: readonly Step[]): readonly Action[] =>
  steps.flatMap((step) => (isSighting(step) ? [] : step))

/** Splits steps at each action, and returns the sightings in between with the action before them. */
function listPhases(steps: readonly Step[]): readonly Phase[] {
  const phases: Phase[] = [{ sightings: [] }]
  for (const step of steps) {
    if (isSighting(step)) phases.at(-1)!.sightings.push(step)
    else phases.push({ action: step.at(-1)!, sightings: [] })
  }
  return phases
}

/**
 * Picks a repeated event that must be told again (an echo), such as a breaker that opens after a second fault. Without
 * it, the action would seem to have had no effect, or the recovery to have lasted.
 */
function findEcho({ action, sightings }: Phase, firsts: ReadonlySet<Sighting>): Sighting | undefined {
  const repeats = sightings.filter((each) => !firsts.has(each) && !each.isOngoing && !each.isDetail).sort(byRank)
  const told = sightings.filter((each) => firsts.has(each) && !each.isDetail)
  const recovery = told.find(({ isRecovery }) => isRecovery)
  if (recovery)
    return repeats.find(
      (each) =>
        !each.isRecovery &&
        startOf(each).time > startOf(recovery).time &&
        told.every((other) => startOf(other).time !== startOf(each).time),
    )
  if (action?.kind === 'back') return repeats.find(({ isRecovery }) => isRecovery)
  return action?.kind === 'cause' && told.every(({ beat }) => beat.role !== 'response')
    ? repeats.find(({ beat, isRecovery }) => !isRecovery && (told.length === 0 || beat.role === 'response'))
    : undefined
}

/** Keeps the first sighting of each rule, and the echoes. A fault after a recovery starts the count again. */
function foldRepeats(steps: readonly Step[]): readonly Step[] {
  const ranks = new Set<number>()
  const firsts = new Set<Sighting>()
  let hasRecovered = false
  for (const step of steps) {
    if (isSighting(step)) {
      hasRecovered = step.isRecovery
      if (!ranks.has(step.rank)) firsts.add(step)
      ranks.add(step.rank)
    } else if (hasRecovered && step[0]!.kind === 'cause') ranks.clear()
  }
  const echoes = new Set(listPhases(steps).map((phase) => findEcho(phase, firsts)))
  return steps.filter((step) => !isSighting(step) || firsts.has(step) || echoes.has(step))
}

/** Joins the first two neighbouring steps of actions that `accepts`, and that fit in one beat. */
function joinActions(
  steps: readonly Step[],
  accepts: (joined: readonly Action[]) => boolean,
): readonly Step[] | undefined {
  for (const [index, step] of steps.entries()) {
    const next = steps[index + 1]
    if (!next || isSighting(step) || isSighting(next)) continue
    const joined = [...step, ...next]
    // A drag that has only begun has the longest wording.
    if (accepts(joined) && fitsBeat(tellActions(joined, next.at(-1)!.positions[0]).text))
      return steps.toSpliced(index, 2, joined)
  }
  return undefined
}

/** Picks the action that says least: a use between a control's first and last, tuning, or the second oldest. */
function findSpareAction(actions: readonly Action[]): Action | undefined {
  const isBetween = ({ control }: Action, index: number): boolean =>
    [actions.slice(0, index), actions.slice(index + 1)].every((side) => side.some((each) => each.control === control))
  return actions.find(isBetween) ?? actions.find(({ kind }) => kind === 'tuning') ?? actions[1]
}

/**
 * Lists the most important response to the first use of each fault, or else its most important harm. A last, repeated
 * fault that passed by itself keeps its most important effect too, because the outcome no longer shows any.
 */
function listMainEffects(steps: readonly Step[], endsCalm: boolean): readonly Sighting[] {
  const phases = listPhases(steps).filter(({ action }) => action?.kind === 'cause')
  return phases.flatMap(({ action, sightings }, index) => {
    const ranked = sightings.toSorted(byRank)
    if (phases.slice(0, index).some((each) => each.action!.control === action!.control))
      return endsCalm && action === listActions(steps).at(-1) ? ranked.slice(0, 1) : []
    return ranked.find(({ beat }) => beat.role === 'response') ?? ranked[0] ?? []
  })
}

/** Returns the harm or the repeated event that directly follows a recovery, and so shows that it did not last. */
function findRelapse(steps: readonly Step[], recovery: Sighting): Sighting | undefined {
  const next = steps[steps.indexOf(recovery) + 1]
  if (!recovery.isRecovery || !next || !isSighting(next) || next.isRecovery) return undefined
  const isRepeat = steps.find((step) => isSighting(step) && step.rank === next.rank) !== next
  return isRepeat || next.beat.role === 'harm' ? next : undefined
}

/**
 * Picks the sighting that says least: a repeat, or else the least important. The only response stays, as does the only
 * harm if it comes first, and if possible the main effect of each fault. A recovery goes before its relapse does.
 */
function findSpareSighting(steps: readonly Step[], endsCalm: boolean): Sighting | undefined {
  const ranked = steps.filter(isSighting).sort(byRank)
  if (ranked.length <= MIN_SIGHTINGS) return undefined
  const main = listMainEffects(steps, endsCalm)
  const isNeeded = (each: Sighting): boolean =>
    (each.beat.role === 'response' || each === steps.find(isSighting)) &&
    ranked.every((other) => other === each || other.beat.role !== each.beat.role)
  const spare = ranked.filter((each) => !isNeeded(each))
  const repeats = ranked.filter(({ rank }, index) => rank === ranked[index - 1]?.rank)
  const candidates = [...spare, ...repeats]
  const least = candidates.findLast((each) => !main.includes(each)) ?? candidates.at(-1)
  return least && (spare.find((each) => findRelapse(steps, each) === least) ?? least)
}

function omit(steps: readonly Step[], spare: Sighting | Action | undefined): readonly Step[] | undefined {
  return (
    spare &&
    steps
      .map((step) => (isSighting(step) ? step : step.filter((action) => action !== spare)))
      .filter((step) => (isSighting(step) ? step !== spare : step.length > 0))
  )
}

/** Whether actions use one control, and leave room to say what it stands for. */
const belongTogether = (actions: readonly Action[]): boolean =>
  actions.every(({ control }) => control === actions[0]!.control) &&
  tellActions(actions, undefined).text.endsWith(actions[0]!.meaning ?? '')

/** Joins two actions, or omits the least important step. Returns undefined once the steps fit. */
function shorten(steps: readonly Step[], endsCalm: boolean): readonly Step[] | undefined {
  const actions = listActions(steps)
  const sightings = steps.filter(isSighting)
  if (actions.length > MAX_ACTIONS) return omit(steps, findSpareAction(actions))
  const joined = joinActions(steps, belongTogether)
  if (joined || steps.length <= MAX_STEPS) return joined
  return (
    omit(
      steps,
      actions.find(({ kind }) => kind === 'nudge'),
    ) ??
    omit(
      steps,
      sightings.toSorted((a, b) => b.rank - a.rank).find(({ isDetail }) => isDetail),
    ) ??
    joinActions(steps, (each) => each[0]!.control === each.at(-1)!.control) ??
    joinActions(steps, () => true) ??
    omit(steps, findSpareSighting(steps, endsCalm) ?? findSpareAction(actions))
  )
}

/** Shortens the steps to `MAX_STEPS`. If joining actions has left room, it restores omitted sightings. */
function fitStory(all: readonly Step[], endsCalm: boolean): readonly Step[] {
  let steps = all
  for (let shorter = shorten(steps, endsCalm); shorter; shorter = shorten(steps, endsCalm)) steps = shorter
  for (const sighting of all.filter(isSighting).sort(byRank)) {
    const relapse = findRelapse(all, sighting)
    if (relapse && !steps.includes(relapse)) continue
    const precedes = (step: Step): boolean => comparePositions(startOf(step), startOf(sighting)) <= 0
    const isBlocked = steps.some((step) =>
      isSighting(step) ? step.rank === sighting.rank : precedes(step) && !precedes(step.slice(-1)),
    )
    if (steps.length < MAX_STEPS && !isBlocked) steps = steps.toSpliced(steps.findLastIndex(precedes) + 1, 0, sighting)
  }
  return steps
}

/** Marks the title of a beat that an earlier one has too. */
const markRepeat = (beat: Beat, index: number, beats: readonly Beat[]): Beat =>
  beat.role !== 'action' && beats.slice(0, index).some(({ title }) => title === beat.title)
    ? { ...beat, title: `Again: ${beat.title}` }
    : beat

/** Returns where things became normal for good after the last step, or else how they stand at the end. */
function findOutcome(steps: readonly Step[], standings: readonly Beat[], pause: Millis): Beat {
  const sighting = steps.findLast(isSighting)
  if (!sighting) return standings.at(-1)!
  const actedAt = listActions(steps).at(-1)?.positions.at(-1)?.time ?? -Infinity
  const calm = standings
    .slice(standings.findLastIndex(({ tone }) => tone !== 'fine' && tone !== 'idle') + 1)
    .filter(({ tone }) => tone === 'fine')
  const { beat, isRecovery } = sighting
  const isRecovered = calm[0] !== undefined && comparePositions(calm[0].position, beat.position) <= 0
  // Where there is no room for both, the event that ended the trouble is the outcome.
  if (steps.length > MAX_STEPS && isRecovery && isRecovered && beat.position.time > actedAt) return beat
  return (
    calm.find(({ position }) => position.time >= Math.max(actedAt, beat.position.time) + pause) ?? standings.at(-1)!
  )
}

/**
 * Chooses an incident's beats from its moments: the actions, the harm, each different response, and the recovery or how
 * things stand. `pause` is the least virtual time before the system is called normal again.
 */
export function chooseBeats(
  actions: readonly Action[],
  { purpose, sightings, standings }: Observations,
  pause: Millis,
): readonly Beat[] {
  const inOrder = [...actions.map((action) => [action]), ...sightings].sort((a, b) =>
    comparePositions(startOf(a), startOf(b)),
  )
  const all = foldRepeats(inOrder)
  if (all.length === 0) return []
  const outcome = findOutcome(all, standings, pause)
  const steps = fitStory(
    all.filter((step) => !isSighting(step) || step.beat !== outcome),
    outcome.tone === 'fine',
  )
  const beats = steps.map((step, index) => {
    const next = steps[index + 1]
    return isSighting(step) ? step.beat : tellActions(step, next && startOf(next))
  })
  const needsPurpose = beats.length < 2 || (beats.every(({ role }) => role !== 'response') && beats.length < MAX_STEPS)
  return [
    ...beats.map(markRepeat),
    ...(needsPurpose ? [{ ...purpose, position: outcome.position }] : []),
    { ...outcome, role: 'outcome' },
  ]
}
