import { useRef } from 'react'
import { selectOwner, useSession } from '../state/session/session.ts'

/** While a band is dragged, returns a value as it was when the drag began. */
export function useBeforeDrag<Value>(value: Value): Value | undefined {
  const isDragging = useSession((session) => selectOwner(session) === 'band')
  const before = useRef(value)
  if (!isDragging) before.current = value
  return isDragging ? before.current : undefined
}
