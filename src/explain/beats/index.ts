import { capitalize, type Millis } from '../../base/units.ts'
import type { LabBeats } from '../../contract/beats.ts'
import { playSpeedOf } from '../../contract/play.ts'
import type { Position } from '../../sim/model.ts'
import type { Scheduled } from '../action-text.ts'
import { type Action, listActions } from '../incident/actions.ts'
import { findMainChapter, findMostHarmful, hasSeveralFaults } from '../incident/chapters.ts'
import { listHarmTimes, toHarmPeriod } from '../incident/harm.ts'
import { type ChapterFacts, gatherFacts, type IncidentFacts } from '../incident/index.ts'
import { MARGIN } from '../incident/observe.ts'
import { type Incident, readIncident } from '../incident/record.ts'
import { measureSavings } from '../incident/savings.ts'
import { findNormalOperation, type RecordedRun, toActionSource } from '../recorded-run.ts'
import type { Beat, Chapter, Story } from '../types.ts'
import { abridge } from './abridge.ts'
import { type ActionWording, appendFitting, tellAction } from './action-beat.ts'
import { wordActions, wordIdlePress } from './actions.ts'
import { addCaveats, tellEarlierUnhealthyPeriod, tellInForce, tellUnusualSettings } from './circumstances.ts'
import { chooseNarration } from './derived.ts'

/** Which incident of a run to explain step by step, and how. */
export interface BeatsQuery {
  /** A virtual time within the incident to describe. Defaults to the latest incident. */
  readonly at?: Millis | undefined
  /** The walkthrough leaves out anything after this virtual time. Defaults to the furthest time played. */
  readonly until?: Millis | undefined
  readonly scheduled?: Scheduled | undefined
  /** Set to shorten the story as the walkthrough does, by merging repeated events and uneventful actions. */
  readonly isAbridged?: boolean
  /** Set to skip the replays that find the most harmful action, if only the walkthrough's steps are needed. */
  readonly skipsMainChapter?: boolean
}

/**
 * Lists the steps after a chapter's action: its events and its outcome. If the mechanism never responded in the whole
 * story, one chapter also says what it is waiting for: `A circuit breaker counts the calls that fail.`
 */
function listLaterBeats(
  { chapters }: IncidentFacts,
  chapter: ChapterFacts,
  inForceAtEnd: string | undefined,
): readonly Beat[] {
  const { events, outcome, purpose } = chapter
  const hasResponse = chapters.some((each) => each.events.some(({ role }) => role === 'response'))
  const needsPurpose = !hasResponse && chapter === chapters.findLast(({ action }) => action?.kind !== 'repair')
  const text = appendFitting(outcome.text, chapter === chapters.at(-1) ? inForceAtEnd : undefined)
  return [...events, ...(needsPurpose ? [purpose] : []), { ...outcome, text }]
}

/**
 * Builds the chapter of one action, under a heading such as `The backend went down`. `inForce` has a "Still in force"
 * sentence for the start of each chapter, and one for the end of the story.
 */
function tellChapter(
  facts: IncidentFacts,
  index: number,
  wording: ActionWording,
  inForce: readonly (string | undefined)[],
): Chapter {
  const chapter = facts.chapters[index]!
  const action = chapter.action!
  const later = listLaterBeats(facts, chapter, inForce.at(-1))
  const [start] = action.positions
  const earlier = index === 0 ? tellEarlierUnhealthyPeriod(facts) : undefined
  // The chapter's note already lists the ongoing faults, so they replace the control's explanation only after a repair.
  const isRepair = action.kind === 'repair'
  const first = tellAction(action, wording, later[0]!.position, [earlier, isRepair ? inForce[index] : undefined])
  return {
    heading: capitalize(wording.happened),
    start: start!.time,
    without: { kind: 'action', episode: action.episode.key, ...(action.kind === 'repair' && { onlyEnd: true }) },
    note: inForce[index],
    beats: [isRepair ? first : { ...first, text: appendFitting(first.text, inForce[index]) }, ...later],
  }
}

