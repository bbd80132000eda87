import type { Millis } from '../../base/units.ts'
import type { Position } from '../../sim/model.ts'
import type { Sighting } from '../account/observe.ts'
import type { Beat } from '../types.ts'
import { type Action, fitsBeat, keepsMeaning, tellActions, tellWithEffect } from './action-beat.ts'
import { byPosition, type Item, listByPriority, listCompanions, type StoryParts, startOf } from './priorities.ts'

/** With the outcome, an incident has at most seven beats. */
const MAX_STEPS = 6

/** No story has room for more items than this, however they are merged. */
const MAX_ITEMS = 100

/** What becomes one beat: successive actions, an event, or actions with the event that followed them. */
interface Step {
  readonly actions: readonly Action[]
  readonly event?: Sighting | undefined
}

interface Arrangement {
  readonly steps: readonly Step[]
  /** The sum of the `LOSSES` that it took to make the steps fit. */
  readonly loss: number
}

function tellStep({ actions, event }: Step, next: Position | undefined, story = actions): Beat {
  if (!event) return tellActions(actions, next, story)
  return actions.length > 0 ? tellWithEffect(actions, event.beat, story) : event.beat
}

/** What merging two steps can cost the reader, from least to most. */
const LOSSES = { nothing: 0, controlMeaning: 1, repeatedReason: 2, timeOfAction: 3, reason: 4 } as const

/** Rates a merged step. `items` are in order of importance, so a less important event loses its reason first. */
function rateLoss({ actions, event }: Step, items: readonly Item[]): number {
  const isOneControl = actions.every(({ control }) => control === actions[0]!.control)
  if (!event && isOneControl) return keepsMeaning(actions) ? LOSSES.nothing : LOSSES.controlMeaning
  if (!event) return LOSSES.timeOfAction
  const isRepeat = items.some((each) => 'beat' in each && each.rule === event.rule && byPosition(each, event) < 0)
  const keepsReason = fitsBeat(`${tellActions(actions, startOf(event)).title} ${event.beat.text}`)
  // A button's meaning can be the only place that says what it hit.
  if ((isRepeat || keepsReason) && actions.some(({ kind, meaning, swing }) => kind === 'cause' && meaning && !swing))
    return LOSSES.reason
  // A repair is reason enough for its recovery.
  if (isRepeat || keepsReason || event.isRecovery) return isOneControl ? LOSSES.repeatedReason : LOSSES.timeOfAction
  return LOSSES.reason + MAX_ITEMS - items.indexOf(event)
}

/** An action and an event in one beat read as cause and effect, so the account must say that they are. */
function isCausal({ actions, event }: Step, parts: StoryParts): boolean {
  const phase = parts.phases.find(({ gesture }) => parts.actions[gesture] === actions.at(-1))
  // A fault that shares a beat with the recovery from it would seem to have done nothing.
  if (event?.isRecovery && actions.some(({ kind }) => kind === 'cause')) return false
  return !event || phase?.caused.includes(event) === true
}

/** A joint beat is shown at its end, so the culprit's actions are not merged into those of another control. */
function hidesCulprit({ actions }: Step, { culprit }: StoryParts): boolean {
  const isCulprit = ({ control }: Action): boolean => control === culprit?.episode.control
  return actions.some(isCulprit) && !isCulprit(actions.at(-1)!)
}

