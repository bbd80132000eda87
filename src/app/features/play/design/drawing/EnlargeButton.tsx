import { type RefObject, useState } from 'react'
import type { DiagramHeights } from '../../../../diagram/fit.ts'
import { useScaledSize } from '../../../../ui/text-scale.ts'

interface Props {
  readonly canvas: RefObject<HTMLElement | null>
  readonly heights: DiagramHeights
}

/**
 * A pasted diagram is first shown whole, however small its text gets. If that is below the legible size, this button
 * lets it scroll instead, as it does everywhere else. `review.css` shows the button, and reads its state.
 */
export function EnlargeButton({ canvas, heights: { min, minWidth = 0 } }: Props) {
  const [isEnlarged, setIsEnlarged] = useState(false)
  const [width, height] = useScaledSize(canvas)
  if (!isEnlarged && width >= minWidth && height >= min) return null
  return (
    <button
      type="button"
      className="button small design-enlarge"
      aria-pressed={isEnlarged}
      onClick={() => setIsEnlarged(!isEnlarged)}
    >
      Enlarge diagram
    </button>
  )
}
