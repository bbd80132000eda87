// Finds the places where an informal diagram decides something that its words do not say, or the opposite of them.
import { searchBreadthFirst } from '../base/graph.ts'
import { isReport } from './conventions.ts'
import { ALWAYS, type Design, type DesignRule, type DesignVocabulary, NEVER } from './design.ts'
import type { DiagnosticCollector } from './diagnostics.ts'
import type { DrawnText } from './drawn-text.ts'
import type { DiagramOutline, OutlineLabel } from './outline.ts'
import { roleOf } from './roles.ts'
import { readWords, type Words } from './words.ts'

/** A guard that is one comparison, or its negation. */
const SINGLE_COMPARISON_GUARD = /^[^[]*\[(not \()?([a-z ]+?) ?([<>])[^<>]*\]/i

class OutcomeCheck {
  readonly #design: Design
  readonly #outline: DiagramOutline
  readonly #texts: readonly DrawnText[]
  readonly #vocabulary: DesignVocabulary
  readonly #diagnostics: DiagnosticCollector
  readonly #usual: string
  readonly #live: readonly DesignRule[]
  readonly #reached: ReadonlySet<number>

  constructor(
    design: Design,
    outline: DiagramOutline,
    texts: readonly DrawnText[],
    vocabulary: DesignVocabulary,
    diagnostics: DiagnosticCollector,
  ) {
    this.#design = design
    this.#outline = outline
    this.#texts = texts
    this.#vocabulary = vocabulary
    this.#diagnostics = diagnostics
    this.#usual = Object.keys(vocabulary.answers)[0]!
    this.#live = design.arrows.filter(({ trigger }) => trigger !== NEVER)
    this.#reached = searchBreadthFirst([design.initial], (index) => this.#next(index))
  }

  run(): void {
    const { flowchart, initial } = this.#design
    for (const index of this.#reached)
      if (flowchart) this.#checkStep(index)
      else if (index !== initial) this.#checkState(index)
    for (const label of this.#outline.labels) {
      if (label.to === undefined || !this.#reached.has(this.#indexOf(label.from))) continue
      if (!label.inert) this.#checkDirection(label)
      else if (label.inert === 'no effect' && !flowchart) this.#checkIdleArrow(label)
    }
  }

  #indexOf(name: string): number {
    return this.#design.states.findIndex((state) => state.name === name)
  }

  #next(index: number): readonly number[] {
    return this.#live.flatMap(({ from, to }) => (from === index ? to! : []))
  }

  #labelOf(index: number): string {
    return this.#outline.boxes.get(this.#design.states[index]!.name)!.label
  }

  #interventionAt(index: number): string | undefined {
    return this.#design.states[index]!.answers.find((answer) => answer !== this.#usual)
  }

  #wordsOf({ from, to }: DesignRule): Words {
    const source = this.#design.states[from]!.name
    const target = this.#design.states[to!]!.name
    return readWords(this.#texts.find(({ part }) => part.from === source && part.to === target)?.text ?? '')
  }

  #takesNoTime(index: number): boolean {
    return this.#live.some(({ from, guard, trigger }) => from === index && trigger === ALWAYS && !guard)
  }

  #warn(index: number, message: string): void {
    const { line, name } = this.#design.states[index]!
    this.#diagnostics.warn(line, message, { parts: [{ from: name }] })
  }

  /** Reports a step that names a failure but lets the event through, and a log entry that is the only one to intervene. */
  #checkStep(index: number): void {
    const { initial, states } = this.#design
    const label = this.#labelOf(index)
    const follow = (start: number) =>
      searchBreadthFirst([start], (each) => this.#next(each).filter((n) => n !== initial))
    const others = [...this.#reached].filter(
      (other) => other !== index && (follow(index).has(other) || follow(other).has(index)),
    )
    if (others.some((other) => this.#interventionAt(other))) return
    const decision = this.#interventionAt(index)
    if (decision && isReport(label)) this.#warn(index, `“${label}” only reports something, but runs as “${decision}”.`)
    const isLast = states[index]!.shape !== 'question' && follow(index).size === 1
    const isGate = Object.values(this.#vocabulary.answers).every(({ amount }) => amount === undefined)
    if (!decision && isLast && isGate && readWords(label).outcome === 'failure')
      this.#warn(index, `“${label}” names a failure, but its path decides “${this.#usual}”.`)
  }

  /** Reports a state that nothing gave a decision, although trouble leads there. */
  #checkState(index: number): void {
    const { answers, conventions, events } = this.#vocabulary
    const { name, outer } = this.#design.states[index]!
    const [event] = Object.keys(events)
    const usesNames = Object.values(conventions.states).some(({ rule }) => rule?.startsWith(`${event} /`))
    const decides = this.#outline.labels.some(({ from, text }) => from === name && text.startsWith(`${event} `))
    const isKnown = outer !== index || decides || roleOf(this.#outline.boxes.get(name)!, conventions)
    if (!usesNames || isKnown || this.#interventionAt(index) || this.#takesNoTime(index)) return
    const isTrouble = (arrow: DesignRule): boolean => {
      const { comparison, outcome, text } = this.#wordsOf(arrow)
      if (outcome) return outcome === 'failure'
      return comparison?.[0] === '>' || /exceed|full\b/.test(text) || this.#interventionAt(arrow.from) !== undefined
    }
    if (!this.#live.some((arrow) => arrow.to === index && arrow.from !== index && isTrouble(arrow))) return
    this.#warn(
      index,
      `${this.#labelOf(index)} has no rule and no conventional name, so it decides “${this.#usual}”. ` +
        `To change that, give it a rule such as “${event} / ${Object.keys(answers).at(-1)}”.`,
    )
  }

  /** Reports an arrow that never fires, although it names a result, a limit or a time, as the mechanism's arrows do. */
  #checkIdleArrow({ from, line, text, to }: OutlineLabel): void {
    const source = this.#design.states[this.#indexOf(from)]!
    const target = this.#design.states[this.#indexOf(to!)]!
    const { isManual, isThreshold, isTimer, outcome } = readWords(text)
    if (source.outer === target.outer || isManual || !(isThreshold || isTimer || outcome)) return
    if (this.#takesNoTime(this.#indexOf(from)) || this.#diagnostics.hasFault(line, text)) return
    const message = `“${text}” never happens in this lab, so this arrow never leads to ${target.label}.`
    this.#diagnostics.warn(line, message, { parts: [{ from, to: to! }] })
  }

  /** Reports an arrow on which more load leads to the decision for less load, or the reverse. */
  #checkDirection({ from, line, text, to }: OutlineLabel): void {
    const { decisions = [], readings = [] } = this.#vocabulary.conventions.load ?? {}
    const [, negation, reading = '', sign] = SINGLE_COMPARISON_GUARD.exec(text) ?? []
    if (!readings.includes(reading)) return
    const { flowchart, states } = this.#design
    const source = this.#indexOf(from)
    const target = this.#indexOf(to!)
    const decisionAt = (index: number): string | undefined =>
      this.#interventionAt(index) ?? (flowchart ? states[index]!.answers[0] : this.#usual)
    const [other, ...more] = flowchart ? this.#next(source).filter((each) => each !== target) : [source]
    const alternative = other === undefined || more.length > 0 ? undefined : decisionAt(other)
    const decision = decisionAt(target)
    const otherwise = alternative ?? (negation ? undefined : this.#usual)
    if (!decision || !otherwise) return
    const rises = (sign === '>') === !negation
    if ((decisions.indexOf(decision) - decisions.indexOf(otherwise)) * (rises ? 1 : -1) >= 0) return
    const message =
      `This arrow decides “${decision}” instead of “${otherwise}” ` +
      `when “${reading}” is ${rises ? 'high' : 'low'}. Check the direction of its condition.`
    this.#diagnostics.warn(line, message, { parts: [{ from, to: to! }] })
  }
}

/** Warns where a decision is only the default, or contradicts the words or the condition that lead to it. */
export function reportUnmeantOutcomes(
  design: Design,
  outline: DiagramOutline,
  texts: readonly DrawnText[],
  vocabulary: DesignVocabulary,
  diagnostics: DiagnosticCollector,
): void {
  new OutcomeCheck(design, outline, texts, vocabulary, diagnostics).run()
}
