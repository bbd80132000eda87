import {
  capitalize,
  formatCount,
  formatDuration,
  formatPercent,
  formatRounded,
  type Millis,
} from '../../../base/units.ts'
import { formatList } from '../../../base/word-list.ts'
import type { WrittenValue } from '../../../contract/system/remedies.ts'
import { MIN_LOSS } from '../judge/measure.ts'
import type { Outcome } from '../judge/outcome.ts'
import type { Fix, FixReport } from './report.ts'

const seconds = (time: Millis): string => formatDuration(Math.ceil(time / 1000) * 1000)
const roughly = (time: Millis): string => formatDuration(Number(time.toPrecision(2)))

const words = {
  requests: { noun: 'requests', lost: 'fail or take too long' },
  messages: { noun: 'deliveries', lost: 'are lost, repeated or left waiting' },
  both: { noun: 'requests and deliveries', lost: 'fail, take too long or are repeated' },
}

/** Gives the two counts that each fix is compared with: the work that is never done, and the late messages. */
function describeLoss({ lateMessages, undoneWork, usefulWork }: Outcome, { until, work }: FixReport): string {
  const { lost, noun } = words[work]
  const total = `of ${formatRounded(usefulWork + undoneWork + lateMessages)} ${noun}`
  const time = `in ${formatDuration(until)}`
  if (lateMessages < 0.5) return `${formatRounded(undoneWork)} ${total} ${lost} ${time}`
  if (undoneWork < 0.5) return `${formatRounded(lateMessages)} ${total} are late ${time}`
  return `${formatRounded(undoneWork)} ${total} ${lost} ${time}, another ${formatRounded(lateMessages)} are late`
}

function describeRecovery({ harmedAtEnd, recoveryTime }: Outcome): string {
  if (harmedAtEnd || Number.isNaN(recoveryTime)) return 'has not recovered when the run ends'
  return recoveryTime > 0 ? `recovers in ${seconds(recoveryTime)}` : 'recovers at once'
}

/** Mentions the successes that are far slower than usual, but within their clients' timeout and so not lost. */
const describeStall = ({ late, lostWork }: Outcome): string | false =>
  late - lostWork >= MIN_LOSS && `${formatRounded(late)} requests stall before they succeed.`

function describeSaving({ undoneWork }: Outcome, before: Outcome, noun: string): string | false {
  const saved = 1 - undoneWork / before.undoneWork
  const counts = `${formatRounded(undoneWork)} instead of ${formatRounded(before.undoneWork)}`
  if (formatRounded(undoneWork) === formatRounded(before.undoneWork))
    return undoneWork >= 0.5 && `As many ${noun} are lost.`
  // Rounding must not claim that nothing is lost.
  const percentage = formatPercent(undoneWork >= 0.5 ? Math.min(0.99, saved) : saved)
  return saved < 0.01 ? `Lost ${noun}: ${counts}.` : `${percentage} fewer lost ${noun}: ${counts}.`
}

const describeCount = (label: string, now: number, then: number): string | false =>
  now >= 0.5 &&
  `${label}: ${formatRounded(now)}` +
    (formatRounded(now) === formatRounded(then) ? ', as before.' : ` instead of ${formatRounded(then)}.`)

/** States what a fix achieves: "Recovers in 4 s. 71% fewer lost requests: 290 instead of 1,000." */
export function describeGain({ addedReplicas, needs, outcome, protects }: Fix, { incident, work }: FixReport): string {
  const before = incident!
  const isSooner = !outcome.harmedAtEnd && !before.harmedAtEnd && outcome.recoveryTime + 1000 < before.recoveryTime
  const replicas = Math.abs(addedReplicas)
  return [
    before.stalledReplicas > 0 && outcome.stalledReplicas === 0 && 'The rollout no longer stalls.',
    `${capitalize(describeRecovery(outcome))}${isSooner ? ` instead of in ${seconds(before.recoveryTime)}` : ''}.`,
    before.restarts >= 1 && outcome.restarts === 0 && `Avoids ${formatCount(Math.round(before.restarts), 'restarts')}.`,
    protects.length > 0 && `Protects ${formatList(protects)}.`,
    describeSaving(outcome, before, words[work].noun),
    outcome.lostWork >= 0.5 &&
      formatRounded(outcome.hung) !== formatRounded(before.hung) &&
      `Requests that hang: ${formatRounded(outcome.hung)} instead of ${formatRounded(before.hung)}.`,
    describeCount('Of those, messages still waiting at the end', outcome.waitingMessages, before.waitingMessages),
    describeCount('Messages processed late', outcome.lateMessages, before.lateMessages) ||
      (before.lateMessages >= 0.5 && 'No message is late.'),
    outcome.lostWork >= 0.5 &&
      2 * outcome.meanLatency < before.meanLatency &&
      `The mean latency falls from ${roughly(before.meanLatency)} to ${roughly(outcome.meanLatency)}.`,
    describeStall(outcome),
    needs.length > 0 && `Needs ${formatList(needs)}.`,
    needs.length === 0 &&
      replicas >= 0.5 &&
      `${addedReplicas > 0 ? 'Adds' : 'Saves'} ${formatCount(replicas, 'replicas')} on average.`,
  ]
    .filter(Boolean)
    .join(' ')
}

