import { useRef } from 'react'
import { useBandDrag } from '../state/run/band-drag.ts'

/** While a band is dragged, returns a value as it was when the drag began. */
export function useBeforeDrag<Value>(value: Value): Value | undefined {
  const isDragging = useBandDrag((state) => state.isDragging)
  const before = useRef(value)
  if (!isDragging) before.current = value
  return isDragging ? before.current : undefined
}
