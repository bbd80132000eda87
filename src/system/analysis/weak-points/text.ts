import { formatCount, formatDuration, formatPercent, formatRounded, type Millis } from '../../../base/units.ts'
import { HARMED_FROM } from '../../../contract/system/harm.ts'
import { isHarmless, type WeakPoint, type WeakPointReport } from './report.ts'
import { type WeakPointSearch, watchTime } from './search.ts'

/** A longer recovery is reported as slow. */
const SLOW_RECOVERY: Millis = 30_000

const seconds = (time: Millis): string => formatDuration(Math.ceil(time / 1000) * 1000)

export function describeLoss({ response: { addends, workloads } }: WeakPointSearch): string {
  const bounds = workloads.map(({ bound }) => bound)
  const range = [...new Set([Math.min(...bounds), Math.max(...bounds)].map((bound) => formatDuration(bound)))]
  const each = range.length > 1 ? ', depending on the traffic source or queue' : ''
  const messages = addends ? ' Each message counts as a request, and so does each killed or duplicated delivery.' : ''
  return `A request is lost if it fails or takes more than ${range.join(' to ')}${each}.${messages}`
}

/** Explains what the search runs. */
export function describeWeakPointSearch(search: WeakPointSearch): string {
  const { faults, at, duration, laterSeeds, response, sweep } = search
  const reason =
    duration >= response.reactionTime && response.reactionTime > duration / 4
      ? `, which is long enough for ${response.slowest}`
      : ''
  const length = `${formatDuration(sweep.until)}${sweep.earlyEnd ? ', or until it has recovered,' : ''}`
  return [
    `Each of ${formatCount(faults.length, 'faults')} is injected alone at ${formatDuration(at)} and held for ` +
      `${formatDuration(duration)}${reason}.`,
    `Every run lasts ${length} and is compared with a run without faults on the same seed.`,
    ...(laterSeeds.length > 0
      ? [`The worst faults are repeated on ${formatCount(laterSeeds.length, 'more seeds')}.`]
      : []),
    describeLoss(search),
  ].join(' ')
}

/** Warns about times that are too short for a trustworthy result. */
export function listTimingWarnings({ at, duration, response, sweep }: WeakPointSearch): readonly string[] {
  const watched = sweep.until - at - duration
  const needed = watchTime(response, duration)
  const tooShort = `The faults are too short: ${response.slowest} needs ${seconds(response.reactionTime)} to take effect.`
  const cutOff =
    watched > 0
      ? `The runs end ${formatDuration(watched)} after the faults. ` +
        `It can take ${seconds(needed)} to tell slow recovery from none.`
      : 'The runs end before the faults do, so they cannot show recovery.'
  return [...(duration < response.reactionTime ? [tooShort] : []), ...(watched < needed ? [cutOff] : [])]
}

/** States what the search leaves out. */
export const describeUntried = ({ duration, skipped }: WeakPointSearch): string =>
  `Not tried: several faults at once, faults longer than ${formatDuration(duration)}, strengths other than those listed, ` +
  'added network latency, other traffic rates, and the faults that the system itself schedules.' +
  (skipped > 0 ? ` Skipped: ${formatCount(skipped, 'faults')} that nothing reaches or that equal another.` : '')

export const isBaselineUnhealthy = ({ lostShare }: WeakPointReport['baseline']): boolean => lostShare >= HARMED_FROM

/** The heading of the recovery column. Returning to an unhealthy baseline is not a recovery. */
export const recoveryHeading = ({ baseline }: WeakPointReport): string =>
  isBaselineUnhealthy(baseline) ? 'Back to baseline' : 'Recovered'

/** Whether the system recovered on every seed, but slowly. */
export const isSlowRecovery = ({ recoveryTime }: WeakPoint): boolean => recoveryTime > SLOW_RECOVERY

