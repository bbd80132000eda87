import type { RuleText } from '../../../../contract/design-parts.ts'
import type { DesignTerm } from '../../../../contract/design-slot.ts'

/** One comparison of a guard. Without `comparison`, `value` is a condition by itself. */
export interface GuardTerm {
  readonly value: string
  readonly comparison: string
  readonly bound: string
}

/** A rule's actions as the pickers show them. Either may be empty. */
export interface ActionDraft {
  readonly decision: string
  readonly updates: string
}

/** Splits a guard into comparisons that must all hold. A guard with `or` or `not` stays whole. */
export function splitGuard(guard: string): readonly GuardTerm[] {
  if (guard === '') return []
  if (/\b(?:or|not)\b|\|\||&&|\([^()]*(?:[<>=]|\band\b)/.test(guard))
    return [{ value: guard, comparison: '', bound: '' }]
  return guard.split(' and ').map((text) => {
    const plain = text.replace('≥', '>=').replace('≤', '<=')
    const [, value = text, comparison = '', bound = ''] = /^([^<>=!]+?) ?([<>=]=|[<>]) ?(.+)$/.exec(plain) ?? []
    return { value, comparison, bound }
  })
}

export const joinGuard = (terms: readonly GuardTerm[]): string =>
  terms.map(({ value, comparison, bound }) => (comparison ? `${value} ${comparison} ${bound}` : value)).join(' and ')

/** Separates a decision from the assignments, and gives it its current name. */
export function splitActions(actions: readonly string[], words: readonly DesignTerm[]): ActionDraft {
  const isUpdate = (action: string): boolean => /=|\+\+|--/.test(action)
  const written = actions.find((action) => !isUpdate(action)) ?? ''
  const lower = written.toLowerCase()
  const term = words.find(({ kind, text, alias }) => kind === 'answer' && (text === lower || alias === lower))
  return { decision: term?.text ?? written, updates: actions.filter(isUpdate).join(', ') }
}

export const joinActions = ({ decision, updates }: ActionDraft): readonly string[] =>
  [decision, updates.trim()].filter((action) => action !== '')

/** Writes a rule. One without an event or a guard fires at once. */
export function formatRule({ event, guard, actions }: RuleText): string {
  const condition = guard || (event === '' ? 'else' : '')
  const parts = [event, condition && `[${condition}]`, actions.length > 0 ? `/ ${actions.join(', ')}` : '']
  return parts.filter((part) => part !== '').join(' ')
}
