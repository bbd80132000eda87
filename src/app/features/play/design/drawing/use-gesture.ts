import { type RefObject, useEffect, useRef, useState } from 'react'
import { getPointerPosition } from '../../../../../view/use-width.ts'
import type { Point, Scene } from './geometry.ts'
import { endGesture, findGrip, type Gesture, type Grip, type Intent, moveGesture, startGesture } from './gesture.ts'

function pointOf(event: React.PointerEvent): Point {
  const [x, y] = getPointerPosition(event)
  return { x, y }
}

/** Keeps the page from scrolling while a finger draws, and lets Escape abandon the gesture. */
function useGestureGuards(canvas: RefObject<HTMLElement | null>, isActive: boolean, abandon: () => void): void {
  const latest = useRef({ isActive, abandon })
  latest.current = { isActive, abandon }
  useEffect(() => {
    const control = new AbortController()
    const { signal } = control
    const holdPage = (event: TouchEvent) => latest.current.isActive && event.cancelable && event.preventDefault()
    canvas.current?.addEventListener('touchmove', holdPage, { signal, passive: false })
    addEventListener('keydown', ({ key }) => key === 'Escape' && latest.current.abandon(), { signal })
    return () => control.abort()
  }, [canvas])
}

/** Turns the pointer events on the canvas into intents. Pointers that hold nothing are left to pan and zoom. */
export function useGesture(
  canvas: RefObject<HTMLElement | null>,
  scene: Scene | undefined,
  act: (intent: Intent) => void,
) {
  const [held, setGesture] = useState<Gesture>()
  const [hovered, setHovered] = useState<Grip>()
  // A press takes effect with its click, which could otherwise land on the popover that it opens.
  const released = useRef<{ readonly press: Intent | undefined }>(undefined)
  const gesture = scene && held
  const abandon = (): void => setGesture(undefined)
  useGestureGuards(canvas, gesture !== undefined, abandon)
  const handlers = {
    onPointerDownCapture(event: React.PointerEvent) {
      const isDrawing = event.isPrimary && event.button === 0 && !(event.target as HTMLElement).closest('button')
      const started =
        scene && isDrawing ? startGesture(scene, pointOf(event), event.pointerType === 'touch') : undefined
      released.current = undefined
      setGesture(started)
      if (!started) return
      event.stopPropagation()
      event.currentTarget.setPointerCapture(event.pointerId)
    },
    onPointerMove(event: React.PointerEvent) {
      if (gesture) setGesture(moveGesture(scene, gesture, pointOf(event)))
      else setHovered(scene && event.pointerType !== 'touch' ? findGrip(scene, pointOf(event)) : undefined)
    },
    onPointerUp(event: React.PointerEvent) {
      abandon()
      setHovered(undefined)
      if (!gesture) return
      const intent = endGesture(scene, moveGesture(scene, gesture, pointOf(event)))
      released.current = { press: intent?.kind === 'press' ? intent : undefined }
      if (intent && intent.kind !== 'press') act(intent)
    },
    onPointerCancel: abandon,
    onPointerLeave: () => setHovered(undefined),
    onClickCapture(event: React.MouseEvent) {
      if (!released.current || event.detail === 0) return
      event.stopPropagation()
      if (released.current.press) act(released.current.press)
      released.current = undefined
    },
  }
  return { gesture, hovered: scene && hovered, handlers }
}
