// Reads and judges the value that a learner has calculated. None of this needs a simulation.
import { type ParsedInput, parseQuantity } from '../../base/quantity-text.ts'
import { formatNumber, singular, type Unit } from '../../base/units.ts'

/** The fraction by which an answer may differ from the rule's exact value, to allow for rounding. */
const TOLERANCE = 0.02

/** How the values of a quantity are written. `noun` is what one without a unit counts. */
export interface Notation {
  readonly unit: Unit
  readonly noun?: string | undefined
}

/**
 * Whether a learner's answer equals the limit, or is rounded towards the side on which the sizing rule's guarantee
 * holds. An answer just past the limit is wrong, because its run would break that guarantee.
 */
export function isCorrect(value: number, limit: number, promised: 'below' | 'above'): boolean {
  const margin = promised === 'below' ? limit - value : value - limit
  return margin >= 0 && margin <= TOLERANCE * limit
}

/** For each unit other than a count, the end of the error message for an answer that is given in the wrong unit. */
const MEASURES: Partial<Readonly<Record<Unit, string>>> = {
  ms: 'a duration. Enter a number of seconds, or add a unit such as ms or min.',
  '/s': 'a rate. Enter a number per second, or add a unit such as /min.',
  x: 'a factor. Enter a number without a unit.',
}

const isCount = ({ unit }: Notation): boolean => MEASURES[unit] === undefined

/**
 * Formats a value in the unit of the answer field, with up to three decimals, since runs can differ by a millisecond.
 */
export function formatValue(notation: Notation, value: number): string {
  const isDuration = notation.unit === 'ms'
  const shown = Number((isDuration ? value / 1000 : value).toFixed(3))
  const number = Number.isInteger(shown) ? formatNumber(shown) : String(shown)
  const unit = getBareUnit(notation)
  if (isCount(notation)) return `${number} ${value === 1 ? singular(unit) : unit}`
  return isDuration ? `${number} ${unit}` : number + unit
}

/** Returns the unit of a number that is typed without one: "s" for a duration. */
export function getBareUnit({ noun, unit }: Notation): string {
  if (unit === 'ms') return 's'
  return unit === 'x' ? '×' : (noun ?? unit)
}

function parseAnswer(text: string, { noun, unit }: Notation): number | undefined {
  const { value } = parseQuantity(text, noun ?? unit, unit === 'ms' ? 1000 : 1)
  // The answer field is labelled "/s", so accept "5 calls" as "5 calls/s".
  return value ?? (unit === '/s' ? parseQuantity(`${text}/s`, unit, 1).value : undefined)
}

/** Reads "20", "20 s" or "0.5 min" into the quantity's unit. A value outside `range` cannot be simulated. */
export function readAnswer(text: string, notation: Notation, range: readonly number[]): ParsedInput {
  if (text.trim() === '') return { message: 'Enter a number.' }
  const value = parseAnswer(text, notation)
  const count = `number of ${getBareUnit(notation)}.`
  if (value === undefined) return { message: `“${text.trim()}” is not ${MEASURES[notation.unit] ?? `a ${count}`}` }
  if (isCount(notation) && !Number.isInteger(value)) return { message: `Enter a whole ${count}` }
  const lowest = Math.min(...range)
  const highest = Math.max(...range)
  if (value >= lowest && value <= highest) return { value }
  const [from, to, typed] = [lowest, highest, value].map((each) => formatValue(notation, each))
  return { message: `Enter a value from ${from} to ${to}. The run cannot show ${typed}.` }
}
