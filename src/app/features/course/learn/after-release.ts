import { useCallback, useEffect, useRef } from 'react'

/**
 * Returns a function that runs an action now, or when the slider that is being dragged is released. That function
 * returns one that cancels the action. Pointer events are tracked because a moving finger ends `:active`.
 */
export function useAfterRelease(): (action: () => void) => () => void {
  const isDragging = useRef(false)
  useEffect(() => {
    const track = ({ type, target }: PointerEvent): void => {
      isDragging.current =
        type === 'pointerdown' && target instanceof Element && !!target.closest('input, [role="slider"], .grip-track')
    }
    const listening = new AbortController()
    for (const type of ['pointerdown', 'pointerup', 'pointercancel'] as const)
      addEventListener(type, track, { capture: true, signal: listening.signal })
    return () => listening.abort()
  }, [])
  return useCallback((action) => {
    if (isDragging.current) addEventListener('pointerup', action, { once: true })
    else action()
    return () => removeEventListener('pointerup', action)
  }, [])
}
