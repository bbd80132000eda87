import { useEffect, useState } from 'react'

interface TooltipPosition {
  readonly text: string
  readonly left: number
  readonly top: number
  readonly maxWidth: number
  readonly above: boolean
}

const DELAY = 350
/** In pixels: a tooltip's greatest width, the height kept free for it, and its distance from an edge. */
const WIDTH = 280
const HEIGHT = 110
const MARGIN = 8

function positionTooltip(target: Element): TooltipPosition | undefined {
  const text = target.getAttribute('data-hint')
  if (!text) return undefined
  const box = target.getBoundingClientRect()
  const above = box.top > HEIGHT && box.bottom + HEIGHT > innerHeight
  // Help for a setting or fault stays within its column, off the picture that shows the effect.
  const { left: start, right: end } = target.closest('.settings')?.getBoundingClientRect() ?? {
    left: 0,
    right: innerWidth,
  }
  const maxWidth = Math.min(WIDTH, end - start - 2 * MARGIN)
  const left = Math.max(start + MARGIN, Math.min(box.left, end - maxWidth - MARGIN))
  return { text, left, top: above ? box.top - 6 : box.bottom + 6, maxWidth, above }
}

/** Shows the `data-hint` text of the hovered or keyboard-focused element. */
export function Tooltip() {
  const [shown, setShown] = useState<TooltipPosition>()
  useEffect(() => {
    let waiting: ReturnType<typeof setTimeout> | undefined
    // A pressed element gets no tooltip, which could cover the result of the press.
    let pressedOn: Element | null = null
    const show = (event: Event, delay: number): void => {
      clearTimeout(waiting)
      const target = event.target instanceof Element ? event.target.closest('[data-hint]') : null
      if (target !== pressedOn) pressedOn = null
      if (target && target === pressedOn) return
      if (target) waiting = setTimeout(() => setShown(positionTooltip(target)), delay)
      else setShown(undefined)
    }
    const hide = (): void => {
      clearTimeout(waiting)
      setShown(undefined)
    }
    const over = (event: Event): void => show(event, DELAY)
    const focused = (event: Event): void => {
      if (event.target instanceof Element && event.target.matches(':focus-visible')) show(event, 0)
    }
    const down = (event: Event): void => {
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
  if (!shown) return null
  const { text, left, top, maxWidth, above } = shown
  return (
    <div className="hint" data-above={above || undefined} style={{ left, top, maxWidth }} aria-hidden>
      {text}
    </div>
  )
}
