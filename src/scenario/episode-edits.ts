// Moves, resizes, changes and removes one episode of a scenario, and leaves the others as they were.
import type { Millis } from '../base/units.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { PlannedAct } from '../contract/preset.ts'
import { clampToValid, describeLimit, validRange } from '../contract/range.ts'
import { nameEpisode } from './episode-text.ts'
import { type Episode, listEpisodes } from './episodes.ts'
import { endOf, type Gesture } from './play-faults.ts'
import { paramsAt } from './run.ts'
import { type Scenario, sortActs } from './scenario.ts'
import { MAX_RUN_DURATION } from './valid-values.ts'

type Acts = readonly PlannedAct[]

export interface EpisodeEdit {
  readonly start: Millis
  /** Undefined leaves it in force. An episode without a length ignores it. */
  readonly end: Millis | undefined
  /** Another value or other arguments. They replace a drag by one act, and give a timed fault its length. */
  readonly gesture?: Gesture | undefined
}

type RefusalKind = 'message' | 'time' | 'length' | 'value' | 'passes' | 'disturbs'

/** The scenario's new acts, or why the edit cannot be made. */
export type EditResult =
  | { readonly kind: 'edited'; readonly acts: Acts }
  | { readonly kind: RefusalKind; readonly reason: string }

/** An episode in its scenario. */
interface Subject {
  readonly lab: AnyLab
  readonly scenario: Scenario
  readonly episode: Episode
  readonly others: readonly Episode[]
}

function findSubject(lab: AnyLab, scenario: Scenario, index: number): Subject {
  const episodes = listEpisodes(lab, scenario)
  const episode = episodes[index]
  if (!episode) throw new RangeError(`the scenario has no episode ${index}`)
  return { lab, scenario, episode, others: episodes.toSpliced(index, 1) }
}

/** Whether no other act ends it: it has no length, or it is a timed fault. */
export const endsByItself = ({ back, end }: Episode): boolean => end !== undefined && back.length === 0

/** An act that the episode shares stays, so that the others still begin and end. */
function listOtherActs({ episode: { acts, values }, others, scenario }: Subject): Acts {
  const shared = new Set(others.flatMap((other) => other.acts))
  return scenario.acts.flatMap((act, index) => {
    if (!acts.includes(index)) return act
    if (!shared.has(index)) return []
    if (index !== acts[0]) return act
    return values ? { at: act.at, set: { [values.setting]: values.from } } : []
  })
}

/** Removes the episode with this index in `listEpisodes`. */
export function removeEpisode(lab: AnyLab, scenario: Scenario, index: number): EditResult {
  const subject = findSubject(lab, scenario, index)
  const acts = listOtherActs(subject)
  return findDisturbance(subject, listEpisodes(lab, { ...scenario, acts })) ?? { kind: 'edited', acts }
}

/** Gives the episode with this index in `listEpisodes` other times, or another value. */
export function editEpisode(lab: AnyLab, scenario: Scenario, index: number, edit: EpisodeEdit): EditResult {
  const subject = findSubject(lab, scenario, index)
  const obstacle = findObstacle(subject, edit)
  if (obstacle) return obstacle
  const rest = listOtherActs(subject)
  const forms = endsByItself(subject.episode) ? [[toSingleAct(subject, edit)]] : listForms(subject, edit)
  const results = forms.map((own) => checkActs(subject, edit, sortActs([...rest, ...own])))
  return results.find(({ kind }) => kind === 'edited') ?? results.at(-1)!
}

function findObstacle(
  { episode, lab, others, scenario }: Subject,
  { end, gesture, start }: EpisodeEdit,
): EditResult | undefined {
  const { control, duration, kind, values } = episode
  const declared = kind === 'button' ? lab.acts[control] : undefined
  if (declared?.isPictureOnly && start !== episode.start)
    return {
      kind: 'message',
      reason: 'This action names a message that was in flight at that instant, so it cannot be moved.',
    }
  if (!(start >= 0 && (end ?? start) <= MAX_RUN_DURATION))
    return { kind: 'time', reason: 'An action must lie between the start of the run and its longest duration.' }
  if (values && !endsByItself(episode) && gesture?.set?.[values.setting] === values.from)
    return { kind: 'value', reason: 'The setting already had this value. Choose another, or remove the action.' }

  const length = (end ?? Infinity) - start
  const timer = declared?.args?.[duration ?? '']
  if (timer && !gesture && endsByItself(episode) && (length < validRange(timer).min || length > validRange(timer).max))
    return { kind: 'length', reason: `This duration is out of range: ${describeLimit(timer, length)}.` }
  if (length <= 0 && episode.end !== episode.start && !endsByItself(episode))
    return { kind: 'length', reason: 'An action must end after it starts.' }

  const passed = others.find(
    (other) => other.control === control && (other.start - episode.start) * (other.start - start) < 0,
  )
  return (
    passed && {
      kind: 'passes',
      reason: `It cannot pass “${nameEpisode(lab, scenario, passed)}”, which uses the same control.`,
    }
  )
}