function tellFromStart(recorded: RecordedRun, facts: IncidentFacts, inForceAtEnd: string | undefined): Chapter {
  const { note, text } = tellUnusualSettings(recorded.lab, recorded.history)
  const first: Beat = { ...facts.opening, role: 'action', tone: 'plain', title: 'No action was taken.', text }
  return {
    heading: 'From the start',
    start: 0,
    note,
    beats: [first, ...listLaterBeats(facts, facts.chapters[0]!, inForceAtEnd)],
  }
}

/**
 * Chooses where a walkthrough with several faults opens: at the action whose removal saves the most harm up to `end`.
 * If no removal saves any, or none can be tested, it opens at the fault under which most harm was counted.
 */
function* chooseMainChapter(
  recorded: RecordedRun,
  actions: readonly Action[],
  { mainEpisode, harm }: Incident,
  end: Position,
): Generator<number, Pick<Story, 'isMostHarmful' | 'mainChapter'>> {
  const episodes = [...new Set(actions.flatMap(({ episode, kind }) => (kind === 'repair' ? [] : episode)))]
  const figures = harm?.risen.map(({ figure }) => figure) ?? []
  const savings = figures.length > 0 ? yield* measureSavings(recorded, episodes, figures, end) : undefined
  const tested = savings && findMostHarmful(episodes, savings)
  const key = tested ?? mainEpisode?.episode.key
  const worst = key === mainEpisode?.episode.key ? mainEpisode?.worst : harm?.worst
  const time = worst?.position.time ?? harm?.unhealthyPeriods[0]?.start.time ?? 0
  return { mainChapter: findMainChapter(actions, key, time), isMostHarmful: tested !== undefined }
}

/**
 * Turns one incident of a run into the steps of a walkthrough, with a chapter for each action. It replays a copy of the
 * run, and yields its progress whenever its time budget expires.
 */
export function* tellIncident(
  recorded: RecordedRun,
  declared: LabBeats,
  { at, isAbridged, scheduled, skipsMainChapter, until = Infinity }: BeatsQuery,
): Generator<number, Story> {
  const now = Math.min(until, recorded.run.end.time)
  const incident = readIncident(recorded, now, at)
  if (!incident) return { chapters: [], beats: [], start: 0, from: 0, to: now }
  const { end, episodes, harm, start } = incident
  const actions = listActions(recorded, episodes, harm?.unhealthyPeriods ?? [])
  const source = toActionSource(recorded, { scheduled })
  // A system from the builder has no caption log and no walkthrough. Its clips show only the actions.
  if (!recorded.log) {
    const wordings = wordActions(source, declared, episodes, actions)
    const beats = actions.map((action, index) => tellAction(action, wordings[index]!))
    return { chapters: [], beats, start, from: start, to: end }
  }
  const narration = chooseNarration(recorded, () => findNormalOperation(recorded), declared, scheduled !== 'unknown')
  const facts = yield* gatherFacts(recorded, incident, actions, narration)
  const targets = facts.chapters.map(({ target }) => target)
  const wordings = wordActions(source, declared, episodes, actions, targets)
  const { position, tone } = facts.chapters.at(-1)!.outcome
  const period = harm && toHarmPeriod(harm, start, position)
  const needsMain = hasSeveralFaults(actions) && !skipsMainChapter
  const main = needsMain ? yield* chooseMainChapter(recorded, actions, incident, position) : {}
  const inForce = tellInForce(recorded, facts, main.mainChapter)
  const chapters =
    actions.length > 0
      ? facts.chapters.map(({ action, hasNoEffect }, index) =>
          tellChapter(facts, index, hasNoEffect ? wordIdlePress(source, action!.lastAct) : wordings[index]!, inForce),
        )
      : [tellFromStart(recorded, facts, inForce.at(-1))]
  const margin = MARGIN * playSpeedOf(recorded.lab)
  const to = Math.min(now, position.time + margin)
  const story = {
    chapters,
    beats: chapters.flatMap(({ beats }) => beats),
    ...main,
    start,
    from: Math.max(0, start - margin),
    to,
    isOver: to < now || tone === 'fine',
    harm: period && { ...period, actEvents: [...recorded.history.events] },
  }
  return addCaveats(recorded, isAbridged ? abridge(story, listHarmTimes(harm)) : story, facts, harm)
}
