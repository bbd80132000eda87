import { type FunctionComponent, isValidElement, memo, type NamedExoticComponent, useRef } from 'react'

type Fields = Readonly<Record<string, unknown>>

const isPlain = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype

/** Compares arrays, plain objects and elements by content, and everything else by identity. */
export function isSameProp(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, index) => isSameProp(item, b[index]))
  if (!isPlain(a) || !isPlain(b)) return false
  if (isValidElement(a) && isValidElement(b))
    return a.type === b.type && a.key === b.key && isSameProp(a.props, b.props)
  const names = Object.keys(a)
  return names.length === Object.keys(b).length && names.every((name) => name in b && isSameProp(a[name], b[name]))
}

/** Like `memo`, for an object of a picture. Every frame builds its props again, although few objects change in it. */
export const memoByValue = <Props extends object>(component: FunctionComponent<Props>): NamedExoticComponent<Props> =>
  memo(component, isSameProp)

/** Returns the value of an earlier render for as long as the new one has the same content. */
export function useSameValue<Value>(value: Value): Value {
  const kept = useRef(value)
  if (!isSameProp(kept.current, value)) kept.current = value
  return kept.current
}
