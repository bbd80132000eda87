import { formatTimestamp, type Millis } from '../base/units.ts'
import { isCalm } from '../contract/caption.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Budget } from '../sim/budget.ts'
import type { Timeline } from '../sim/timeline.ts'
import { readCaption } from './caption.ts'
import type { HarmSpan } from './protocol.ts'

/** The harm must lie within this many events of the action, which keeps the replay short. */
const MAX_EVENTS = 50_000

/** Returns the middle of the longest period of the worst harm between two times. */
function findWorstTime(harms: readonly HarmSpan[], from: Millis, to: Millis): Millis | undefined {
  const periods = harms.flatMap(({ from: start, harm }, index) => {
    const length = Math.min(harms[index + 1]?.from ?? to, to) - start
    return harm && start >= from && length > 0 ? [{ start, length, isFailed: harm === 'failed' }] : []
  })
  const [worst] = periods.sort((a, b) => Number(b.isFailed) - Number(a.isFailed) || b.length - a.length)
  return worst && worst.start + worst.length / 2
}

/**
 * Quotes the caption's worst report since an action. A fault can be over before the user asks about it, and a calm
 * caption alone would suggest that the action did nothing.
 */
export function* recallHarm(
  lab: AnyLab,
  run: Timeline<unknown, unknown, unknown>,
  harms: readonly HarmSpan[],
  action: { readonly at: Millis; readonly event: number },
  budget: Budget,
): Generator<number, string | undefined> {
  const time = findWorstTime(harms, action.at, run.simulation.now)
  if (time === undefined) return undefined
  const copy = run.replay(action.event)
  while (copy.advance({ time, event: action.event + MAX_EVENTS }, budget) === 'behind') yield 0
  const caption = readCaption(lab, copy)
  if (copy.now < time || isCalm(caption)) return undefined
  return `After that, at ${formatTimestamp(time)}, the caption read: “${caption.text.replaceAll('**', '')}” That has passed.`
}
