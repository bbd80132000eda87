import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { TermsOf } from './terms/TermsOf.tsx'
import { placeTooltip } from './tooltip-place.ts'

const DELAY = 350
/** A pointer that is within this many pixels of where it pressed has not moved. */
const RESTING_DISTANCE = 4

const isRestingAt = (press: MouseEvent | undefined, event: MouseEvent): boolean =>
  press !== undefined && Math.hypot(event.clientX - press.clientX, event.clientY - press.clientY) <= RESTING_DISTANCE

/** Finds the element that got the keyboard's focus, or the mouse without a press, while this file was loading. */
function findAwaitingHint(): Element | undefined {
  const focused = document.querySelector(':focus-visible')?.closest('[data-hint]')
  // A touch screen leaves `:hover` on what was last tapped.
  const hovered = matchMedia('(hover: hover)').matches && document.querySelector('[data-hint]:hover:not(:focus-within)')
  return focused ?? (hovered || undefined)
}

/** Shows the `data-hint` text of the hovered or keyboard-focused element. */
export default function Tooltip() {
  const [shown, setShown] = useState(findAwaitingHint)
  const tooltip = useRef<HTMLDivElement>(null)
  const [text, setText] = useState<string | null>(null)
  // A press can change the hint of the focused element, as when a fault's button becomes its repair.
  useLayoutEffect(() => {
    const read = (): void => setText(shown?.getAttribute('data-hint') ?? null)
    const observer = new MutationObserver(read)
    if (shown) observer.observe(shown, { attributeFilter: ['data-hint'] })
    read()
    return () => observer.disconnect()
  }, [shown])
  useLayoutEffect(() => {
    if (shown && text && tooltip.current) placeTooltip(tooltip.current, shown)
  }, [shown, text])
  useEffect(() => {
    let waiting: ReturnType<typeof setTimeout> | undefined
    // A tooltip could cover the result of a press, so the pressed element gets none, nor does one that takes its place.
    let pressedOn: Element | null = null
    let press: MouseEvent | undefined
    const show = (event: Event, delay: number): void => {
      clearTimeout(waiting)
      const target = event.target instanceof Element ? event.target.closest('[data-hint]') : null
      if (target !== pressedOn) pressedOn = null
      if (target && target === pressedOn) return
      if (target) waiting = setTimeout(() => setShown(target), delay)
      else setShown(undefined)
    }
    const hide = (): void => {
      clearTimeout(waiting)
      setShown(undefined)
    }
    const over = (event: MouseEvent): void => {
      if (isRestingAt(press, event)) return
      press = undefined
      show(event, DELAY)
    }
    const focused = (event: Event): void => {
      if (event.target instanceof Element && event.target.matches(':focus-visible')) show(event, 0)
    }
    const down = (event: MouseEvent): void => {
      press = event
      pressedOn = event.target instanceof Element ? event.target.closest('[data-hint]') : null
      hide()
    }
    const pressed = (event: KeyboardEvent): void => {
      if (event.key === 'Escape') hide()
    }
    document.addEventListener('pointerover', over)
    document.addEventListener('focusin', focused)
    document.addEventListener('focusout', hide)
    document.addEventListener('pointerdown', down)
    document.addEventListener('input', hide)
    document.addEventListener('scroll', hide, true)
    document.addEventListener('keydown', pressed)
    return () => {
      hide()
      document.removeEventListener('pointerover', over)
      document.removeEventListener('focusin', focused)
      document.removeEventListener('focusout', hide)
      document.removeEventListener('pointerdown', down)
      document.removeEventListener('input', hide)
      document.removeEventListener('scroll', hide, true)
      document.removeEventListener('keydown', pressed)
    }
  }, [])
  if (!text) return null
  return (
    <div className="hint" ref={tooltip} aria-hidden>
      {text}
      <TermsOf name={shown?.querySelector('.control-label')?.textContent ?? ''} />
    </div>
  )
}
