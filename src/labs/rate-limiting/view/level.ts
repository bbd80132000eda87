import { formatNumber } from '../../../base/units.ts'
import type { LimiterRow } from './data.ts'

export type Level = Pick<LimiterRow, 'level' | 'top'>

/** The engine allows a call within this rounding tolerance, in tokens. */
const TOLERANCE = 1e-9

/** Formats a token balance or a call count. It rounds like the charts, but too few tokens never read as a whole one. */
export const formatLevel = (level: number): string =>
  formatNumber(Math.min(level + TOLERANCE, Math.floor(level + TOLERANCE) + 0.99))

/** Formats a level against its maximum: "0.5 of 12". */
export const formatFill = ({ level, top }: Level): string => `${formatLevel(level)} of ${formatNumber(top)}`
