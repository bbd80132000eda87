import { formatCount, formatPercent, pluralize } from '../../../../../base/units.ts'
import { MISMATCH_ADVICE } from '../../../../../contract/system/spec-import.ts'
import type { Tone } from '../../../../../machine/part.ts'
import { MAX_DIFFERENCE } from '../../../../../system/format/observed-limits.ts'
import type { ObservedData } from '../../../../../system/view-data.ts'

type Row = Pick<ObservedData, 'observed' | 'verdict'>

/** For a difference that only the current run shows. A few hundred requests can differ that much by chance. */
const RUN_ADVICE = 'First simulate longer to rule out chance, and look for a busy service.'

/** Whether an operation differs from its traces, in this run or in the one at its import. */
export const differs = ({ observed, verdict }: Row): boolean =>
  verdict === 'mismatch' || observed.mismatch !== undefined

/** Says how many entry operations match their traces, and what to do about the others. */
export function describeComparison(rows: readonly Row[]): { readonly tone: Tone; readonly text: string } {
  const differing = rows.filter(differs)
  const close = rows.filter((row) => row.verdict === 'close' && !differs(row)).length
  const open = rows.filter((row) => row.verdict === 'tooFew' && !differs(row)).length
  const all = formatCount(rows.length, 'entry operations')
  const sentences: string[] = []
  if (differing.length > 0) {
    sentences.push(`The model differs from the traces for ${differing.length} of ${all}.`)
    if (differing.some(({ observed }) => observed.mismatch === undefined)) sentences.push(RUN_ADVICE)
    sentences.push(MISMATCH_ADVICE)
  } else if (close > 0) {
    sentences.push(`The model is within ${formatPercent(MAX_DIFFERENCE)} of the traces for ${close} of ${all}.`)
  }
  if (open > 0) {
    const subject = `${formatCount(open, 'operations')} ${pluralize(open, 'has', 'have')}`
    sentences.push(`${subject} too few requests in this run to be judged.`)
  }
  const tone = differing.length > 0 ? 'caution' : close < rows.length ? 'idle' : 'fine'
  return { tone, text: sentences.join(' ') || 'The run does not have all the figures that were observed.' }
}
