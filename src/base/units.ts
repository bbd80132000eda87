/** Virtual time or a duration in milliseconds. All times use this unit, so names have no unit suffix. */
export type Millis = number

/** The display unit of a value. It affects formatting only; `share` is a ratio from 0 to 1. */
export type Unit =
  | 'ms'
  | '/s'
  | 'share'
  | 'calls'
  | 'requests'
  | 'tokens'
  | 'workers'
  | 'instances'
  | 'nodes'
  /** A node index, displayed as a letter. */
  | 'node'
  | 'messages'
  | 'threads'
  | 'evaluations'
  | 'CPUs'
  | 'MiB'
  | 'bytes'
  | 'packets'
  | 'Mbit/s'
  | 'x'
  | ''

const toTrimmedFixed = (value: number, digits: number): string => {
  const text = value.toFixed(digits)
  return text.includes('.') ? text.replace(/\.?0+$/, '') : text
}

const digitsFor = (value: number): number => {
  const size = Math.abs(value)
  if (size >= 100 || Number.isInteger(value)) return 0
  return size >= 10 ? 1 : 2
}

const groupThousands = (text: string): string => {
  const [whole = '', fraction] = text.split('.')
  const groups = whole.replace(/\B(?=(\d{3})+(?!\d))/g, ',')
  return fraction === undefined ? groups : `${groups}.${fraction}`
}

/** Formats a number with thousands separators and up to two decimals. NaN, a missing value, becomes an en dash. */
export function formatNumber(value: number): string {
  if (Number.isNaN(value)) return '–'
  if (!Number.isFinite(value)) return value > 0 ? '∞' : '−∞'
  return groupThousands(toTrimmedFixed(value, digitsFor(value))).replace('-', '−')
}

/** Formats a number, keeping three significant digits below 1 so that a small ratio does not round to 0. */
export const formatSignificant = (value: number): string =>
  Math.abs(value) < 1 ? String(Number(value.toPrecision(3))).replace('-', '−') : formatNumber(value)

/** Formats a measured rate without its unit: 95 for 95.4, and 0.05 for 0.047. */
export const formatMeasuredRate = (rate: number): string =>
  rate < 1 ? String(Number(rate.toPrecision(1))) : formatNumber(Math.round(rate))

/** Durations of this many minutes or more are shown in hours. */
const HOURS_FROM = 120
/** Durations of this many minutes or more are shown in days. */
const DAYS_FROM = 7 * 24 * 60

/** A duration in the largest unit that keeps it readable: "250 ms", "5 s", "2 min 5 s", "72 h", "30 d". */
export function formatDuration(value: Millis): string {
  if (!Number.isFinite(value)) return formatNumber(value)
  const size = Math.abs(value)
  if (size < 1000) return `${formatNumber(value)} ms`
  if (size < 60_000) return `${formatNumber(value / 1000)} s`
  const whole = Math.round(size / 1000)
  const minutes = Math.floor(whole / 60)
  const text =
    minutes < HOURS_FROM
      ? formatTwoUnits(whole, 60, 'min', 's')
      : minutes < DAYS_FROM
        ? formatTwoUnits(Math.round(whole / 60), 60, 'h', 'min')
        : formatTwoUnits(Math.round(minutes / 60), 24, 'd', 'h')
  return value < 0 ? `−${text}` : text
}

/** Formats a duration to the nearest 100 ms, for text that updates during playback. */
export const formatRoundedDuration = (value: Millis): string => formatDuration(Math.round(value / 100) * 100)

/** Formats a count of small units as large units plus a remainder: "2 min 5 s". */
function formatTwoUnits(size: number, factor: number, large: string, small: string): string {
  const left = size % factor
  return `${Math.floor(size / factor)} ${large}${left === 0 ? '' : ` ${left} ${small}`}`
}

/** The display name of a node in a small cluster: 0 is A. */
export const nodeLetter = (node: number): string => String.fromCharCode(65 + node)

