import { type RefObject, useLayoutEffect, useState } from 'react'

/** The height that the scrolling pane around `content` leaves below its first child. */
export function useRoomBelowHeader(content: RefObject<HTMLElement | null>, isNeeded: boolean): number | undefined {
  const [room, setRoom] = useState<number>()
  useLayoutEffect(() => {
    const pane = content.current?.parentElement
    const header = content.current?.firstElementChild
    if (!isNeeded || !pane || !header) return undefined
    // A pane that grows with its content has no first screen but the window's.
    const observer = new ResizeObserver(() => setRoom(Math.min(pane.clientHeight, innerHeight) - header.clientHeight))
    observer.observe(pane)
    observer.observe(header)
    return () => observer.disconnect()
  }, [content, isNeeded])
  return room
}
