import { type RefObject, useRef } from 'react'

/**
 * Returns `value`, but keeps the earlier one while playback moves a focused control, because a screen reader speaks
 * every change of such a control. A new `choice` of the user's updates it.
 */
export function useSteadyValue<Value>(
  control: RefObject<Element | null>,
  isPlaying: boolean,
  value: Value,
  choice?: unknown,
): Value {
  const held = useRef({ value, choice })
  const isFocused = control.current !== null && control.current === document.activeElement
  if (!isPlaying || !isFocused || choice !== held.current.choice) held.current = { value, choice }
  return held.current.value
}
