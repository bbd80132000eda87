import type { Params } from '../../contract/param.ts'
import type { ImportResult } from '../../contract/tools.ts'

/** Bounds the total length of the texts that are imported again, so that the search stays linear. */
const MAX_REREAD_LENGTH = 2_000_000
const MIN_ATTEMPTS = 2
const MAX_ATTEMPTS = 60

/** The significant digits of a number, which unit prefixes and percentages do not change. */
const digitsOf = (value: number): string => value.toExponential(8).replace(/e.*/, '')

/** Factors between the units of files and of parameters that are not powers of ten: minutes, hours, days and KiB. */
const FACTORS = [1, 60, 3600, 86_400, 1024, 1 / 60, 1 / 3600]

/**
 * Finds the offset of the number from which an importer derived an out-of-range value, by changing one number at a
 * time until the value changes too. This works for every format. Numbers that resemble the value are tried first.
 */
export async function findValueOffset(
  text: string,
  value: number,
  read: (text: string) => Promise<ImportResult<Params>>,
): Promise<number | undefined> {
  const attempts = Math.min(MAX_ATTEMPTS, Math.max(MIN_ATTEMPTS, MAX_REREAD_LENGTH / text.length))
  const written = new Set(FACTORS.map((factor) => digitsOf(Math.abs(value) / factor)))
  const likely: RegExpExecArray[] = []
  const others: RegExpExecArray[] = []
  for (const match of text.matchAll(/\d+(?:\.\d+)?/g)) {
    const list = written.has(digitsOf(Number(match[0]))) ? likely : others
    if (list.length < attempts) list.push(match)
  }
  for (const { 0: digits, index } of [...likely, ...others].slice(0, attempts)) {
    const result = await read(`${text.slice(0, index)}${Number(digits) + 1}${text.slice(index + digits.length)}`)
    if (!('failed' in result) || (result.value !== undefined && result.value !== value)) return index
  }
  return undefined
}
