import { useState } from 'react'
import type { RuleText } from '../../../../contract/design-parts.ts'
import { applyQuickFix, type Diagnostic, type RuleQuestion } from '../../../../contract/design-slot.ts'
import { type EditContext, EditDialog } from './EditDialog.tsx'
import { GuardFields, listTerms, RuleFields, UNCHOSEN } from './RuleFields.tsx'
import { formatRule } from './rule-draft.ts'

interface Props extends Omit<EditContext, 'parts'> {
  readonly diagnostic: Diagnostic
  readonly question: RuleQuestion
}

/** Asks what an unclear label means. Nothing is preselected. */
export function ChooseRuleDialog({ diagnostic, question: { after, before, isCondition, label }, ...context }: Props) {
  const { designSlot, text } = context
  const words = listTerms(designSlot, designSlot.review(text).parts)
  const [rule, setRule] = useState<RuleText>({ event: UNCHOSEN, guard: '', actions: [] })
  const chosen = isCondition ? rule.guard : rule.event === UNCHOSEN ? '' : formatRule(rule)
  const edited = applyQuickFix(text, { ...diagnostic, fix: { label: '', lines: before + chosen + after } })
  return (
    <EditDialog {...context} title="Choose a rule" submit="Use this rule" edited={chosen === '' ? undefined : edited}>
      <p>{label === '' ? 'When does this arrow fire?' : `What does “${label}” mean in this lab?`}</p>
      {isCondition ? (
        <GuardFields words={words} value={rule.guard} onChange={(guard) => setRule({ ...rule, guard })} />
      ) : (
        <RuleFields words={words} question={designSlot.question} isArrow value={rule} onChange={setRule} />
      )}
    </EditDialog>
  )
}