function describeWeaknesses(points: readonly WeakPoint[]): readonly string[] {
  const ofAll = (some: readonly WeakPoint[]): string => `${some.length} of ${formatCount(points.length, 'faults')}`
  const lasting = points.filter(({ notRecovered, recovering }) => notRecovered.length > recovering.length)
  const underway = points.filter((point) => point.recovering.length > 0 && !lasting.includes(point))
  const slow = points.filter(isSlowRecovery)
  const hanging = points.filter(({ additionalHung }) => additionalHung >= 1)
  const longest = Math.max(0, ...slow.map(({ recoveryTime }) => recoveryTime))
  return [
    ...(lasting.length > 0 ? [`The system did not recover from ${ofAll(lasting)} before the run ended.`] : []),
    ...(underway.length > 0 ? [`After ${ofAll(underway)}, it was still recovering when the run ended.`] : []),
    ...(slow.length > 0 ? [`After ${ofAll(slow)}, recovery was slow and took up to ${seconds(longest)}.`] : []),
    ...(hanging.length > 0 ? [`Requests hung during ${ofAll(hanging)}.`] : []),
  ]
}

function describeWorst({ additionalFailed, additionalHung, additionalLost, label }: WeakPoint): readonly string[] {
  const harms = [
    ...(additionalFailed >= 1 ? [`${formatRounded(additionalFailed)} more requests failed`] : []),
    ...(additionalHung >= 1 ? [`${formatRounded(additionalHung)} more requests hung`] : []),
  ]
  if (harms.length === 0 && additionalLost >= 1)
    harms.push(`the work of ${formatRounded(additionalLost)} more requests was lost`)
  return harms.length > 0 ? [`The worst fault was “${label}”: ${harms.join(' and ')}.`] : []
}

/** Summarises a search. It reports recovery from every fault only if the baseline and the timing support that. */
export function summarizeWeakPoints(search: WeakPointSearch, { baseline, points }: WeakPointReport): string {
  const { failed, hung, lostShare, mostHarmed, requests, unobserved } = baseline
  if (Number.isNaN(requests)) return 'No run without a fault finished, so there is nothing to compare with.'
  if (requests === 0 && unobserved.length === 0)
    return 'The system received no requests, so no fault could have an effect.'
  const noun = search.response.addends ? 'requests and messages' : 'requests'
  const andHung = hung >= 1 ? ` and ${formatRounded(hung)} hung` : ''
  const counts = `${formatRounded(failed)} of ${formatRounded(requests)} ${noun} failed${andHung}`
  const weaknesses = describeWeaknesses(points)
  const worst = points.slice(0, 1).flatMap(describeWorst)
  const unseen = `The runs saw too few ${unobserved.join(' or ')} to judge them. Choose a longer run.`
  const warnings = [...listTimingWarnings(search), ...(unobserved.length > 0 ? [unseen] : [])]
  if (isBaselineUnhealthy(baseline)) {
    const lead = `The system is unhealthy without any fault: ${formatPercent(lostShare)} of the work for ${mostHarmed} is lost.`
    return [lead, 'Fix that first, because the faults are measured against it.', ...weaknesses, ...warnings].join(' ')
  }
  const isComplete = points.length === search.faults.length
  const isClear = isComplete && weaknesses.length + warnings.length === 0
  const allClear = isClear ? [`The system recovered within ${seconds(SLOW_RECOVERY)} after each fault ended.`] : []
  return [...weaknesses, ...worst, ...allClear, ...warnings, `Without a fault, ${counts}.`].join(' ')
}

/** States whether the system recovered from a fault: "Yes, in 12 s", "Still recovering" or "No, on 2 of 3 seeds". */
export function describeRecovery({ notRecovered, recovering, recoveryTime, seeds }: WeakPoint): string {
  const lasting = notRecovered.length - recovering.length
  if (lasting > 0) return `No, on ${lasting} of ${formatCount(seeds, 'seeds')}`
  if (recovering.length > 0) return 'Still recovering'
  return recoveryTime > 0 ? `Yes, in ${seconds(recoveryTime)}` : 'Yes'
}

/** Names the faults that a group has besides its first: "6 more faults with a similar effect". */
export const describeGroup = ([first, ...others]: readonly WeakPoint[]): string =>
  `${formatCount(others.length, 'more faults')} ${isHarmless(first!) ? 'without lost work' : 'with a similar effect'}`