/** Puts items in order, and merges the neighbours that lose least until they fit. Returns undefined if they cannot. */
function arrange(items: readonly Item[], room: number, parts: StoryParts): Arrangement | undefined {
  // One event can have several sightings, whose order is then that in which they were seen.
  const orderOf = (item: Item): number => parts.sightings.indexOf(item as Sighting)
  let steps: readonly Step[] = items
    .toSorted((a, b) => byPosition(a, b) || orderOf(a) - orderOf(b))
    .map((item) => ('beat' in item ? { actions: [], event: item } : { actions: [item] }))
  let loss = 0
  for (;;) {
    const merges = steps.flatMap((step, index) => {
      const next = steps[index + 1]
      // A story opens before anything has followed from its first action.
      if (!next || step.event || (index === 0 && next.event)) return []
      const merged = { actions: [...step.actions, ...next.actions], event: next.event }
      if (!isCausal(merged, parts) || hidesCulprit(merged, parts)) return []
      // A drag that has only begun has the longest wording.
      const fits = fitsBeat(tellStep(merged, startOf(merged.actions.at(-1)!)).text)
      return fits ? { index, merged, loss: rateLoss(merged, items) } : []
    })
    const [best] = merges.sort((a, b) => a.loss - b.loss)
    if (steps.length <= room && best?.loss !== LOSSES.nothing) return { steps, loss }
    if (!best) return undefined
    steps = steps.toSpliced(best.index, 2, best.merged)
    loss += best.loss
  }
}

/** Takes an account's parts by priority, each with its companions, while they fit in `room` beats. */
function selectSteps(parts: StoryParts, room: number): readonly Step[] {
  const { needed, optional, useful } = listByPriority(parts)
  let told: readonly Item[] = []
  let story: Arrangement = { steps: [], loss: 0 }
  function offer(item: Item, maxLoss: number): void {
    const longer = new Set([...told, item])
    for (const each of longer) for (const companion of listCompanions(parts, each)) longer.add(companion)
    const arranged = longer.size > told.length && arrange([...longer], room, parts)
    if (!arranged || arranged.loss - story.loss > maxLoss) return
    told = [...longer]
    story = arranged
  }
  const isRuleTold = (item: Item): boolean =>
    'rule' in item && told.some((each) => 'rule' in each && each.rule === item.rule)
  for (const item of needed) offer(item, Infinity)
  for (const item of useful) offer(item, LOSSES.timeOfAction)
  for (const item of optional) if (!isRuleTold(item)) offer(item, LOSSES.controlMeaning)
  return story.steps
}

/** Marks a beat whose title an earlier one has too. */
function markRepeat(beat: Beat, index: number, beats: readonly Beat[]): Beat {
  if (beat.role === 'action' || !beats.slice(0, index).some(({ title }) => title === beat.title)) return beat
  const text = `Again: ${beat.text}`
  const isVerbatim = beats.slice(0, index).some((each) => each.text === beat.text)
  return { ...beat, title: `Again: ${beat.title}`, text: isVerbatim && fitsBeat(text) ? text : beat.text }
}

/** Returns the first healthy outcome from `earliest` on that lasts, or else how things stand at the end. */
function findOutcome(outcomes: readonly Beat[], earliest: Millis): Beat {
  const calm = outcomes.slice(outcomes.findLastIndex(({ tone }) => tone !== 'fine' && tone !== 'idle') + 1)
  return calm.find(({ position, tone }) => tone === 'fine' && position.time >= earliest) ?? outcomes.at(-1)!
}

/** Selects an incident's beats. `pause` is the least virtual time between the last of them and a healthy outcome. */
export function chooseBeats(parts: StoryParts, pause: Millis): readonly Beat[] {
  const { actions, calm, outcomes, purpose, setting, sightings } = parts
  if (actions.length + sightings.length === 0) return []
  const hasResponse = sightings.some(({ beat }) => beat.role === 'response')
  const reason = setting ?? (hasResponse && actions.length + sightings.length > 1 ? undefined : purpose)
  const room = MAX_STEPS - Number(reason !== undefined)
  const beats = selectSteps(parts, room).map((step, index, steps) => {
    const next = steps[index + 1]
    return tellStep(
      step,
      next && startOf(next.actions[0] ?? next.event!),
      steps.flatMap((each) => each.actions),
    )
  })
  const lastTime = Math.max(beats.at(-1)!.position.time, actions.at(-1)?.positions.at(-1)?.time ?? 0)
  const outcome = findOutcome(outcomes, sightings.length > 0 ? Math.max(lastTime + pause, calm?.time ?? 0) : Infinity)
  return [...beats.map(markRepeat), ...(reason ? [{ ...reason, position: outcome.position }] : []), outcome]
}
