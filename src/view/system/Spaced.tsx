import type { CSSProperties, ReactNode } from 'react'
import './system.css'

/** The size of a comfortable touch target, in pixels. */
const TARGET = 44

interface SpacedProps {
  /** The distances between the centres of neighbouring nodes, across and down, in pixels. */
  readonly pitch: readonly [number, number]
  readonly children: ReactNode
}

/** Gives each of several close nodes all the room around it as its target, and none of its neighbour's. */
export function Spaced({ children, pitch }: SpacedProps) {
  const [across, down] = pitch.map((distance) => `${Math.min(TARGET, distance) / 2}px`)
  return (
    <div className="spaced" style={{ '--across': across, '--down': down } as CSSProperties}>
      {children}
    </div>
  )
}
