import { capitalize } from '../base/units.ts'
import { describeAct, findButtonLabel, formatParamValue, qualifiedLabel } from '../contract/display/text.ts'
import { describeHit, describeInterception, type Interception } from '../contract/interception.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Param, ParamValue } from '../contract/param.ts'
import { playSpeedOf } from '../contract/play.ts'
import type { PlannedAct } from '../contract/preset.ts'
import { asSystem } from '../contract/system/lab.ts'
import { isSameAct } from '../scenario/scenario.ts'
import { type ActHistory, type ControlUses, DRAG_GAP, paramsAfter } from './act-history.ts'

/** Of several settings that one act changes, this many are named. */
const MAX_SETTINGS = 2

/** What is needed to tell a run's actions. */
export interface ActionSource {
  readonly lab: AnyLab
  readonly history: ActHistory
  readonly interceptions: readonly Interception[]
  /** The acts that a lesson or task scheduled. */
  readonly scheduled?: readonly PlannedAct[] | undefined
}

/** Says in one sentence what was done with some controls, by the user or by the scenario. */
export function describeActions(source: ActionSource, controls: readonly ControlUses[]): string {
  const { history, interceptions, lab, scheduled = [] } = source
  const miss = interceptions.find(({ event }) => event === history.events[controls[0]![0]!])
  if (miss && miss.message === undefined && controls.flat().length === 1) return describeInterception(miss)
  // Reading the acts of the builder's presets would compile them all.
  const planned = [...scheduled, ...(asSystem(lab)?.plannedActs ?? lab.presets.flatMap(({ acts }) => acts))]
  const actors = controls.map((uses) =>
    planned.some((act) => isSameAct(act, history.acts[uses.at(-1)!]!)) ? 'the scenario' : 'you',
  )
  const clauses = controls.map(
    (uses, index) =>
      `${actors[index] === actors[index - 1] ? '' : `${actors[index]} `}${describeUses(source, uses, actors[index] === 'you')}`,
  )
  const text = clauses.length > 1 ? `${clauses.slice(0, -1).join(', ')}, and ${clauses.at(-1)}` : clauses[0]!
  return `${capitalize(text)}.`
}

function describeUses(source: ActionSource, uses: ControlUses, isOwn: boolean): string {
  const { history, interceptions, lab } = source
  const hits = interceptions.filter(
    ({ event, message }) => message !== undefined && uses.some((index) => history.events[index] === event),
  )
  if (hits.length > 0) return describeHit(hits.at(-1)!) + (hits.length > 1 ? ` (the last of ${hits.length})` : '')
  const last = history.acts[uses.at(-1)!]!
  const act = lab.acts[last.do ?? '']
  if (!act) return describeSettings(source, uses)
  const params = paramsAfter(lab, history, uses.at(-1)!)
  const name = findButtonLabel(lab, last, act.targetArgs?.(params as never)) ?? describeAct(lab, last, params)
  return `${isOwn ? 'pressed' : 'triggered'} “${name}”${uses.length > 1 ? ` ${uses.length} times` : ''}`
}

function describeSettings({ history, lab }: ActionSource, uses: ControlUses): string {
  const { acts } = history
  const before = paramsAfter(lab, history, uses[0]!)
  const gap = DRAG_GAP * playSpeedOf(lab)
  const ends = uses.filter((index, at) => (acts[uses[at + 1] ?? -1]?.at ?? Infinity) - acts[index]!.at >= gap)
  const valuesOf = (name: string): readonly ParamValue[] => [
    before[name] ?? lab.params[name].default,
    ...ends.map((index) => acts[index]!.set![name]!),
  ]
  const all = Object.keys(acts[uses[0]!]!.set ?? {})
  const changed = all.filter((name) => new Set(valuesOf(name)).size > 1)
  // A choice can imply other settings, which the user did not touch.
  const choice = changed.find((name) => lab.params[name].kind === 'choice')
  const candidates = changed.length > 0 ? changed : all
  const names = choice ? [choice] : candidates.slice(0, MAX_SETTINGS)
  return names.map((name) => describeChanges(lab.params[name], valuesOf(name))).join(' and ') || 'changed nothing'
}

/** Tells the last two changes of a setting. */
function describeChanges(param: Param, values: readonly ParamValue[]): string {
  const [from, to, later] = values.slice(-3) as [ParamValue, ParamValue, ParamValue?]
  const show = (value: ParamValue): string => formatParamValue(param, value)
  const isOrdered = param.kind === 'number' && !param.valueNames && from !== to
  const then = later === undefined ? '' : `, then set it to ${show(later)}`
  const label = `“${qualifiedLabel(param)}”`
  if (!isOrdered) return `set ${label} to ${show(to)}${then}`
  return `${to > from ? 'raised' : 'lowered'} ${label} from ${show(from)} to ${show(to)}${then}`
}
