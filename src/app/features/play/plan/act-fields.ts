import type { AnyLab } from '../../../../contract/lab.ts'
import {
  type Param,
  type Params,
  type ParamValue,
  type ParamValues,
  paramsImpliedBy,
  withImpliedChanges,
} from '../../../../contract/param.ts'
import type { PlannedAct } from '../../../../contract/preset.ts'

/** An editable value of an action: an argument, or a parameter that it sets. */
export interface ActField {
  readonly part: 'with' | 'set'
  readonly name: string
  readonly param: Param
  readonly value: ParamValue
  /** The value used if the action does not specify one. */
  readonly implied: ParamValue | undefined
}

/** Lists an action's editable fields. Parameters that it only resets to 0 or to their default are omitted. */
export function listActFields(lab: AnyLab, act: Omit<PlannedAct, 'at'>): readonly ActField[] {
  const params: Params = lab.params
  const declared = lab.acts[act.do ?? '']
  const sets = { ...declared?.sets } as ParamValues
  const args = Object.entries(declared?.args ?? {}).map(
    ([name, param]): ActField => ({
      part: 'with',
      name,
      param,
      value: act.with?.[name] ?? param.default,
      implied: param.default,
    }),
  )
  const settings = Object.entries({ ...sets, ...act.set }).flatMap(([name, value]): ActField[] => {
    const param = params[name]
    if (!param || param.kind === 'trace') return []
    const size = param.kind === 'number' && value !== 0 && value !== param.default
    return size || act.set?.[name] !== undefined ? [{ part: 'set', name, param, value, implied: sets[name] }] : []
  })
  return [...args, ...settings]
}

/** Applies field values to an action. Default values are omitted to keep links short. */
export function applyActionFields(act: PlannedAct, fields: readonly ActField[]): PlannedAct {
  const parts: Record<ActField['part'], Record<string, ParamValue>> = { with: { ...act.with }, set: { ...act.set } }
  for (const { part, name, value, implied } of fields) {
    if (value === implied) delete parts[part][name]
    else parts[part][name] = value
  }
  const nonEmpty = Object.entries(parts).filter(([, values]) => Object.keys(values).length > 0)
  return { at: act.at, ...(act.do !== undefined && { do: act.do }), ...Object.fromEntries(nonEmpty) }
}

/** Returns the action that ends this one: a reset to the previous settings, or its declared `endedBy` action. */
export function getRevertAction(
  lab: AnyLab,
  act: Omit<PlannedAct, 'at'>,
  before: ParamValues,
): Omit<PlannedAct, 'at'> | undefined {
  const declared = lab.acts[act.do ?? '']
  const names = Object.keys({ ...declared?.sets, ...act.set })
  if (!declared?.event) return { set: Object.fromEntries(names.map((name) => [name, before[name]!])) }
  if (declared.endedBy === undefined) return undefined
  const end = { do: declared.endedBy }
  const shared = Object.entries(act.with ?? {}).filter(([name]) => lab.acts[end.do]?.args?.[name])
  return shared.length > 0 ? { ...end, with: Object.fromEntries(shared) } : end
}

/** Adds the settings that a change implies, as the settings panel does: selecting a library applies its defaults. */
export function withImpliedSettings(lab: AnyLab, act: PlannedAct, before: ParamValues): PlannedAct {
  if (act.do !== undefined) return act
  const params: Params = lab.params
  const implied = Object.entries(act.set ?? {}).flatMap(([name, value]) => {
    const param = params[name]
    return Object.entries(
      param?.kind === 'choice'
        ? paramsImpliedBy(param, String(value), before)
        : withImpliedChanges(params, name, value, before),
    )
  })
  const changed = implied.filter(([name, value]) => value !== before[name] && !params[name]?.restarts)
  return { ...act, set: { ...act.set, ...Object.fromEntries(changed) } }
}
