import { formatTimestamp, type Millis } from '../base/units.ts'
import type { DesignReport } from '../contract/design/design-slot.ts'
import { nameVariable } from '../contract/design/design-wording.ts'
import { formatTemplateValue } from '../contract/display/text.ts'
import type { Caption, Highlight } from '../contract/lab.ts'
import { DESIGN_LIMITS, type Design, type DesignState, type EvalContext, type NamedValue } from './design.ts'
import { describeDecisions, getStateTone, stateKey } from './drawing.ts'
import type { DesignDriver, HasDesignSlot } from './driver.ts'
import { toPlaceholder } from './expression.ts'
import { findReachableStates } from './lint.ts'
import { describeRules } from './state-notes.ts'

type AnyDriver = DesignDriver<HasDesignSlot, unknown>

/** Whether a state that code reports already names the decision, as Dead does. */
const namesDecision = ({ adapter }: AnyDriver, { label }: DesignState, decision: string): boolean =>
  label.toLowerCase() === (adapter.code?.answerNames?.[decision] ?? decision)

/** Returns the text under each state: its rules, or for code only its decision. */
const listNotes = (driver: AnyDriver, design: Design, isCode: boolean): Readonly<Record<string, string>> =>
  Object.fromEntries(
    design.states.flatMap((state, index) => {
      if (!isCode) return [[stateKey(design, index), describeRules(design, index, driver.adapter)]]
      const note = describeDecisions(state)
      return state.outer !== index || namesDecision(driver, state, note) ? [] : [[stateKey(design, index), note]]
    }),
  )

/** Lists a design's variables, and the readings that its conditions compare. A flag such as `valid` lasts for only one event. */
function listWatched({ states, variables }: Design): readonly NamedValue[] {
  const rules = states.flatMap((state) => [...state.arrows, ...state.rules])
  return [
    ...new Set([
      ...variables,
      ...rules.flatMap(({ compared, condition }) => (/[<>=≤≥]/.test(condition) ? compared : [])),
    ]),
  ]
}

const formatValue = ({ read, unit = '' }: NamedValue, context: EvalContext): string =>
  formatTemplateValue(read(context), unit)

function createHighlighter(driver: AnyDriver, design: Design, isCode: boolean): (context: EvalContext) => Highlight {
  const reached = findReachableStates(design)
  const unreachable = [...design.states.keys()]
    .filter((state) => !reached.has(state))
    .map((state) => stateKey(design, state))
  const templates = Object.entries(listNotes(driver, design, isCode))
  const watched = listWatched(design)
  const placeholders = new Map([...driver.scope.values()].map((named) => [`{${toPlaceholder(named)}}`, named]))
  return (context) => {
    const values = Object.fromEntries(
      watched.map((named) => [nameVariable(named.name, driver.adapter.wording), formatValue(named, context)]),
    )
    if (design.flowchart) return { current: [], unreachable, values }
    const fill = (found: string): string =>
      placeholders.has(found) ? formatValue(placeholders.get(found)!, context) : found
    const notes = Object.fromEntries(templates.map(([key, note]) => [key, note.replace(/\{\w+\}/g, fill)]))
    const { since, state } = context.instance
    return { current: [stateKey(design, state)], since, unreachable, values, notes }
  }
}

/** Creates the highlight, report and caption functions for the displayed instance. */
export function createPresenters(driver: AnyDriver, design: Design, isCode: boolean) {
  const { adapter, scope } = driver
  const member = adapter.drawn?.member ?? 0
  const highlight = createHighlighter(driver, design, isCode)
  const instanceIn = (world: HasDesignSlot) => world.designSlot!.instances[member]!
  const valuesOf = (names: readonly NamedValue[], world: HasDesignSlot, params: unknown, now: Millis) => {
    const context: EvalContext = { instance: instanceIn(world), member, world, params, now }
    return names.map((named) => [named.name, formatValue(named, context)] as const)
  }
  return {
    highlight: (world: HasDesignSlot, params: unknown, now: Millis) =>
      highlight({ instance: instanceIn(world), member, world, params, now }),
    read: (world: HasDesignSlot, params: unknown, now: Millis): DesignReport => ({
      difference: world.designSlot?.difference && { ...world.designSlot.difference },
      values: Object.fromEntries(valuesOf([...scope.values(), ...design.variables], world, params, now)),
    }),
    caption({ world, params, now }: Pick<EvalContext<HasDesignSlot>, 'world' | 'params' | 'now'>): Caption {
      const { answer, code, loop } = world.designSlot!
      // Captions use asterisks for emphasis, and the message can quote the user's text.
      if (code?.failure) return { tone: 'failed', text: code.failure.replaceAll('*', '∗') }
      const yours = `Your ${adapter.component}`
      if (loop)
        return {
          tone: 'failed',
          text: `${yours} has an **infinite loop**: it was stopped after ${DESIGN_LIMITS.steps} transitions in one event.`,
        }
      const state = design.states[instanceIn(world).state]!
      const tone = getStateTone(state, adapter)
      const subject = adapter.drawn ? ` for ${adapter.drawn.name}` : ''
      const since = formatTimestamp(instanceIn(world).since)
      const sentences = [
        design.flowchart
          ? code
            ? `**Your code** is the ${adapter.component}.`
            : `${yours} runs as a **flowchart**.`
          : `${yours}${subject} has been in **${design.states[state.outer]!.label}** since ${since}.`,
        ...(answer === '' || (isCode && namesDecision(driver, state, answer))
          ? []
          : [
              `Its last decision${design.flowchart ? subject : ''} was “${driver.nameAnswer(world.designSlot!, answer)}”.`,
            ]),
        ...valuesOf(design.variables.slice(0, 2), world, params, now).map(([name, value]) => `${name} = ${value}.`),
      ]
      return { tone: tone === 'refused' || tone === 'plain' ? 'idle' : tone, text: sentences.join(' ') }
    },
  }
}
