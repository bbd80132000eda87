// Finds the settings on which a calculation rests, by watching what it reads.
import { isSameJson } from '../../base/json.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Param, ParamValue, ParamValues } from '../../contract/param.ts'

/** Calls `read` with the settings, and returns its result with the keys that it looked at. */
export function trace<T>(
  params: ParamValues,
  read: (params: ParamValues) => T,
): readonly [result: T, keys: Set<string>] {
  const keys = new Set<string>()
  function get(target: ParamValues, key: string | symbol): unknown {
    keys.add(String(key))
    return Reflect.get(target, key)
  }
  return [read(new Proxy(params, { get })), keys]
}

/** A number is tried this many times larger and smaller, which lets it win or lose a comparison with its peers. */
const FACTOR = 10

function listOtherValues(param: Param, value: ParamValue): readonly ParamValue[] {
  if (param.kind === 'switch') return [!value]
  if (param.kind === 'choice') return Object.keys(param.options).filter((option) => option !== value)
  if (param.kind !== 'number') return []
  return value === 0 ? [param.max] : [Number(value) * FACTOR, Math.ceil(Number(value) / FACTOR)]
}

/** Returns the settings in use that `calculate` reads, except those whose other values give the same answer. */
export function findBasis(lab: AnyLab, params: ParamValues, calculate: (params: ParamValues) => unknown): ParamValues {
  const [answer, keys] = trace(params, calculate)
  function matters(key: string): boolean {
    const param = lab.params[key]
    if (!param || param.shownWhen?.(params) === false) return false
    return listOtherValues(param, params[key]!).some((other) => {
      const changed = new Proxy(params, { get: (target, read) => (read === key ? other : Reflect.get(target, read)) })
      return !isSameJson(calculate(changed), answer)
    })
  }
  return Object.fromEntries([...keys].filter(matters).map((key) => [key, params[key]!]))
}
