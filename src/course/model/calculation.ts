// Reads and judges the value that a learner has calculated. None of this needs a simulation.
import { type ParsedInput, parseQuantity } from '../../base/quantity-text.ts'
import { formatCount, formatSetting, type Unit } from '../../base/units.ts'

/** An answer may differ from the rule's value by this share, which allows for rounding. */
const TOLERANCE = 0.02

/** How the values of a quantity are written. `noun` is what one without a unit counts. */
export interface Notation {
  readonly unit: Unit
  readonly noun?: string | undefined
}

export const isCorrect = (value: number, limit: number): boolean => Math.abs(value - limit) <= TOLERANCE * limit

export const formatValue = ({ noun, unit }: Notation, value: number): string =>
  noun === undefined ? formatSetting(value, unit) : formatCount(value, noun)

/** Returns the unit of a number that is typed without one: "s" for a duration. */
export function getBareUnit({ noun, unit }: Notation): string {
  if (unit === 'ms') return 's'
  return unit === 'x' ? '×' : (noun ?? unit)
}

/** Reads "20", "20 s" or "0.5 min" into the quantity's unit. A value outside `range` cannot be simulated. */
export function readAnswer(text: string, notation: Notation, range: readonly number[]): ParsedInput {
  const { noun, unit } = notation
  const { message = 'Enter a number.', value } = parseQuantity(text, noun ?? unit, unit === 'ms' ? 1000 : 1)
  if (value === undefined) return { message }
  const lowest = Math.min(...range)
  const highest = Math.max(...range)
  if (value >= lowest && value <= highest) return { value }
  const [from, to, typed] = [lowest, highest, value].map((each) => formatValue(notation, each))
  return { message: `Enter a value from ${from} to ${to}. The run cannot show ${typed}.` }
}
