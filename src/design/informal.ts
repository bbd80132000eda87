import type { DesignVocabulary } from './design.ts'
import { DiagnosticCollector } from './diagnostics.ts'
import type { ValueScope } from './expression.ts'
import { deriveStateMachine } from './flow-machine.ts'
import { interpretFlowchart, isFormalFlowchart } from './informal-flow.ts'
import { dropCountAssignments } from './informal-prose.ts'
import { addConventionalRules, interpretStateDiagram } from './informal-states.ts'
import { interpretSteps } from './informal-steps.ts'
import type { DiagramOutline } from './outline.ts'
import { createCompileContext } from './scope.ts'

export function toTaskVocabulary(vocabulary: DesignVocabulary): DesignVocabulary {
  const { withoutPhrases = [], ...changes } = vocabulary.conventions.inTask ?? {}
  const phrases = Object.entries(vocabulary.phrases).filter(([rule]) => !withoutPhrases.includes(rule))
  return {
    ...vocabulary,
    isTask: true,
    phrases: Object.fromEntries(phrases),
    conventions: { ...vocabulary.conventions, ...changes },
  }
}

/** Applies language version 2: rewrites an informal diagram into one that the compiler can read literally. */
export function interpretOutline(
  outline: DiagramOutline,
  vocabulary: DesignVocabulary,
  scope: ValueScope,
  diagnostics: DiagnosticCollector,
): DiagramOutline {
  // The compiler reports problems with variables later, once prose has been removed.
  const createContext = () =>
    createCompileContext([outline.start!, ...outline.labels], vocabulary, scope, new DiagnosticCollector(''))
  if (outline.flowchart && vocabulary.conventions.restartsCount) dropCountAssignments(outline, createContext())
  if (outline.flowchart && vocabulary.conventions.step) interpretSteps(outline, createContext(), diagnostics)
  const context = createContext()
  if (!outline.flowchart) {
    interpretStateDiagram(outline, context, diagnostics)
    addConventionalRules(outline, vocabulary, diagnostics)
    return outline
  }
  const machine = isFormalFlowchart(outline, context) ? undefined : deriveStateMachine(outline, context, diagnostics)
  if (machine) addConventionalRules(machine, vocabulary, diagnostics)
  else interpretFlowchart(outline, context, diagnostics)
  return machine ?? outline
}
