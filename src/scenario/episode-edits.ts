// Moves, resizes, changes and removes one episode of a scenario. The others stay, apart from a boundary that they
// share.
import type { EditedAct } from '../contract/edited-act.ts'
import type { AnyLab } from '../contract/lab.ts'
import { describeLimit, validRange } from '../contract/range.ts'
import { flatten, listBody, listEndings, type Placement, retime, toSingleAct } from './episode-shapes.ts'
import { nameEpisode } from './episode-text.ts'
import { type Episode, listEpisodes } from './episodes.ts'
import type { Scenario } from './scenario.ts'
import { MAX_RUN_DURATION } from './valid-values.ts'

type Acts = readonly EditedAct[]

export type EpisodeEdit = Omit<Placement, 'episode'>

type RefusalKind = 'missing' | 'message' | 'time' | 'length' | 'value' | 'passes' | 'disturbs'

/** The scenario's new acts in order, or why the edit cannot be made. */
export type EditResult =
  { readonly kind: 'edited'; readonly acts: Acts } | { readonly kind: RefusalKind; readonly reason: string }

const MISSING: EditResult = { kind: 'missing', reason: 'This action is no longer in the run.' }

/** An episode in its scenario. */
interface EditedEpisode {
  readonly lab: AnyLab
  readonly scenario: Scenario
  readonly episode: Episode
  readonly others: readonly Episode[]
}

function findSubject(lab: AnyLab, scenario: Scenario, key: string): EditedEpisode | undefined {
  const episodes = listEpisodes(lab, scenario)
  const episode = episodes.find((each) => each.key === key)
  return episode && { lab, scenario, episode, others: episodes.filter((other) => other !== episode) }
}

const readBack = ({ lab, scenario }: EditedEpisode, acts: Acts): readonly Episode[] =>
  listEpisodes(lab, { ...scenario, acts: acts.map(({ act }) => act) })

/** Whether no other act ends it: it has no length, or it is a timed fault. */
export const endsByItself = ({ back, end }: Episode): boolean => end !== undefined && back.length === 0

/**
 * Plans the removal of an episode, such as a fault and its end. Returns the indices of the actions to delete, and the
 * settings that replace the first of them. An action that is shared with the `others` stays, so that those episodes
 * still begin and end.
 */
export function planRemoval(
  { acts, values }: Episode,
  others: readonly Episode[],
): { readonly acts: readonly number[]; readonly restored: Scenario['params'] | undefined } {
  const shared = new Set(others.flatMap((other) => other.acts))
  const endsAnother = shared.has(acts[0] ?? -1)
  return {
    acts: acts.filter((act, index) => index === 0 || !shared.has(act)),
    restored: values && endsAnother ? { [values.setting]: values.from } : undefined,
  }
}

function listOtherActs({ episode, others, scenario }: EditedEpisode): Acts {
  const { acts, restored } = planRemoval(episode, others)
  return scenario.acts.flatMap((act, origin) => {
    if (restored && origin === acts[0]) return { act: { at: act.at, set: restored }, origin }
    return acts.includes(origin) ? [] : { act, origin }
  })
}

/** Removes the episode with this key. */
export function removeEpisode(lab: AnyLab, scenario: Scenario, key: string): EditResult {
  const subject = findSubject(lab, scenario, key)
  if (!subject) return MISSING
  const acts = listOtherActs(subject)
  return findDisturbance(subject, [], readBack(subject, acts)) ?? { kind: 'edited', acts }
}

/** Returns the scenario without an episode, even where that changes another, which `removeEpisode` refuses. */
export function withoutEpisode(lab: AnyLab, scenario: Scenario, key: string): Scenario {
  const subject = findSubject(lab, scenario, key)
  return subject ? { ...scenario, acts: listOtherActs(subject).map(({ act }) => act) } : scenario
}

/** Gives the episode with this key other times, or another value. */
export function editEpisode(lab: AnyLab, scenario: Scenario, key: string, edit: EpisodeEdit): EditResult {
  const subject = findSubject(lab, scenario, key)
  if (!subject) return MISSING
  const neighbours = placeNeighbours(subject, edit)
  const obstacle = findObstacle(subject, edit) ?? findCovered(subject, neighbours)
  if (obstacle) return obstacle
  const results = listCandidates(subject, edit, neighbours).map((acts) => checkActs(subject, edit, neighbours, acts))
  return results.find(({ kind }) => kind === 'edited') ?? results.at(-1)!
}

/** Where one act ends an episode and begins the next, that boundary moves for both. */
function placeNeighbours({ episode, others }: EditedEpisode, { end, start }: EpisodeEdit): readonly Placement[] {
  const leadsTo = (first: Episode, second: Episode): boolean =>
    first.back.at(-1) === second.acts[0] && !endsByItself(second)
  return others.flatMap((other): Placement | [] => {
    if (leadsTo(other, episode)) return { episode: other, start: other.start, end: start }
    return leadsTo(episode, other) && end !== undefined ? { episode: other, start: end, end: other.end } : []
  })
}

