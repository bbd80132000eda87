import { formatApart, formatDuration } from '../../../base/units.ts'
import type { SwitchingWorld } from '../model/index.ts'
import type { SwitchingParams } from '../params.ts'

/** Says what the user's switch made of the latest reading, with the threshold that applied to it. */
export function describeReading(
  { result, own, rule }: SwitchingWorld,
  { averaged, hold, inARow }: SwitchingParams,
): string {
  const { consecutiveBreaches, mean, on } = own.switch
  const wasOn = result === 'switched' ? !on : on
  const limit = wasOn ? rule.low : rule.high
  const value =
    `${averaged > 1 ? `The mean of ${averaged} noisy readings` : 'The noisy reading'} ` +
    `was ${formatApart(mean, limit, 'share')}`
  const threshold = `${wasOn ? 'below' : 'above'} the threshold of ${formatApart(limit, mean, 'share')}`
  const state = on ? 'on' : 'off'
  if (result === 'unchanged') return `${value}, not ${threshold}, so the pool stayed ${state}.`
  if (result === 'debouncing')
    return `${value}, ${threshold}, but that makes ${consecutiveBreaches} in a row and a change needs ${inARow}.`
  if (result === 'cooldown') return `${value}, ${threshold}, but the ${formatDuration(hold)} cooldown is not over.`
  return `${value}, ${threshold}${inARow > 1 ? `, ${inARow} times in a row` : ''}, so the pool turned ${state}.`
}
