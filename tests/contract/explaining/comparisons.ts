const QUANTITY = String.raw`(−?\d[\d,]*(?:\.\d+)?)(%|/s| ms\b| s\b)?`
/** A few words may name each side: "failures 4 ≥ threshold 4", "CPU is 97%, above the target of 80%". */
const WORDS = '(?:,? [a-zA-Z’]+){0,4}?'
const OPERAND_START = String.raw`(?<![\w.,:/-]|[×+−÷] |\d of |min )`
const OPERAND_END = String.raw`(?![\d.,]*\d| ?[×+−÷]| min| h\b| of )`

const RELATIONS: Readonly<Record<string, (left: number, right: number) => boolean>> = {
  '>|above|(?:longer|higher|more) than': (left, right) => left > right,
  '<|below|(?:shorter|lower|less|fewer) than': (left, right) => left < right,
  '≥': (left, right) => left >= right,
  '≤': (left, right) => left <= right,
  '≠': (left, right) => left !== right,
}

const toNumber = (digits: string, unit: string): number =>
  Number(digits.replaceAll(',', '').replace('−', '-')) * (unit === ' s' ? 1000 : 1)
const dimensionOf = (unit: string): string => (unit === ' s' ? ' ms' : unit)

/** Lists the comparisons in a text that are false as printed, such as "12 s > 12 s". Sums and products are skipped. */
export function* findFalseComparisons(text: string): Iterable<string> {
  for (const [relation, holds] of Object.entries(RELATIONS)) {
    const pattern = `${OPERAND_START}${QUANTITY}${WORDS},?(?<! not| no| at or) (?:${relation})${WORDS} ${QUANTITY}${OPERAND_END}`
    for (const [whole, left, leftUnit = '', right, rightUnit = ''] of text.matchAll(new RegExp(pattern, 'g')))
      if (
        dimensionOf(leftUnit) === dimensionOf(rightUnit) &&
        !holds(toNumber(left!, leftUnit), toNumber(right!, rightUnit))
      )
        yield `“${whole}” is false as printed`
  }
}
