import { ArrowDown } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'

/** A longer result may not fit on a phone, so this much of it, in pixels, counts as in view. */
const MAX_VISIBLE = 160

/**
 * A button that scrolls to the result, shown while the step's own buttons cover it, or any part of a goal's
 * verdict. It stands among those buttons, because above them it would cover the step's text or controls.
 */
export function ResultCue({ isVerdict }: { readonly isVerdict: boolean }) {
  const root = useRef<HTMLDivElement>(null)
  const [isCovered, setCovered] = useState(false)
  const findResult = () => root.current?.closest('.lesson-step')?.querySelector('.step-outcome')
  // biome-ignore lint/correctness/useExhaustiveDependencies: `findResult` only reads a ref
  useEffect(() => {
    const result = findResult()
    const footer = root.current?.parentElement
    if (!result || !footer) return undefined
    const measure = (): void => {
      const { top, height } = result.getBoundingClientRect()
      setCovered(top + (isVerdict ? height : Math.min(height, MAX_VISIBLE)) > footer.getBoundingClientRect().top + 1)
    }
    const observer = new ResizeObserver(measure)
    for (const element of [result, document.body]) observer.observe(element)
    addEventListener('scroll', measure, true)
    return () => {
      observer.disconnect()
      removeEventListener('scroll', measure, true)
    }
  }, [isVerdict])
  const show = (): void => {
    // This button is about to disappear.
    root.current?.parentElement?.querySelector<HTMLElement>('.step-action')?.focus({ preventScroll: true })
    findResult()?.scrollIntoView({ block: 'nearest' })
  }
  return (
    <div ref={root} className="step-result-cue">
      {isCovered && (
        // Tab would scroll the page and remove the focused button. The keyboard scrolls to the result by itself.
        <button type="button" className="button" tabIndex={-1} onClick={show}>
          <ArrowDown size={16} strokeWidth={1.75} aria-hidden /> {isVerdict ? 'See verdict' : 'See result'}
        </button>
      )}
    </div>
  )
}
