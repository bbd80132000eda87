import { useEffect, useRef, useState } from 'react'
import type { Millis } from '../../../../base/units.ts'
import { getElementScale, getPointerPosition } from '../../../../view/use-width.ts'
import { openDialog } from '../../../state/page/dialogs.ts'
import { showTextNotice } from '../../../state/session/session.ts'
import type { TimeRange } from '../../../state/session/time-range.ts'
import { findHandle, findTimeStep, type Handle } from './band-parts.ts'
import { type EpisodeDrag, startEpisodeDrag } from './episode-drag.ts'

/** In pixels: how far from a handle a pointer still takes it, and how far it moves before a press becomes a drag. */
const MOUSE = { reach: 8, slip: 3 }
const FINGER = { reach: 22, slip: 8 }

/** Where the dragged part is wanted, and why it cannot go there. */
interface Aim {
  readonly time: Millis
  readonly refusal: string | undefined
}

interface Press {
  readonly handle: Handle
  readonly x: number
  readonly slip: number
  drag?: EpisodeDrag | undefined
  aim?: Aim
  hasMoved?: boolean
}

/** Turns the pointer on the action row into drags of its handles. A press without a drag opens the action's form. */
export function useBandPointer(handles: readonly Handle[], view: TimeRange, width: number) {
  const press = useRef<Press>(undefined)
  const [aim, setAim] = useState<Aim>()
  const end = (how: 'finish' | 'cancel'): void => {
    const { aim: last, drag, hasMoved } = press.current ?? {}
    if (!drag) return
    press.current = undefined
    drag[how]()
    setAim(undefined)
    if (how === 'finish' && last?.refusal && !hasMoved) showTextNotice(last.refusal)
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: `end` reads only a ref
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (!press.current?.drag) return
      // A shortcut would act on the run that the drag is replacing.
      event.stopPropagation()
      event.preventDefault()
      if (event.key === 'Escape') end('cancel')
    }
    addEventListener('keydown', onKey, true)
    return () => {
      removeEventListener('keydown', onKey, true)
      end('finish')
    }
  }, [])

  const onPointerDown = (event: React.PointerEvent<HTMLElement>): void => {
    if (event.button !== 0 || !event.isPrimary || press.current?.drag) return
    const { reach, slip } = event.pointerType === 'touch' ? FINGER : MOUSE
    const handle = findHandle(handles, ...getPointerPosition(event), reach)
    press.current = handle && { handle, x: event.clientX, slip }
    if (handle) event.currentTarget.setPointerCapture(event.pointerId)
  }
  const onPointerMove = (event: React.PointerEvent<HTMLElement>): void => {
    const held = press.current
    if (!held || !event.currentTarget.hasPointerCapture(event.pointerId)) return
    const moved = (event.clientX - held.x) / getElementScale(event.currentTarget)
    const { band, left, part } = held.handle
    if (Math.abs(moved) >= held.slip) held.drag ??= startEpisodeDrag(band.marker.episode!, part)
    if (!held.drag) return
    const perPixel = (view.to - view.from) / width
    const from = part === 'whole' ? held.drag.origin : view.from + left * perPixel
    const step = findTimeStep(view)
    const time = Math.max(0, Math.min(view.to, Math.round((from + moved * perPixel) / step) * step))
    if (time === held.aim?.time) return
    held.aim = { time, refusal: held.drag.moveTo(time) }
    held.hasMoved ||= held.aim.refusal === undefined
    setAim(held.aim)
  }
  const onClick = ({ detail }: React.MouseEvent): void => {
    if (press.current && detail > 0) openDialog({ shown: 'plan', episode: press.current.handle.band.marker.episode })
    press.current = undefined
  }
  return {
    aim,
    handlers: {
      onPointerDown,
      onPointerMove,
      onClick,
      onPointerUp: () => end('finish'),
      // After a click of another button, the browser sends no `pointerup` here.
      onLostPointerCapture: () => end('finish'),
      onPointerCancel: () => end('cancel'),
    },
  }
}
