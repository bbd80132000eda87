import { formatPercent } from '../../../base/units.ts'
import { countGuard, type Guards, levelGuard } from '../../../contract/guard.ts'
import type { SwitchingWorld } from '../model/index.ts'
import { type SwitchingParams, userSwitchRules } from '../params.ts'

/** The last reading against each threshold, and the count of consecutive readings beyond it. */
export function switchGuards({ own, rule }: SwitchingWorld, params: SwitchingParams): Guards {
  const { consecutiveBreaches, mean, readingCount, readingsSinceChange } = own.switch
  const { averaged, high, hold, inARow, low } = userSwitchRules(params)
  const text = readingCount > 0 ? `${averaged > 1 ? 'mean' : 'reading'} ${formatPercent(mean)}` : 'no reading'
  const isRetuned = rule.high !== high || rule.low !== low || rule.inARow !== inARow || rule.hold !== hold
  const delay = isRetuned ? 'on next reading' : undefined
  const above = levelGuard(text, mean, [0, high], mean > high, delay)
  const below = levelGuard(text, mean, [1, low], mean < low, delay)
  const persists = countGuard(consecutiveBreaches, inARow, readingsSinceChange < hold ? 'in cooldown' : delay)
  return {
    turnsOn: above,
    asksOn: above,
    turnsOff: below,
    asksOff: below,
    staysOff: levelGuard(text, mean, [1, high], mean <= high, delay),
    staysOn: levelGuard(text, mean, [0, low], mean >= low, delay),
    confirmsOn: persists,
    confirmsOff: persists,
  }
}
