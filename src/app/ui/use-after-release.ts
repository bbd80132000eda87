import { useState, useSyncExternalStore } from 'react'

let isPressed = false

function subscribe(onChange: () => void): () => void {
  const listening = new AbortController()
  for (const type of ['pointerdown', 'pointerup', 'pointercancel'] as const) {
    const update = ({ target }: PointerEvent): void => {
      isPressed = type === 'pointerdown' && target instanceof Element && target.matches('input[type="range"]')
      onChange()
    }
    addEventListener(type, update, { capture: true, signal: listening.signal })
  }
  return () => listening.abort()
}

/** Returns a value as it was before a slider was pressed, so that what it adds or removes does not move that slider. */
export function useAfterRelease<Value extends string | boolean | undefined>(value: Value): Value {
  const isHeld = useSyncExternalStore(subscribe, () => isPressed)
  const [shown, setShown] = useState(value)
  if (!isHeld && shown !== value) setShown(value)
  return isHeld ? shown : value
}