/** Formats a value with its unit: "25%", "1.5 s", "3 tokens". */
export function formatQuantity(value: number, unit: Unit): string {
  if (Number.isNaN(value)) return '–'
  if (unit === 'ms') return formatDuration(value)
  if (unit === 'share') return `${formatNumber(value * 100)}%`
  if (unit === '/s') return `${formatNumber(value)}/s`
  if (unit === 'node') return nodeLetter(value)
  if (unit === 'x') return `${formatNumber(value)}×`
  return unit === '' ? formatNumber(value) : formatCount(value, unit)
}

/** Beyond this, a difference is floating-point error. */
const MAX_DECIMALS = 6

/** Like `formatQuantity`, but with the decimals that tell a value from another: "12.004 s" beside 12 s. */
export function formatApart(value: number, other: number, unit: Unit): string {
  const usual = formatQuantity(value, unit)
  if (value === other || usual !== formatQuantity(other, unit)) return usual
  const isSeconds = unit === 'ms' && Math.abs(value) >= 1000
  const scale = unit === 'share' ? 100 : isSeconds ? 0.001 : 1
  const print = (number: number, digits: number): string => groupThousands(toTrimmedFixed(number * scale, digits))
  let digits = 1
  while (digits < MAX_DECIMALS && print(value, digits) === print(other, digits)) digits += 1
  return isSeconds
    ? `${print(value, digits)} s`
    : replaceNumber(usual, unit, formatNumber(value * scale), print(value, digits))
}

/** Like `formatQuantity`, but keeps three significant digits below 1, so that a small setting is not shown as 0. */
export function formatSetting(value: number, unit: Unit): string {
  const shown = unit === 'share' ? value * 100 : value
  return replaceNumber(formatQuantity(value, unit), unit, formatNumber(shown), formatSignificant(shown))
}

/** Removes the plural ending of a regular noun. A rate such as "/s" is unchanged. */
export const singular = (noun: string): string => noun.replace(/\Bs$/, '')

/** Formats a value, such as a mean count, as the nearest whole number. */
export const formatRounded = (value: number): string => formatNumber(Math.round(value))

/** The noun agrees with the number as it is printed, which can be rounded to 1. */
const addNoun = (number: string, noun: string): string => `${number} ${number === '1' ? singular(noun) : noun}`

/** Replaces the number in a formatted quantity with a more exact one. */
const replaceNumber = (quantity: string, unit: Unit, rounded: string, exact: string): string =>
  unit !== 'ms' && quantity === addNoun(rounded, unit) ? addNoun(exact, unit) : quantity.replace(rounded, exact)

/** Formats a count with a singular or plural noun: "1 call", "3 calls". */
export const formatCount = (count: number, noun: string): string => addNoun(formatNumber(count), noun)

/** Formats how often something happened: "once", "twice", "21 times". */
export const formatTimes = (count: number): string => ({ 1: 'once', 2: 'twice' })[count] ?? formatCount(count, 'times')

/** Chooses the singular or plural form of a word for a count. */
export const pluralize = (count: number, one: string, many: string): string => (count === 1 ? one : many)

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

const twoDigits = (value: number): string => String(value).padStart(2, '0')

/** Formats a virtual timestamp: "00:23.868" or "1:02:03.400". */
export function formatTimestamp(time: Millis): string {
  const total = Math.max(0, Math.floor(time))
  const hours = Math.floor(total / 3_600_000)
  const minutes = Math.floor(total / 60_000) % 60
  const seconds = Math.floor(total / 1000) % 60
  const rest = `${twoDigits(minutes)}:${twoDigits(seconds)}.${String(total % 1000).padStart(3, '0')}`
  return hours === 0 ? rest : `${hours}:${rest}`
}

/** Formats a virtual time for use in a sentence, to a tenth of a second: "00:07.8". */
export const formatEventTime = (time: Millis): string => formatTimestamp(time).slice(0, -2)

/** Formats a ratio as a whole percentage: 0.256 becomes "26%". */
export const formatPercent = (ratio: number): string => formatQuantity(Math.round(ratio * 100) / 100, 'share')
