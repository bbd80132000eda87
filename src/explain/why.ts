import { isCalm } from '../contract/caption.ts'
import { formatGuard, valuesByName } from '../contract/display/text.ts'
import type { ParamValues } from '../contract/param.ts'
import { playSpeedOf } from '../contract/play.ts'
import type { PlannedAct } from '../contract/preset.ts'
import { formatStepTitle } from '../contract/step.ts'
import { asSystem, isSystem } from '../contract/system/lab.ts'
import { createRunState } from '../experiment/run-state.ts'
import { isSameAct } from '../scenario/scenario.ts'
import { describeUses } from './action-text.ts'
import { readCaption } from './caption.ts'
import { chainOf } from './causal-chain.ts'
import { type ControlUses, groupByControl } from './counterfactual.ts'
import {
  askAbout,
  BACKGROUND_REACH,
  type Finding,
  type Inspected,
  investigate,
  QUESTION_REACH,
  type Question,
} from './investigation.ts'
import { type Consequence, omitRepeats, recallHarm } from '../worker/past-harm.ts'
import type { HarmSpan, WhyExplanation } from '../worker/protocol.ts'
import { tellMove } from './step.ts'

export { askAbout }

const TOO_FAR_BACK = 'Earlier actions are too far back to test whether they caused this.'
const LED_HERE = 'That led to this step.'
const BACKGROUND = 'In the run as a whole:'

export interface WhyQuery extends Question {
  /** When the caption has reported harm. */
  readonly harms: readonly HarmSpan[]
  /** The acts that a lesson or task scheduled. */
  readonly scheduled?: readonly PlannedAct[] | undefined
}

/** Returns what the user's actions are doing to the run or, if nothing, what they did. A step alone can be routine. */
function* findBackground(
  inspected: Inspected,
  harms: readonly HarmSpan[],
  told: string,
): Generator<number, Consequence | undefined> {
  const { simulation } = inspected.run
  const caption = readCaption(inspected.lab, simulation)
  const { causes, story } = (yield* investigate(inspected, askAbout(caption), simulation, BACKGROUND_REACH))!
  const past = isCalm(caption) ? yield* recallHarm(inspected, caption, harms, told) : undefined
  const text = omitRepeats(story ?? '', told)
  return past ?? (causes.controls.length > 0 && text ? { controls: causes.controls, text } : undefined)
}

const lacks = (controls: readonly ControlUses[]) => (uses: ControlUses) =>
  !controls.some(([first]) => first === uses[0])

/** Tells the way from the user's actions to the result. `move` is the event as a step tells it. */
function* tellAccount(
  inspected: Inspected,
  { caption, harms, scheduled = [], step }: WhyQuery,
  { causes: { controls, isTooFarBack }, story }: Finding,
  move: string | undefined,
): Generator<number, readonly string[]> {
  const { history, lab, run } = inspected
  // Reading the acts of the builder's presets would compile them all.
  const planned = [...scheduled, ...(asSystem(lab)?.plannedActs ?? lab.presets.flatMap(({ acts }) => acts))]
  const describe = (uses: ControlUses): string => {
    const isOwn = !planned.some((act) => isSameAct(act, history.acts[uses.at(-1)!]!))
    return describeUses(lab, history, uses, isOwn, playSpeedOf(lab), lab.interceptions?.(run.simulation.world) ?? [])
  }
  // A slider's whole history is told, including the move that ended the harm.
  const used = groupByControl(history, run.simulation.number)
  const tell = (consequence: Consequence, told: readonly ControlUses[]): readonly string[] => [
    ...used.filter((uses) => !lacks(consequence.controls)(uses) && lacks(told)(uses)).map(describe),
    consequence.text,
  ]
  const hasActed = used.length > 0 && !isSystem(lab)
  // A reason can call the actor “it”, so after an action it needs the step's title, which names the actor.
  const reason = controls.length > 0 ? (move ?? step?.reason) : (step?.reason ?? move)
  const result = [story ?? reason ?? []].flat()
  const told = result.join(' ')
  const past = hasActed && caption && isCalm(caption) ? yield* recallHarm(inspected, caption, harms, told) : undefined
  if (past) return [...tell(past, []), ...controls.filter(lacks(past.controls)).map(describe), ...result]

  // A step's reason gives only the last link, which can be a recovery.
  const bridge = controls.length > 0 && step && story === undefined ? [LED_HERE] : []
  const own = [...controls.map(describe), ...bridge, ...result]
  const isTold = controls.length > 0 && story !== undefined
  const background = hasActed && step && !isTold ? yield* findBackground(inspected, harms, told) : undefined
  if (background) return [...own, BACKGROUND, ...tell(background, controls)]
  return isTooFarBack ? [...own, TOO_FAR_BACK] : own
}

/**
 * Explains a caption or an occurrence of a part: the account from the user's action to the result, and the guard,
 * evidence and causes of its event. Replay can be slow, so it yields its progress whenever the budget expires.
 */
export function* explain(inspected: Inspected, query: WhyQuery): Generator<number, Omit<WhyExplanation, 'subject'>> {
  const { history, lab, run } = inspected
  const { caption, part, step } = query
  const name = lab.partRegistry.names[part ?? -1]
  const finding = yield* investigate(inspected, query, run.simulation, QUESTION_REACH)
  if (!finding) return { part: name }
  const { causes, journal, replayed, taken } = finding
  const move = taken && (step ? `${formatStepTitle(step)}. ${step.reason}` : tellMove(lab, taken, replayed))
  const account = yield* tellAccount(inspected, query, finding, move)
  const causalActs = causes.controls.map((uses) => uses.at(-1)!)
  if (!taken || !move) return { part: undefined, account, causalActs }

  const { simulation: copy } = replayed
  const text = lab.partRegistry.texts[taken.part]!
  const params = copy.params as ParamValues
  const event = { position: copy.position, numbers: valuesByName(text, taken.numbers, 0) }
  const actEvents = causalActs.map((index) => history.events[index]!)
  if (caption?.event?.isStandIn) {
    const chain = chainOf(lab, journal, undefined, history, actEvents, params)
    return { part: name, account, causalActs, taken: { ...event, chain, followUpStats: [] } }
  }
  const evidence = lab.evidence?.(taken.part, createRunState(lab, copy) as never)
  const rule = formatGuard(lab, text, taken.numbers, params)
  const target = { entry: journal.events.get(taken.event)!, evidence, move }
  return {
    part: name,
    account,
    causalActs,
    taken: {
      ...event,
      ...(rule ? { rule } : {}),
      ...(evidence ? { evidence } : {}),
      chain: chainOf(lab, journal, target, history, actEvents, params),
      followUpStats: lab.followUpStats?.(taken.part, createRunState(lab, run.simulation) as never) ?? [],
    },
  }
}
