import { searchBreadthFirst } from '../base/graph.ts'
import { type FlowCondition, findDecision } from './conventions.ts'
import type { DiagnosticCollector } from './diagnostics.ts'
import { readBranch } from './flowchart.ts'
import { findRuleError } from './informal-label.ts'
import type { DiagramOutline, OutlineLabel } from './outline.ts'
import { ignoresDenial } from './plain-words.ts'
import { type CompileContext, parseAssignment, splitActions } from './rule.ts'
import { listQuantities, readWords, type Words } from './words.ts'

const edgesOf = ({ labels }: DiagramOutline): readonly OutlineLabel[] => labels.filter(({ to }) => to !== undefined)

const hasValidGuard = ({ caption, text }: OutlineLabel, context: CompileContext): boolean =>
  caption !== '' && text !== '' && !findRuleError(text, context)

/** True if the flowchart has conditions and all of them are valid as written. */
export function isFormalFlowchart(flow: DiagramOutline, context: CompileContext): boolean {
  const labeled = edgesOf(flow).filter(({ caption }) => caption !== '')
  return labeled.length > 0 && labeled.every((edge) => hasValidGuard(edge, context))
}

/** Rewrites the informal conditions and steps of a flowchart that runs once per decision. */
class FlowInterpreter {
  readonly #flow: DiagramOutline
  readonly #context: CompileContext
  readonly #diagnostics: DiagnosticCollector
  readonly #steps: readonly Words[]
  readonly #conditions = new Map<OutlineLabel, FlowCondition>()
  /** Edges that lead back to an earlier node. */
  readonly #loops = new Set<OutlineLabel>()
  /** Nodes at or before a condition that can be evaluated. */
  readonly #deciding = new Set<string>()

  constructor(flow: DiagramOutline, context: CompileContext, diagnostics: DiagnosticCollector) {
    this.#flow = flow
    this.#context = context
    this.#diagnostics = diagnostics
    this.#steps = [...flow.boxes.values()].flatMap(({ label, shape }) => (shape === 'question' ? [] : readWords(label)))
    for (const edge of edgesOf(flow)) {
      const condition = hasValidGuard(edge, context) ? undefined : this.#findCondition(edge)
      // A lab has one quota, so only the first node that tests it does.
      const isRepeat = [...this.#conditions].some(
        ([other, { before }]) => other.from !== edge.from && before !== undefined && before === condition?.before,
      )
      if (condition && !isRepeat) this.#conditions.set(edge, condition)
    }
    this.#explore(flow.start!.from, [], new Set())
  }

