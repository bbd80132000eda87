import { ALWAYS, type Design, type DesignRule, type DesignState, type DesignVocabulary } from '../design.ts'
import { DiagnosticCollector } from '../diagnostics.ts'
import type { ParsedDesign } from '../parser.ts'
import type { CodeDiagram } from './binding.ts'

/** Returns the design that stands for a TypeScript source. Errors in the source appear when it runs. */
export function readCode(
  text: string,
  diagram: CodeDiagram | undefined,
  { events }: Pick<DesignVocabulary, 'events'>,
): ParsedDesign {
  if (diagram) return { design: toDesign(diagram, Object.keys(events).length), diagnostics: [], parts: undefined }
  const diagnostics = new DiagnosticCollector(text)
  diagnostics.add('stops', 1, 'This lab runs Mermaid diagrams, but not TypeScript.')
  return { design: undefined, diagnostics: diagnostics.all, parts: undefined }
}

/** Converts a binding's diagram to a design without rules, so that it is drawn, logged and explained like any other. */
function toDesign({ arrows, isFlowchart, states }: CodeDiagram, events: number): Design {
  const names = Object.keys(states)
  const rules = arrows.map(
    ([from, to, label], index): DesignRule => ({
      index,
      line: 0,
      from: names.indexOf(from),
      to: names.indexOf(to),
      label,
      trigger: ALWAYS,
      delay: undefined,
      guard: undefined,
      isElse: false,
      actions: [],
      condition: '',
      compared: [],
    }),
  )
  return {
    flowchart: isFlowchart ? 'TB' : undefined,
    states: Object.entries(states).map(
      ([name, { answers, isQuestion, label }], index): DesignState => ({
        name,
        label,
        answers,
        line: 0,
        shape: isFlowchart ? (isQuestion ? 'question' : 'step') : undefined,
        group: undefined,
        outer: index,
        initial: index,
        arrows: rules.filter(({ from }) => from === index),
        rules: [],
        timeouts: [],
      }),
    ),
    arrows: rules,
    initial: 0,
    setup: [],
    events,
    keepsHistory: false,
    variables: [],
  }
}

/** Returns the fewest arrows that lead from one state to another, or none if no path does. */
export function findPath({ states }: Design, from: number, to: number): readonly DesignRule[] {
  const paths = new Map<number, readonly DesignRule[]>([[from, []]])
  for (const [state, path] of paths) {
    if (state === to) return path
    for (const arrow of states[state]!.arrows) if (!paths.has(arrow.to!)) paths.set(arrow.to!, [...path, arrow])
  }
  return []
}
