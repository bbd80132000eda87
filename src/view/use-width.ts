import { useLayoutEffect, useState } from 'react'

/** Tracks the content size of an element in whole pixels. */
export function useSize(element: React.RefObject<HTMLElement | null>): readonly [width: number, height: number] {
  const [size, setSize] = useState<readonly [number, number]>([0, 0])
  useLayoutEffect(() => {
    const target = element.current
    if (!target) return undefined
    const observer = new ResizeObserver(([entry]) => {
      if (entry) setSize([Math.floor(entry.contentRect.width), Math.floor(entry.contentRect.height)])
    })
    observer.observe(target)
    return () => observer.disconnect()
  }, [element])
  return size
}

export const useWidth = (element: React.RefObject<HTMLElement | null>): number => useSize(element)[0]

/** Returns viewport pixels per element pixel. Greater than 1 in an enlarged figure. */
export const getElementScale = (element: Element): number =>
  element instanceof HTMLElement && element.offsetWidth > 0
    ? element.getBoundingClientRect().width / element.offsetWidth
    : 1

/** Returns the pointer position relative to the listening element, in its unscaled pixels. */
export function getPointerPosition({
  clientX,
  clientY,
  currentTarget,
}: React.MouseEvent): readonly [x: number, y: number] {
  const { left, top } = currentTarget.getBoundingClientRect()
  const scale = getElementScale(currentTarget)
  return [(clientX - left) / scale, (clientY - top) / scale]
}