  run(): void {
    const flow = this.#flow
    const isFormal = isFormalFlowchart(flow, this.#context)
    const edges = flow.labels.map((label) => (label.to === undefined || isFormal ? label : this.#readEdge(label)))
    // A branch that is never taken decides nothing, even if it says "Drop the extra token".
    const isEntered = (name: string): boolean => edges.some(({ inert, to }) => to === name && inert !== 'no effect')
    const steps = [...flow.boxes.keys()].filter(isEntered).flatMap((name) => this.#readDecision(name))
    const listed = (part: 'setup' | 'before') => [
      ...new Set([...this.#conditions.values()].flatMap((item) => item[part] ?? [])),
    ]
    const start = flow.start!
    const before = listed('before').map((actions) => ({ ...start, text: `exit / ${actions}` }))
    for (const { line, text } of before)
      this.#diagnostics.add('note', line, `Each decision starts with “${text.slice(7)}”.`)
    flow.start = { ...start, text: `/ ${[...splitActions(start.text), ...listed('setup')].join(', ')}` }
    flow.labels = [...before, ...[...edges, ...steps].map((label) => this.#applyCooldown(label))]
    this.#markCooldownSteps()
  }

  /** The steps after a cooldown's question show what it does to the decision. */
  #markCooldownSteps(): void {
    const first = [...this.#conditions].flatMap(([{ to }, { cooldown }]) => (cooldown && to) || [])
    const follow = (name: string): readonly string[] =>
      this.#leaving(name).flatMap(({ to }) => (to && !this.#deciding.has(to) ? to : []))
    const after = searchBreadthFirst(
      first.filter((name) => !this.#deciding.has(name)),
      follow,
    )
    for (const box of this.#flow.boxes.values()) box.actsElsewhere ||= after.has(box.name)
  }

  /** Makes a node's decision start the cooldown. The first decision wins, so one before the question must test it too. */
  #applyCooldown(label: OutlineLabel): OutlineLabel {
    const branches = [...this.#conditions].filter(([, { cooldown }]) => cooldown)
    const [edge, { cooldown } = { cooldown: undefined }] = branches[0] ?? []
    const actions = label.to === undefined && label.text.startsWith('entry') ? splitActions(label.text) : []
    const acts = actions.some((action) => !parseAssignment(action) && action !== this.#defaultDecision)
    if (!edge || !cooldown || !acts) return label
    const isBefore = searchBreadthFirst([label.from], (name) =>
      this.#leaving(name).flatMap((next) => (this.#loops.has(next) ? [] : [next.to!])),
    ).has(edge.from)
    const [, skips] = branches.find(([{ to }]) => this.#findDecisionAt(to!) === this.#defaultDecision) ?? []
    const guard = isBefore ? ` [${skips ? `not (${skips.guard})` : cooldown.passes}]` : ''
    return { ...label, text: `entry${guard} / ${[...actions, cooldown.starts].join(', ')}` }
  }

  #leaving(name: string): readonly OutlineLabel[] {
    return edgesOf(this.#flow).filter(({ from }) => from === name)
  }

  get #defaultDecision(): string {
    return Object.keys(this.#context.vocabulary.answers)[0]!
  }

  #findDecisionAt(name: string): string | undefined {
    const { label, shape } = this.#flow.boxes.get(name)!
    return shape === 'question' ? undefined : findDecision(this.#context.vocabulary.conventions, label)
  }

  /** Returns the branch of a question that is not simulated on which nothing goes wrong. */
  #findUsualBranch(branches: readonly OutlineLabel[]): OutlineLabel | undefined {
    const isUsual = ({ to }: OutlineLabel): boolean =>
      (this.#findDecisionAt(to!) ?? this.#defaultDecision) === this.#defaultDecision &&
      readWords(this.#flow.boxes.get(to!)!.label).outcome !== 'failure'
    return branches.find(isUsual) ?? branches[0]
  }

  #isGuarded(edge: OutlineLabel): boolean {
    return this.#conditions.has(edge) || hasValidGuard(edge, this.#context)
  }

  #explore(name: string, path: readonly string[], seen: Set<string>): void {
    seen.add(name)
    for (const edge of this.#leaving(name)) {
      if (edge.to === name || path.includes(edge.to!)) this.#loops.add(edge)
      else if (!seen.has(edge.to!)) this.#explore(edge.to!, [...path, name], seen)
      const isTest = this.#isGuarded(edge) && !this.#conditions.get(edge)?.cooldown
      if (isTest || (!this.#loops.has(edge) && this.#deciding.has(edge.to!))) this.#deciding.add(name)
    }
  }

  #findCondition({ caption = '', from }: OutlineLabel): FlowCondition | undefined {
    const { vocabulary, variables } = this.#context
    if (caption === '' || this.#leaving(from).length < 2) return undefined
    const branch = readBranch(caption)
    const question = readWords(this.#flow.boxes.get(from)!.label)
    const words = branch === undefined ? readWords(caption) : question
    const read = (each: Words) =>
      vocabulary.conventions.condition?.(each, words === question ? each : question, this.#steps)
    const found = read(words)
    if (!found) return undefined
    // “Bucket not empty?” has the words of “Bucket empty?”, and the opposite answer.
    const isDenied = ignoresDenial(words.text, (other) => read(readWords(other))?.guard === found.guard)
    const kept = ['0', '1', ...listQuantities(`${found.guard} ${found.before}`)]
    if (!words.quantities.every((quantity) => kept.includes(quantity))) return undefined
    // A design that maintains the variable itself gets only the comparison.
    const isOwn = variables.some(({ name }) => found.before?.startsWith(`${name} =`))
    const { guard, ifTrue = '', ifFalse = '', ...rest }: FlowCondition = isOwn ? { guard: found.guard } : found
    return (branch === false) !== isDenied
      ? {
          ...rest,
          guard: `not (${guard})`,
          ifTrue: ifFalse,
          ...(found.implies && { implies: [found.implies[1], found.implies[0]] }),
        }
      : { ...rest, guard, ifTrue }
  }

  /** Nodes before the last condition make no decision, even if they say "Accept connection". */
  #readDecision(name: string): readonly OutlineLabel[] {
    const { label, line, shape } = this.#flow.boxes.get(name)!
    const decides = this.#flow.labels.some(
      ({ from, text, to }) => from === name && !to && splitActions(text).some((action) => !parseAssignment(action)),
    )
    if (decides || shape === 'question' || shape === 'start' || this.#deciding.has(name)) return []
    const entering = edgesOf(this.#flow).filter(({ to }) => to === name)
    // A step that skips an action only shows what the cooldown has already done to the decision.
    const isSkip = entering.some((edge) => this.#conditions.get(edge)?.cooldown)
    if (isSkip && this.#findDecisionAt(name) === this.#defaultDecision) return []
    const implied = entering.length === 1 ? this.#conditions.get(entering[0]!)?.implies?.[0] : undefined
    const decision = this.#findDecisionAt(name) ?? (implied === this.#defaultDecision ? undefined : implied)
    if (decision === undefined) return []
    const { count } = readWords(label)
    const rule = count && decision.includes(' ') ? decision.replace(/ .*/, ` ${count}`) : decision
    this.#diagnostics.addReading(line, `“${label}” is interpreted as “${rule}”.`, rule, label)
    return [{ line, from: name, text: `entry / ${rule}` }]
  }

  #readEdge(edge: OutlineLabel): OutlineLabel {
    const { caption = '', from, line } = edge
    const note = (message: string, rule: string): void => this.#diagnostics.addReading(line, message, rule, caption)
    const event = from === this.#flow.start!.from ? Object.keys(this.#context.vocabulary.events)[0] : ''
    const { label } = this.#flow.boxes.get(from)!
    if (this.#loops.has(edge) && edge.to !== this.#flow.start!.from) {
      note('This arrow leads back to an earlier step, so the decision ends here.', 'no effect')
      return { ...edge, inert: 'no effect' }
    }
    const condition = this.#conditions.get(edge)
    if (condition) {
      const rule = `[${condition.guard}]${condition.ifTrue ? ` / ${condition.ifTrue}` : ''}`
      note(
        `“${readBranch(caption) === undefined ? caption : `${label} ${caption}`}” is interpreted as “${rule}”.`,
        rule,
      )
      return { ...edge, text: `${event} ${rule}` }
    }
    if (hasValidGuard(edge, this.#context)) return edge
    const siblings = this.#leaving(from).filter((other) => !this.#loops.has(other))
    // The compiler reports a second Yes or No as a duplicate. Its question is not at fault.
    if (siblings.some((other) => other.caption === caption && hasValidGuard(other, this.#context))) return edge
    if (siblings.some((other) => this.#isGuarded(other)))
      return /^(else|otherwise|default|)$/i.test(caption) ? { ...edge, text: `${event} [else]` } : this.#ask(edge)
    const onward = siblings.find(({ to }) => this.#deciding.has(to!))
    const isPast = this.#deciding.size > 0 && !this.#deciding.has(from)
    const hasComparison = /[<>≤≥]=? ?\d/.test(`${label} ${caption}`.replace(/<br ?\/?>/g, ''))
    if ((hasComparison && caption !== '') || (siblings.length > 1 && !onward && !isPast)) return this.#ask(edge)
    const isTaken = edge === (onward ?? this.#findUsualBranch(siblings))
    if (siblings.length > 1 && this.#flow.boxes.get(from)!.shape === 'question')
      note(
        `“${label}” is not simulated, so this branch is ${isTaken ? 'always' : 'never'} taken.`,
        isTaken ? 'always' : 'never',
      )
    return isTaken ? { ...edge, text: `${event} []` } : { ...edge, inert: 'no effect' }
  }

  #ask(edge: OutlineLabel): OutlineLabel {
    const { caption = '', conditionLine, from, line, text } = edge
    if (caption === '' || findRuleError(text, this.#context)?.replacement !== undefined) return edge
    const isAnswer = readBranch(caption) !== undefined
    const words = isAnswer ? this.#flow.boxes.get(from)!.label : caption
    const message = `“${words}” does not match a condition of this lab. Choose the condition to test.`
    this.#diagnostics.ask(isAnswer ? (conditionLine ?? line) : line, message, words, true)
    return { ...edge, inert: 'ignored' }
  }
}

/** Rewrites a flowchart's informal conditions and steps as rules, and reports what each one runs as. */
export function interpretFlowchart(
  flow: DiagramOutline,
  context: CompileContext,
  diagnostics: DiagnosticCollector,
): void {
  new FlowInterpreter(flow, context, diagnostics).run()
}
