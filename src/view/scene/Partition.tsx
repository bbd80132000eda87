import type { Point } from '../system/LaneMarkers.tsx'
import type { PressRequest } from '../touch/controls.ts'
import { Press } from '../touch/Press.tsx'
import { Place } from './Scene.tsx'
import './network.css'

interface PartitionProps {
  readonly x: number
  readonly height: number
  /** False draws only the button, where the network can be cut. */
  readonly isCut?: boolean
  readonly press?: PressRequest
}

const TOOTH = 18

/** A crack from the top of a scene, which no message crosses. */
export function Partition({ height, isCut = true, press, x }: PartitionProps) {
  const teeth = `l8 ${TOOTH / 2}l-8 ${TOOTH / 2}`.repeat(Math.max(0, Math.floor((height - 6) / TOOTH)))
  return (
    <Place box={[x - 12, 4, 24, height - 22]} className="scene-partition" object="partition">
      <svg width="24" height="1" aria-hidden="true">
        {isCut && <path d={`M8 0${teeth}`} />}
      </svg>
      {press && <Press name="Network" object="partition" {...press} />}
    </Place>
  )
}

/** Returns the fraction of the way at which a message meets the first of the partitions at `xs`, if it meets any. */
export function findCrossing([from]: Point, [to]: Point, xs: readonly number[]): number | undefined {
  const crossings = xs.map((x) => (x - from) / (to - from)).filter((fraction) => fraction > 0 && fraction < 1)
  return crossings.length > 0 ? Math.min(...crossings) : undefined
}
