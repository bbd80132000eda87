// Adds to a diagram's verdict how its words were read, and quotes what had no effect.
import type { DesignCheck, Diagnostic } from '../../contract/design/design-slot.ts'
import { type DesignWording, inflect, type Phrases } from '../../contract/design/design-wording.ts'
import { labelLines } from '../../machine/mermaid-text.ts'
import type { TaskVerdict } from '../model/task-run.ts'

/** Further ones are listed with the readings, so that the verdict stays short. */
const MAX_LEADING = 3

function describe({ fix, line, message, severity }: Diagnostic): string {
  if (severity !== 'left out') return `Line ${line}: ${message}`
  const remedy = fix ? ` ${fix.label.replace(/^(Change to|Add) (.*)/s, '$1 “$2”')}.` : ''
  return `Line ${line} was ignored. ${message}${remedy}`
}

/** Adds a variable that is never set or never used to a failure, unless its cause has named that already. */
function nameFaultyVariable(verdict: TaskVerdict, diagnostics: readonly Diagnostic[]): TaskVerdict {
  const fault = diagnostics.find(({ variable }) => variable)?.message
  return verdict.passed || !fault || verdict.text.includes(fault)
    ? verdict
    : { ...verdict, text: `${verdict.text} ${fault}` }
}

function offer(kind: string, phrases: Phrases): string {
  const choices = Object.values(phrases).map((words) => `“${inflect(words).replace('{}', '…')}”`)
  return `The editor offers these ${kind}: ${choices.join(', ')}.`
}

/** Lists the editor's menus for the boxes and arrows that do nothing. */
function listOffers({ diagnostics, parts }: DesignCheck, wording: DesignWording): readonly string[] {
  const offers = diagnostics.flatMap(({ idle, question }) => {
    const box = parts?.nodes.find(({ name }) => name === idle?.from && idle.to === undefined)
    if (box?.kind === 'step') return offer('actions for a box', wording.actions)
    if (box || question?.isCondition) return offer('conditions', wording.conditions)
    return question || (idle && parts?.kind === 'states') ? offer('triggers for an arrow', wording.triggers) : []
  })
  return [...new Set(offers)]
}

function listLooseBoxes({ parts }: DesignCheck): readonly string[] {
  if (parts?.kind !== 'flowchart') return []
  return parts.nodes
    .filter(({ name }) => !parts.arrows.some(({ from, to }) => from === name || to === name))
    .map(({ line, title }) => `Line ${line}: The box “${labelLines(title).join(' ')}” does nothing: it has no arrow.`)
}

/** Leads with what did not run, because a cause describes the diagram that ran and not the one that the learner meant. */
export function explainReading(judged: TaskVerdict, review: DesignCheck, wording: DesignWording): TaskVerdict {
  const { diagnostics } = review
  const verdict = nameFaultyVariable(judged, diagnostics)
  const ignored = diagnostics.filter(({ severity }) => severity === 'left out')
  const unused = [...ignored, ...diagnostics.filter(({ idle }) => idle)].map(describe)
  const readings = [
    ...unused.slice(MAX_LEADING),
    ...listOffers(review, wording),
    ...listLooseBoxes(review),
    ...diagnostics.filter(({ isWarning, runsAs }) => isWarning || runsAs).map(describe),
  ]
  const outcome =
    ignored.length > 0 && !verdict.passed ? 'What remains of the diagram misses the requirement.' : verdict.text
  const quoted = unused.slice(0, MAX_LEADING)
  const isHarmless = verdict.passed && ignored.length === 0
  const text = (isHarmless ? [outcome, ...quoted] : [...quoted, outcome]).join(' ')
  return { ...verdict, text, ...(readings.length > 0 && { readings }) }
}
