import { formatTimestamp, type Millis } from '../base/units.ts'
import { type Caption, isCalm } from '../contract/caption.ts'
import { playSpeedOf } from '../contract/play.ts'
import { readCaption } from '../explain/caption.ts'
import type { ControlUses } from '../explain/counterfactual.ts'
import { askAbout, BACKGROUND_REACH, type Inspected, investigate } from '../explain/investigation.ts'
import type { HarmSpan } from './protocol.ts'

/** Periods of harm that are fewer seconds of playback apart form one episode. */
const EPISODE_GAP = 5
/** A period is examined at most this many seconds of playback after its start, while its cause is still visible. */
const ONSET = 2

interface Period {
  readonly start: Millis
  readonly end: Millis
  readonly isFailed: boolean
}

/** Lists the periods of harm that began after the first action and are over. */
const listPeriods = (harms: readonly HarmSpan[], from: Millis, now: Millis): readonly Period[] =>
  harms.flatMap(({ from: start, harm }, index) => {
    const end = Math.min(harms[index + 1]?.from ?? now, now)
    return harm && start >= from && end > start ? [{ start, end, isFailed: harm === 'failed' }] : []
  })

/** Returns a time in the longest period of the worst harm, preferably before the last action, which may have ended it. */
function findWorstTime(periods: readonly Period[], lastAct: Millis, second: Millis): Millis {
  const underFault = periods
    .map((period) => ({ ...period, end: Math.min(period.end, lastAct) }))
    .filter(({ start, end }) => end - start >= second)
  const length = ({ start, end }: Period): Millis => end - start
  const [worst] = [...underFault, ...periods].sort(
    (a, b) =>
      Number(b.isFailed) - Number(a.isFailed) ||
      Number(underFault.includes(b)) - Number(underFault.includes(a)) ||
      length(b) - length(a),
  )
  return worst!.start + Math.min(length(worst!) / 2, ONSET * second)
}

/**
 * Returns the times at which to examine harm that is over. An episode can occur by chance, so up to three are tried: the
 * first that outlasts the last action, the latest, and the last one before that action. `second` is one of playback.
 */
function listHarmTimes(
  harms: readonly HarmSpan[],
  actTimes: readonly Millis[],
  now: Millis,
  second: Millis,
): readonly Millis[] {
  const lastAct = actTimes.at(-1)
  if (lastAct === undefined) return []
  const episodes: Period[][] = []
  for (const period of listPeriods(harms, actTimes[0]!, now)) {
    const previous = episodes.at(-1)?.at(-1)
    if (previous && period.start - previous.end < EPISODE_GAP * second) episodes.at(-1)!.push(period)
    else episodes.push([period])
  }
  const nearLastAct = episodes.find((episode) => episode.at(-1)!.end > lastAct)
  const beforeLastAct = episodes.findLast(([first]) => first!.start < lastAct)
  const harmed = [...new Set([nearLastAct, episodes.at(-1), beforeLastAct])].flatMap((episode) =>
    episode ? [findWorstTime(episode, lastAct, second)] : [],
  )
  // A mechanism can absorb a fault without any harm, which shows best just before the user reverts it.
  const beforeRevert = lastAct - second
  return beforeRevert > actTimes[0]! ? [...harmed, beforeRevert] : harmed
}

const listSentences = (text: string): readonly string[] => text.match(/\S.*?(?:\.(?= )|$)/g) ?? []

/** Returns a text without the sentences that it repeats, or that `told` has. */
export function omitRepeats(text: string, told: string): string {
  const known = new Set(listSentences(told))
  return [...new Set(listSentences(text))].filter((sentence) => !known.has(sentence)).join(' ')
}

/** What some of the user's actions caused. */
export interface Consequence {
  readonly controls: readonly ControlUses[]
  readonly text: string
}

/**
 * Asks Why at a time when a fault showed in the caption. It can be over before the user asks about it, and the account
 * of the current, calm caption alone would suggest that it did nothing. `told` is the rest of the account.
 */
export function* recallHarm(
  inspected: Inspected,
  current: Caption,
  harms: readonly HarmSpan[],
  told: string,
): Generator<number, Consequence | undefined> {
  const { budget, history, lab, run } = inspected
  const { acted, now } = run.simulation
  const actTimes = history.acts.slice(0, acted).map(({ at }) => at)
  for (const time of listHarmTimes(harms, actTimes, now, 1000 * playSpeedOf(lab))) {
    const then = run.replayFrom((_world, _event, checkpoint) => checkpoint <= time)
    while (then.advance({ time, event: Infinity }, budget) === 'behind') yield 0
    const caption = readCaption(lab, then)
    if (isCalm(caption) && caption.kind === current.kind) continue
    const { causes, story } = (yield* investigate(inspected, askAbout(caption), then, BACKGROUND_REACH))!
    if (causes.controls.length === 0) continue
    const quote = omitRepeats(`${caption.text.replaceAll('**', '')} ${story ?? ''}`.trim(), told)
    if (quote === '') continue
    return { controls: causes.controls, text: `The result, at ${formatTimestamp(time)}: “${quote}” That has passed.` }
  }
  return undefined
}
