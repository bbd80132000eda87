import { capitalize, formatNumber } from '../../../base/units.ts'
import type { Edit } from '../../../contract/system/remedies.ts'
import { listTradeOffs, type SystemJudge } from '../judge/judge.ts'
import { MIN_LOSS, toOutcome } from '../judge/measure.ts'
import { onlyPostpones } from '../judge/outlook.ts'
import { planIncident, planNormalDay, planVaried } from '../judge/test-cases.ts'
import { costOf } from '../judge/toll.ts'
import {
  type ChangeEffect,
  describeCost,
  describeToll,
  findRegression,
  findShortfall,
  holdsCalls,
  isNoticeablyWorse,
  NEGLIGIBLE,
  NOTICEABLE,
  PREVENTED,
  remainingHarm,
  verdictOf,
} from '../judge/verdict.ts'
import { type Candidate, nameOf } from './candidates.ts'
import { highestPrice, rankOf, scoreOf } from './rank.ts'
import type { Fix } from './report.ts'

export const MAX_FIXES = 3
/** The maximum number of candidates to confirm. It exceeds `MAX_FIXES` because some fail on other runs. */
const MAX_FINALISTS = 6

/** A fallback and up to three caches are judged besides the finalists. */
const MAX_TO_CONFIRM = 4

/** The most runs that confirming the finalists and the changes to the application needs. */
export const countConfirmations = (seeds: number): number =>
  2 * (seeds + 1) + (MAX_FINALISTS + MAX_TO_CONFIRM) * (seeds + 4) + 1

/** What decides whether a change deserves a place in the list. */
interface Standing {
  readonly edit: Edit
  readonly isResolved: boolean
  readonly remaining: number
  readonly rank: number
}

interface Confirmed extends Standing {
  readonly fix: Fix
}

/** Names the workloads whose harm a fix prevents. The list is empty if that applies to all harmed workloads. */
function listProtected({ before, run }: ChangeEffect): readonly string[] {
  const harmed = before.tolls.flatMap((then, i) => {
    const { late, name, undone } = run.tolls[i]!
    return costOf(then) >= MIN_LOSS ? { name, isRescued: undone + late <= PREVENTED * costOf(then) } : []
  })
  const rescued = harmed.filter(({ isRescued }) => isRescued)
  return rescued.length < harmed.length ? [...new Set(rescued.map(({ name }) => name))] : []
}

/** Describes the workloads of which more is never done with the fix than without it, as when it fails fast. */
const describeSacrifices = ({ before, run }: ChangeEffect): readonly string[] =>
  before.tolls.flatMap((then, i) => {
    const [own, other] = [run.tolls[i]!, then].map((toll) => ({ ...toll, late: 0 }))
    const isSacrificed = NOTICEABLE * own!.undone > then.undone && own!.undone - then.undone >= MIN_LOSS
    return isSacrificed ? `In the incident, ${describeToll(own!, other!)}.` : []
  })

/** Says so if a change no longer resolves the incident when that varies. */
async function describeRelapse(judge: SystemJudge, spec: string): Promise<string | undefined> {
  const testCase = planVaried(judge.incident)
  const relapse = await judge.findRelapse(spec)
  if (!relapse || verdictOf(await judge.compare(spec, testCase)) === 'resolves') return undefined
  return `${capitalize(testCase.condition)}, the incident returns: ${relapse}.`
}

/** Whether a change lets calls hang that the unchanged system ends. */
async function removesNeededTimeout(judge: SystemJudge, { mechanisms, spec }: Edit): Promise<boolean> {
  const opposites = await judge.planOpposites(mechanisms, judge.incident.until)
  for (const testCase of opposites.filter(({ hang }) => hang))
    if ((await judge.measure(spec, testCase)).heldCalls > 0 && holdsCalls(await judge.compare(spec, testCase)))
      return true
  return false
}

/**
 * Judges a change in the incident, under a hang, on a normal day and in the varied incident. Returns undefined if it
 * does not help, only postpones the harm, or gives up a timeout.
 */
