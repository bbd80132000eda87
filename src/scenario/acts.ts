import type { Act, AnyLab } from '../contract/lab.ts'
import type { NumberParam, Params, ParamValue } from '../contract/param.ts'
import type { PlannedAct } from '../contract/preset.ts'
import { quoteUntrusted } from './notice.ts'
import { sortActs } from './scenario.ts'
import {
  declaredParam,
  type ErrorReporter,
  IGNORED,
  readObjectEntries,
  validateTime,
  validOrFallback,
} from './valid-values.ts'

/** Acts beyond this limit are ignored. It far exceeds interactive use. */
export const MAX_ACTS = 10_000

type AnyAct = Act<Params, unknown>

/** Returns the valid acts in time order and reports the invalid ones. */
export function validateActs(raw: unknown, lab: AnyLab, report: ErrorReporter): readonly PlannedAct[] {
  if (!Array.isArray(raw)) {
    report(`the actions must be a list, so ${quoteUntrusted(raw)} was ignored`)
    return []
  }
  if (raw.length > MAX_ACTS) report(`only the first ${MAX_ACTS} of ${raw.length} actions were loaded`)
  const acts = raw.slice(0, MAX_ACTS).flatMap((act) => validAct(act, lab, report))
  if (acts.every(({ at }, index) => index === 0 || at >= (acts[index - 1] as PlannedAct).at)) return acts
  report('the actions were out of order and were sorted by time')
  return sortActs(acts)
}

/** Returns the valid portion of an act, or an empty array if it would have no effect. */
function validAct(raw: unknown, lab: AnyLab, report: ErrorReporter): readonly PlannedAct[] {
  const { at: rawTime, do: name, with: args, set } = recordOf(raw)
  const at = validateTime(rawTime, report)
  if (at === undefined) {
    report(`an action with the invalid time ${quoteUntrusted(rawTime)} was ignored`)
    return []
  }
  const declared = typeof name === 'string' && Object.hasOwn(lab.acts, name) ? (lab.acts[name] as AnyAct) : undefined
  if (name !== undefined && !declared) {
    report(`the action ${quoteUntrusted(name)} is unknown`, IGNORED)
    return []
  }
  const numbers = validArgs(args, name, declared, report)
  const values = validSet(set, lab, report)
  if (!declared && !values) {
    report(`an action at ${at} ms has no effect`, IGNORED)
    return []
  }
  return [
    {
      at,
      ...(declared ? { do: name as string } : {}),
      ...(numbers ? { with: numbers } : {}),
      ...(values ? { set: values } : {}),
    },
  ]
}

const recordOf = (raw: unknown): Readonly<Record<'at' | 'do' | 'with' | 'set', unknown>> =>
  (typeof raw === 'object' && raw !== null ? raw : {}) as Record<'at' | 'do' | 'with' | 'set', unknown>

function validArgs(
  raw: unknown,
  act: unknown,
  declared: AnyAct | undefined,
  report: ErrorReporter,
): PlannedAct['with'] {
  const known: Readonly<Record<string, NumberParam>> = declared?.args ?? {}
  const args: [string, number][] = []
  for (const [name, value] of readObjectEntries(raw, 'the arguments of an action', report)) {
    const param = Object.hasOwn(known, name) ? known[name] : undefined
    if (param) args.push([name, validOrFallback(param, value, param.default, name, report) as number])
    else report(`the argument ${quoteUntrusted(name)} of the action ${quoteUntrusted(act)} is unknown`, IGNORED)
  }
  return args.length > 0 ? Object.fromEntries(args) : undefined
}

function validSet(raw: unknown, lab: AnyLab, report: ErrorReporter): PlannedAct['set'] {
  const set: [string, ParamValue][] = []
  for (const [name, value] of readObjectEntries(raw, 'the parameters of an action', report)) {
    const param = declaredParam(lab, name)
    if (!param) report(`the parameter ${quoteUntrusted(name)} of an action is unknown`, IGNORED)
    else if (param.restarts) report(`${quoteUntrusted(name)} cannot change during a run`, IGNORED)
    else {
      const valid = validOrFallback(param, value, undefined, name, report)
      if (valid !== undefined) set.push([name, valid])
    }
  }
  return set.length > 0 ? Object.fromEntries(set) : undefined
}
