import { anyOf } from '../../../design/plain-words.ts'
import type { Words } from '../../../design/words.ts'

/** Words for what the autoscaler cannot measure, or for something other than the load. */
const OTHER = anyOf(
  /queue|\blag\b|latency|\b[rq]ps\b|\breq\w* +in 1 |replica|instance|cool/,
  /error|response|disk|network|connection|gpu|\bcost|budget/,
)

/** Returns the comparison of CPU or memory that a label describes. `rises` is the direction if the label has none. */
export function loadGuard({ comparison, isThreshold, percent, text }: Words, rises?: boolean): string | undefined {
  if (OTHER.test(text)) return undefined
  const isLow = /\blow|under ?utili|idle|decreas|drop|scale (?:down|in)/.test(text)
  const isHigh = /\bhigh|exceed|above|overload|increas|spike|scale (?:up|out)/.test(text)
  const goesUp = comparison
    ? comparison[0] === '>'
    : isLow || isHigh
      ? !isLow
      : isThreshold || percent || text === ''
        ? rises
        : undefined
  if (goesUp === undefined) return undefined
  const isDenied = !comparison && /\b(?:not|no longer) (?:too )?(?:high|low|idle|overload|under)/.test(text)
  const sign = isDenied ? (goesUp ? '<=' : '>=') : goesUp ? '>' : '<'
  const metric = /\bmem/.test(text) && !/cpu/.test(text) ? 'memory' : 'CPU'
  return `${metric} ${comparison ?? sign} ${percent ?? (goesUp ? 'upper' : 'lower')}`
}
