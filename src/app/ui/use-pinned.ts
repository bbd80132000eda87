import { type RefObject, useEffect } from 'react'
import { useSize } from '../../view/use-width.ts'

/** Whether a figure is short enough, as a share of the window's height, to stay in view. Sets `--pinned-height`. */
export function usePinned(figure: RefObject<HTMLElement | null>, maxShare: number): boolean {
  const [, height] = useSize(figure)
  const pinned = maxShare > 0 && height <= innerHeight * maxShare
  useEffect(() => {
    const { style } = document.documentElement
    style.setProperty('--pinned-height', `${pinned ? height : 0}px`)
    return () => void style.removeProperty('--pinned-height')
  }, [pinned, height])
  return pinned
}
