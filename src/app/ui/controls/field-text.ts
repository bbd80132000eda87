import { type ParsedInput, parseQuantity } from '../../../base/quantity-text.ts'
import { capitalize, formatSetting, singular, type Unit } from '../../../base/units.ts'
import { type NumberParam, roundToGrid } from '../../../contract/param.ts'
import { describeLimit, roundToValid } from '../../../contract/range.ts'

/** Durations whose maximum is at least this many milliseconds are shown in seconds. */
const SECONDS_FROM = 10_000
/** Durations below this many milliseconds are hard to read in seconds. */
const SHORT_DURATION = 100

/** Whether a duration's slider is so fine that each value chooses its own unit. */
const isFineDuration = ({ unit, step }: NumberParam): boolean => unit === 'ms' && step < SHORT_DURATION

/** A display unit, and its size in the parameter's own unit. */
interface DisplayUnit {
  readonly unit: string
  readonly factor: number
}

/** Units for values beyond the slider, largest first. */
const largeUnits: Partial<Readonly<Record<Unit, Readonly<Record<string, number>>>>> = {
  ms: { d: 86_400_000, h: 3_600_000, min: 60_000, s: 1000 },
  'Mbit/s': { 'Gbit/s': 1000 },
}

/**
 * Returns the unit shown beside a field: ms or s for durations, percent for ratios. A value beyond the slider gets the
 * largest unit that shows it exactly with one decimal.
 */
export function displayUnit(param: NumberParam, value = param.default): DisplayUnit {
  const { unit, max } = param
  const large = Object.entries(value > max ? (largeUnits[unit] ?? {}) : {}).find(
    ([, factor]) => value >= factor && (10 * value) % factor === 0,
  )
  if (large) return { unit: large[0], factor: large[1] }
  const size = Math.abs(value)
  const isShort = isFineDuration(param) ? size < 1000 : size > 0 && size < SHORT_DURATION
  if (unit === 'ms') return max >= SECONDS_FROM && !isShort ? { unit: 's', factor: 1000 } : { unit: 'ms', factor: 1 }
  if (unit === 'share') return { unit: '%', factor: 0.01 }
  if (unit === 'x') return { unit: '×', factor: 1 }
  return { unit, factor: 1 }
}

/** Returns the text beside a field: no unit for a named value, and a singular noun for 1. */
export function formatFieldUnit(param: NumberParam, value: number): string {
  if (param.valueNames?.[value] !== undefined) return ''
  const { unit } = displayUnit(param, value)
  return value === 1 && unit !== 'ms' ? singular(unit) : unit
}

/** Returns the number of decimals, up to `max`, that shows the value exactly. */
function decimals(value: number, max: number): number {
  for (let digits = 0; digits < max; digits += 1)
    if (Math.abs(value - Number(value.toFixed(digits))) < 1e-9) return digits
  return max
}

/** Formats a value without its unit, with thousands separators and no trailing zeros. */
export function formatFieldValue(param: NumberParam, value: number): string {
  const name = param.valueNames?.[value]
  if (name !== undefined) return name
  const { factor } = displayUnit(param, value)
  const digits = decimals(value / factor, roundToGrid(param, value) === value && !isFineDuration(param) ? 3 : 6)
  const [whole = '', fraction] = (value / factor).toFixed(digits).split('.')
  const grouped = whole.replace(/\B(?=(\d{3})+(?!\d))/g, ',')
  return fraction === undefined ? grouped : `${grouped}.${fraction}`
}

/** Relative difference below which rounding is not reported, because fields display limited precision. */
const ROUNDING = 0.001

/** Settings have always read “MBps” as megabits. They still do, but say so, because it can also mean megabytes. */
const AMBIGUOUS_RATE = /(?<=[kmgKMG])Bps(?=\s*$)/

/**
 * Parses a field that shows `current`. A value past a limit is rejected, and one between two valid values is rounded
 * with a message. Empty input is ignored.
 */
export function parseFieldInput(param: NumberParam, text: string, limits = param, current = 0): ParsedInput {
  const named = Object.entries(param.valueNames ?? {}).find(
    ([, name]) => name.toLowerCase() === text.trim().toLowerCase(),
  )
  const isAmbiguous = param.unit === 'Mbit/s' && AMBIGUOUS_RATE.test(text)
  const parsed: ParsedInput = named
    ? { value: Number(named[0]) }
    : parseQuantity(
        isAmbiguous ? text.replace(AMBIGUOUS_RATE, 'bps') : text,
        param.rateUnit ?? param.unit,
        displayUnit(param, current).factor,
      )
  const requested = parsed.value
  if (requested === undefined) return parsed
  const value = roundToValid(limits, requested)
  if (value === undefined) return { message: `${capitalize(describeLimit(limits, requested))}.` }
  if (isAmbiguous)
    return { value, message: `Read as ${formatSetting(value, param.unit)}. For bytes, use kB/s, MB/s or GB/s.` }
  const exact = Math.abs(value - requested) <= Math.abs(requested) * ROUNDING
  return exact ? { value } : { value, message: `Rounded to ${formatSetting(value, param.unit)}.` }
}
