// A state's counters start at 0, but “3 consecutive failures” includes the failure that led to a state such as Degraded.
import type { OutlineLabel } from './outline.ts'
import { readWords } from './words.ts'

const STREAK_RULE = /^([a-z]+)(?: \[in a row >= (\d+)\])?$/

/** Returns a streak's rule without the results that every arrow into its state has counted. `entering` are their rules. */
export function continueStreak(rule: string, { text }: OutlineLabel, entering: readonly string[]): string {
  const [, event, total] = STREAK_RULE.exec(rule) ?? []
  const words = readWords(text)
  const isOwnCount = !words.isConsecutive || /\b(?:more|further|another|additional)\b/.test(words.text)
  if (total === undefined || isOwnCount) return rule
  const counted = new Set(
    entering.flatMap((other) => {
      const [, head, count = '1'] = STREAK_RULE.exec(other) ?? []
      return head === event ? Number(count) : []
    }),
  )
  const [before = 0] = counted
  return counted.size === 1 && before < Number(total) ? `${event} [in a row >= ${Number(total) - before}]` : rule
}
