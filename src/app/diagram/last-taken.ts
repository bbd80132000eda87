import type { Highlight } from '../../contract/lab.ts'
import { type Arrow, startsIn } from './emphasis/marks.ts'

/** The transition that labels a shared arrow. The arrow must not name one that never fired while another did. */
export const chooseArrowLabel = (shown: string, keys: readonly string[], hasFired: (key: string) => boolean): string =>
  [shown, ...keys].find(hasFired) ?? shown

/** Whether one line of a transition that has fired was itself taken. Without recorded sources, each one counts. */
export function hasBeenTaken(line: Arrow, sources: Highlight['sources']): boolean {
  const recorded = line.keys.flatMap((key) => sources?.[key] ?? [])
  return recorded.length === 0 || recorded.some((state) => startsIn(line, state))
}