function toSingleAct({ episode, lab, scenario }: Subject, { end, gesture, start }: EpisodeEdit): PlannedAct {
  const act = { ...(gesture ?? scenario.acts[episode.peak]!), at: start }
  const { control, duration } = episode
  if (gesture || duration === undefined || end === undefined || end - start === episode.end! - episode.start) return act
  return { ...act, with: { ...act.with, [duration]: clampToValid(lab.acts[control]!.args![duration]!, end - start) } }
}

/**
 * Lists the acts that could make the edited episode, the most faithful first. Its own ending may not do, because a
 * button such as Heal also ends other faults.
 */
function listForms(subject: Subject, edit: EpisodeEdit): readonly Acts[] {
  const { episode, lab, scenario } = subject
  const { end, gesture, start } = edit
  const peak = gesture ?? scenario.acts[episode.peak]!
  const plain = [{ ...peak, at: start }]
  const bodies = gesture ? [plain] : [retime(subject, edit), plain]
  if (end === undefined) return bodies

  const { values } = episode
  const restored = values && { [values.setting]: values.from }
  const before = paramsAt(lab, { ...scenario, acts: scenario.acts.slice(0, episode.acts[0]) }, Infinity)
  const endings = [
    episode.end === undefined ? undefined : scenario.acts[episode.acts.at(-1)!],
    endOf(lab, peak, { ...before, ...restored }),
    restored && { set: restored },
  ].flatMap((ending) => (ending ? { ...ending, at: end } : []))
  // An ending that it shares is already among the other acts.
  return bodies.flatMap((body) => [body, ...endings.map((ending) => [...body, ending])])
}

/** Returns an episode's acts, except for its ending, at their new times. A drag keeps its ramps as long as they fit. */
function retime({ episode, scenario }: Subject, { end, start }: EpisodeEdit): Acts {
  const shift = (indices: readonly number[], by: Millis): Acts =>
    indices.map((index) => ({ ...scenario.acts[index]!, at: Math.round(scenario.acts[index]!.at + by) }))
  const [first, ...later] = shift(episode.end === undefined ? episode.acts : episode.out, start - episode.start)
  const out = [{ ...first!, at: start }, ...later.filter(({ at }) => at >= start && at < (end ?? Infinity))]
  if (episode.end === undefined || end === undefined) return out
  const back = shift(episode.back.slice(0, -1), end - episode.end)
  return [...out, ...back.filter(({ at }) => at >= out.at(-1)!.at && at <= end)]
}

const isSame = (a: Episode, b: Episode): boolean =>
  a.control === b.control && a.start === b.start && a.end === b.end && a.values?.extreme === b.values?.extreme

function findDisturbance({ lab, others, scenario }: Subject, after: readonly Episode[]): EditResult | undefined {
  const changed = others.find((other) => !after.some((episode) => isSame(episode, other)))
  return (
    changed && {
      kind: 'disturbs',
      reason: `That would also change “${nameEpisode(lab, scenario, changed)}”. Move or remove it first.`,
    }
  )
}

/** Accepts acts only if they read back as the edited episode and the same others. */
function checkActs(subject: Subject, { end, gesture, start }: EpisodeEdit, acts: Acts): EditResult {
  const { episode, lab, others, scenario } = subject
  const after = listEpisodes(lab, { ...scenario, acts })
  const isEdited = (read: Episode): boolean =>
    read.control === episode.control &&
    read.start === start &&
    (endsByItself(episode) ? endsByItself(read) : read.end === end) &&
    (gesture !== undefined || read.values?.extreme === episode.values?.extreme)
  const disturbance = findDisturbance(subject, after)
  if (disturbance) return disturbance
  if (after.length === others.length + 1 && after.some(isEdited)) return { kind: 'edited', acts }
  return { kind: 'disturbs', reason: 'Another action would end it at a different time. Move or remove that one first.' }
}
