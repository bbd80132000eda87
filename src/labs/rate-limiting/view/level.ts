import { formatNumber } from '../../../base/units.ts'

/** The engine allows a call within this rounding tolerance, in tokens. */
const TOLERANCE = 1e-9

/** Formats a token balance or a call count. It rounds down, so that too few tokens never read as a whole one. */
export const formatLevel = (level: number): string => formatNumber(Math.floor((level + TOLERANCE) * 100) / 100)