function findCovered({ lab, scenario }: EditedEpisode, neighbours: readonly Placement[]): EditResult | undefined {
  const covered = neighbours.find(({ end = Infinity, episode, start }) => end <= start && episode.end !== episode.start)
  return (
    covered && {
      kind: 'passes',
      reason: `That would leave no time for “${nameEpisode(lab, scenario, covered.episode)}”. Move or remove it first.`,
    }
  )
}

function findObstacle(
  { episode, lab, others, scenario }: EditedEpisode,
  { end, newAct, start }: EpisodeEdit,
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
  if (values && !endsByItself(episode) && newAct?.set?.[values.setting] === values.from)
    return { kind: 'value', reason: 'The setting already had this value. Choose another, or remove the action.' }

  const length = (end ?? Infinity) - start
  const timer = declared?.args?.[duration ?? '']
  if (timer && !newAct && endsByItself(episode) && (length < validRange(timer).min || length > validRange(timer).max))
    return { kind: 'length', reason: `This duration is out of range: ${describeLimit(timer, length)}.` }
  if (length <= 0 && episode.end !== episode.start && !endsByItself(episode))
    return { kind: 'length', reason: 'An action must end after it starts.' }

  const passed = others.find(
    (other) => other.control === control && (other.acts[0]! - episode.acts[0]!) * (other.start - start) < 0,
  )
  return (
    passed && {
      kind: 'passes',
      reason: `It cannot pass “${nameEpisode(lab, scenario, passed)}”, which uses the same control.`,
    }
  )
}

/** Lists the sets of acts that could make the edited scenario, the most faithful first. */
function listCandidates(subject: EditedEpisode, edit: EpisodeEdit, neighbours: readonly Placement[]): readonly Acts[] {
  const { episode, scenario } = subject
  const replaced = new Set([episode.acts[0], ...neighbours.flatMap((neighbour) => listBody(neighbour.episode))])
  const rest = listOtherActs(subject).filter(({ origin }) => !replaced.has(origin))
  const surroundings = [neighbours.flatMap((neighbour) => retime(scenario, neighbour, 0))]
  if (neighbours.length > 0) surroundings.push(neighbours.map((neighbour) => flatten(scenario, neighbour)))
  const forms = listForms(subject, { ...edit, episode })
  // Acts at one instant keep their order, and so episodes keep their keys.
  const rankOf = ({ ends, origin }: EditedAct): number => origin ?? ends!
  return surroundings.flatMap((around) =>
    forms.map((own) => [...rest, ...around, ...own].sort((a, b) => a.act.at - b.act.at || rankOf(a) - rankOf(b))),
  )
}

/** Lists the sets of acts that could make the edited episode itself. */
function listForms({ lab, others, scenario }: EditedEpisode, placement: Placement): readonly Acts[] {
  const { end, episode, newAct, start } = placement
  if (endsByItself(episode)) return [[toSingleAct(lab, scenario, placement)]]
  const keepsEnd = end !== undefined && end === episode.end
  const flat = [flatten(scenario, placement)]
  const bodies = newAct ? [flat] : [retime(scenario, placement, keepsEnd ? 0 : start - episode.start), flat]
  if (end === undefined) return bodies

  const last = episode.acts.at(-1)!
  const ownsEnding = episode.end !== undefined && !others.some(({ acts }) => acts.includes(last))
  const source = ownsEnding ? { origin: last } : { ends: episode.peak }
  const endings = listEndings(lab, scenario, placement).map((ending) => ({ act: { ...ending, at: end }, ...source }))
  return bodies.flatMap((body) => {
    const ended = endings.map((ending) => [...body, ending])
    // An ending that it shares is already among the other acts.
    return ownsEnding ? [...ended.slice(0, 1), body, ...ended.slice(1)] : [body, ...ended]
  })
}

const isSame = (a: Episode, b: Episode): boolean =>
  a.control === b.control && a.start === b.start && a.end === b.end && a.values?.extreme === b.values?.extreme

function findDisturbance(
  { lab, others, scenario }: EditedEpisode,
  neighbours: readonly Placement[],
  after: readonly Episode[],
): EditResult | undefined {
  const changed = others.find((other) => {
    const { end, start } = neighbours.find(({ episode }) => episode === other) ?? other
    const expected = { ...other, start, end }
    return !after.some((episode) => isSame(episode, expected))
  })
  return (
    changed && {
      kind: 'disturbs',
      reason: `That would also change “${nameEpisode(lab, scenario, changed)}”. Move or remove it first.`,
    }
  )
}

/** Accepts acts only if they read back as the edited episode and the same others. */
function checkActs(
  subject: EditedEpisode,
  { end, newAct, start }: EpisodeEdit,
  neighbours: readonly Placement[],
  acts: Acts,
): EditResult {
  const { episode, others } = subject
  const after = readBack(subject, acts)
  const isEdited = (read: Episode): boolean =>
    read.control === episode.control &&
    read.start === start &&
    (endsByItself(episode) ? endsByItself(read) : read.end === end) &&
    (newAct !== undefined || read.values?.extreme === episode.values?.extreme)
  const disturbance = findDisturbance(subject, neighbours, after)
  if (disturbance) return disturbance
  if (after.length === others.length + 1 && after.some(isEdited)) return { kind: 'edited', acts }
  return { kind: 'disturbs', reason: 'Another action would end it at a different time. Move or remove that one first.' }
}