export async function confirm(
  judge: SystemJudge,
  { edit: proposed, remedy }: Pick<Candidate, 'edit' | 'remedy'>,
): Promise<Confirmed | undefined> {
  const { incident, seeds } = judge
  const { spec } = proposed
  const comparison = await judge.compare(spec, planIncident(incident), seeds)
  const verdict = verdictOf(comparison)
  if (!verdict || (await removesNeededTimeout(judge, proposed))) return undefined
  const outlook = await judge.follow(spec)
  const mayRelapse = outlook.until > incident.until || comparison.run.harmedAtEnd
  if (mayRelapse && onlyPostpones(incident, outlook, await judge.follow(incident.spec))) return undefined
  const { unsettled } = outlook.run
  const isPilingUp = unsettled?.kind === 'growing'
  // Added capacity that is still filling up will be exhausted too.
  if (isPilingUp && proposed.growth.length > 0 && !incident.isLengthFixed) return undefined
  const isOpen = isPilingUp || unsettled?.kind === 'pending' || unsettled?.kind === 'saturated'
  const normalDay = planNormalDay(incident)
  const normal = await judge.compare(spec, normalDay)
  const losesNormally = findRegression('normal', normal.run, normal.before, isNoticeablyWorse) !== undefined
  const relapse = verdict === 'resolves' ? await describeRelapse(judge, spec) : undefined
  const edit = { ...proposed, growth: await judge.measureGrowth(proposed) }
  const shortfall = [
    findShortfall(comparison),
    losesNormally && 'it does harm when there is no fault',
    relapse && 'the incident returns if the fault varies',
    isPilingUp && 'work still piles up',
  ].find(Boolean)
  const fix: Fix = {
    label: remedy.label,
    reason: remedy.reason,
    ...(remedy.assumes && { assumes: remedy.assumes }),
    spec,
    set: remedy.set,
    verdict: shortfall ? 'improves' : 'resolves',
    ...(shortfall && { shortfall }),
    outcome: toOutcome(comparison.run),
    addedReplicas: Math.round(10 * (comparison.run.replicas - comparison.before.replicas)) / 10 || 0,
    needs: edit.growth.map(({ factor, resource }) => `${formatNumber(Number(factor.toPrecision(2)))}× the ${resource}`),
    protects: isOpen ? [] : listProtected(comparison),
    ...(isOpen && { unsettled: unsettled.reason }),
    worse: [relapse ?? [], describeCost(normalDay, normal), describeSacrifices(comparison), edit.risks].flat(),
    tradeOffs: listTradeOffs(edit),
    checkedFaults: 0,
  }
  const rank = rankOf(remedy, scoreOf(remedy, edit, comparison), comparison, fix.verdict)
  return { fix, edit, rank, isResolved: fix.verdict === 'resolves', remaining: remainingHarm(comparison) }
}

const sharesMechanism = (a: Edit, b: Edit): boolean =>
  a.mechanisms.some(({ id }) => b.mechanisms.some((other) => other.id === id))

const doesFarLessHarm = (own: Standing, other: Standing): boolean =>
  own.remaining + NEGLIGIBLE < PREVENTED * other.remaining

/**
 * Whether a change would only pad a list that has a better one: it is another form of the same remedy, or the better one
 * resolves the incident and this one costs more, or resolves nothing for the same price.
 */
function isOutdone(own: Standing, better: Standing): boolean {
  if (better.rank > own.rank) return false
  const [price, otherPrice] = [own, better].map(({ edit }) => highestPrice(edit.growth))
  if (own.isResolved && (!better.isResolved || doesFarLessHarm(own, better))) return false
  if (price! < otherPrice!) return false
  return sharesMechanism(own.edit, better.edit) || (better.isResolved && (!own.isResolved || price! > otherPrice!))
}

/** Picks the best of different remedies. One that does far less harm than the leaders gets the last place, at any cost. */
function shortlist<Entry extends Standing>(entries: readonly Entry[]): readonly Entry[] {
  const kept: Entry[] = []
  for (const entry of entries.toSorted((a, b) => a.rank - b.rank))
    if (!kept.some((better) => isOutdone(entry, better))) kept.push(entry)
  const leading = kept.slice(0, MAX_FIXES - 1)
  const strongest = kept.filter((entry) => leading.every((leader) => doesFarLessHarm(entry, leader)))
  return [...new Set([...leading, ...strongest, ...kept])].slice(0, MAX_FIXES)
}

/**
 * Confirms the candidates on the shortlist, on seeds that did not select them. Each result replaces the estimate from
 * screening, which can give another candidate a place. Yields the fixes so far, best first.
 */
export async function* confirmFixes(
  judge: SystemJudge,
  candidates: readonly Candidate[],
): AsyncGenerator<readonly Fix[]> {
  const confirmed: Confirmed[] = []
  let waiting = candidates.map((candidate) => {
    const verdict = verdictOf(candidate)
    return {
      ...candidate,
      rank: rankOf(candidate.remedy, candidate.score, candidate, verdict),
      isResolved: verdict === 'resolves',
      remaining: remainingHarm(candidate),
    }
  })
  for (let count = 0; count < MAX_FINALISTS; count += 1) {
    const next = shortlist([...confirmed, ...waiting]).find((entry) => 'remedy' in entry)
    if (!next) return
    const judged = await confirm(judge, next)
    // Other values of the same settings get a turn only if this one disappoints, and if their runs differed from its own.
    const isSettled = judged !== undefined && judged.isResolved >= next.isResolved
    const isRepeat = ({ fingerprint, remedy }: Candidate): boolean =>
      nameOf(remedy) === nameOf(next.remedy) && (isSettled || fingerprint === next.fingerprint)
    waiting = waiting.filter((other) => other !== next && !isRepeat(other))
    if (judged) confirmed.push(judged)
    yield shortlist(confirmed).map(({ fix }) => fix)
  }
}
