import type { ReactNode } from 'react'
import type { Tone } from '../../machine/part.ts'
import { Place } from './Scene.tsx'
import { People } from './shapes.tsx'

interface ClientsProps {
  readonly name: string
  readonly object: string
  readonly width: number
  /** The height of the road that leaves them. */
  readonly road: number
  readonly tone?: Tone | undefined
  /** Stands below the figures. */
  readonly children: ReactNode
}

/** A group of clients at the left edge of a scene. */
export const Clients = ({ children, name, object, road, tone, width }: ClientsProps) => (
  <Place box={[0, road - 42, width]} object={object} tone={tone}>
    <h2>{name}</h2>
    <People />
    {children}
  </Place>
)