/** States what a fix makes worse, or how far that has been checked. */
export function describeCosts({ checkedFaults, worse }: Fix): readonly string[] {
  if (checkedFaults === 0)
    return [
      ...(worse.length > 0 ? worse : ['No side effect showed without a fault.']),
      'Not yet tested under other faults.',
    ]
  return worse.length > 0
    ? worse
    : [`No side effect showed without a fault, or under ${formatCount(checkedFaults, 'other faults')}.`]
}

/** Says what the user must confirm before using a change to the application. */
export const describeAssumption = ({ assumes }: Fix): readonly string[] =>
  assumes ? [`This changes the application. Use it only if ${assumes}.`] : []

function formatValue(value: WrittenValue): string {
  if (typeof value !== 'object') return String(value)
  const pairs = Object.entries(value).map(([key, inner]) => `${key}: ${formatValue(inner)}`)
  return `{ ${pairs.join(', ')} }`
}

/** Lists a fix's settings: "api.replicas: 2". */
export const listChanges = ({ set }: Fix): readonly string[] =>
  Object.entries(set).map(([key, value]) => `${key}: ${value === null ? '(removed)' : formatValue(value)}`)

const activities = {
  observing: 'Running the system with and without its faults.',
  trying: 'Trying settings and remedies along the path to the cause.',
  confirming: 'Testing the best remedies on other seeds.',
  checking: 'Testing the fixes under other faults.',
}

/** Says what a search is doing, or what it has found. */
export function summarizeFixes(report: FixReport): string {
  const { external, fixes, hasProblem, incident, neededUntil, stage, tried, unobserved, unservable, until } = report
  if (stage !== 'done' || !incident) return activities[stage === 'done' ? 'observing' : stage]
  const tooLittle =
    unobserved.length > 0 &&
    `In ${formatDuration(until)}, the search saw too few ${formatList(unobserved)} to judge them.`
  const advice = neededUntil
    ? `Use a run of at least ${formatDuration(neededUntil)}.`
    : 'Use a longer run or more traffic.'
  if (!hasProblem && (tooLittle || neededUntil))
    return `${tooLittle || `In ${formatDuration(until)}, the search saw too little to judge the system.`} ${advice}`
  if (incident.requests === 0 && !hasProblem) return 'The system received no requests, so there is nothing to fix.'
  const loss = describeLoss(incident, report)
  const stall = describeStall(incident)
  if (!hasProblem && stall)
    return (
      `${stall} That is within the clients’ timeout, ` +
      'so the search does not count them as lost. Lower that timeout to what users accept.'
    )
  if (!hasProblem) return `There is nothing to fix: ${loss}. Inject a fault, or look for weak points.`
  const ending = incident.stalledReplicas > 0 ? 'a rollout cannot finish' : `the system ${describeRecovery(incident)}`
  const attempt =
    tried > 0 ? `None of the ${formatCount(tried, 'changes')} tried helps.` : 'No standard remedy applies.'
  return [
    `Without a change, ${incident.undoneWork + incident.lateMessages >= 0.5 ? `${loss}, and ` : ''}${ending}.`,
    tooLittle,
    unservable.length > 0 && `Nothing can serve ${formatList(unservable)}.`,
    external.length > 0 && `No fix changes ${formatList(external)}, which someone else runs.`,
    fixes.length === 0 && `${attempt} The search never removes a fault or reduces the traffic.`,
    fixes.length > 0 &&
      fixes.every(({ verdict }) => verdict === 'improves') &&
      'No setting that was tried resolves this, but some limit the harm.',
    report.fallback && 'A fallback would help, if the application allows one.',
    report.cache && 'A cache would help, if the application allows one.',
  ]
    .filter(Boolean)
    .join(' ')
}

/** Explains how the fixes were chosen and judged. */
export const describeFixMethod = ({ seed, seeds, tried }: FixReport): string =>
  `Chosen from ${formatCount(tried, 'changes')} on seed ${seed}, and tested on ${formatCount(seeds.length, 'other seeds')} ` +
  'against this incident. The runs with a longer fault, without a fault and under other faults use one seed.'
