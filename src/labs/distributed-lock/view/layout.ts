import { arrangeGrid } from '../../../view/scene/geometry.ts'
import type { SceneSize } from '../../../view/scene/Scene.tsx'
import type { Point } from '../../../view/system/LaneMarkers.tsx'
import type { LockSystem } from './data/system.ts'

/** The least height in pixels of a client with a label. */
const MIN_ROW = 33

/** Places the clients between the lock service and the storage. Too many for one column form a grid without labels. */
export function arrangeLock({ height, isNarrow, width }: SceneSize, { clients, leases }: LockSystem) {
  // The bottom line is reserved for a note or the markers' legend. A very short picture reserves less, to leave room
  // for the labels above the lock service and the storage.
  const y = (height - (height < 150 ? 6 : 12)) / 2
  const isLow = height < 190
  const size = isNarrow || isLow ? 50 : 76
  const margin = isNarrow ? 42 : 64
  const row = Math.min(88, (height - 20) / clients.length)
  const hasLabels = row >= MIN_ROW
  const grid = arrangeGrid(clients.length, [width * 0.3, 22, width * 0.36, height - 40], 60)
  const column = (x: number, count: number, pitch: number): readonly Point[] =>
    Array.from({ length: count }, (_, index) => [x, y + (index - (count - 1) / 2) * pitch])
  const serverPitch = Math.min(40, (height - 80) / leases.length)
  return {
    isLow,
    /** Whether both the label of the latest writes and the count of rejected ones fit below the storage. */
    isTall: height >= 240,
    isWide: !isNarrow,
    hasLabels,
    /** Whether the handles of neighbouring links, which are half a row apart, have room: 44 px on a phone. */
    hasHandles: row >= (isNarrow ? 88 : 54),
    size,
    margin,
    serverSize: leases.length > 1 ? serverPitch * 0.7 : Math.min(size, height * 0.27),
    clientSize: hasLabels ? Math.min(isNarrow ? 38 : 48, row * 0.72) : Math.max(24, grid.pitch * 0.66),
    servers: column(margin, leases.length, serverPitch),
    clients: hasLabels ? column(width * (isNarrow ? 0.41 : 0.43), clients.length, row) : grid.points,
    /** The distance from a client to the start of its link to the storage, which leaves room for its label. */
    labelWidth: !hasLabels ? 0 : isNarrow ? 98 : 112,
    /**
     * How far a message between the service and the storage runs above the middle, so that it is on no client's link.
     */
    bypass: hasLabels && clients.length % 2 === 1 ? row / 2 : 0,
    gate: [width - margin - size / 2 - 12, y] as Point,
    storage: [width - margin, y] as Point,
  }
}

export interface LockPartProps {
  readonly system: LockSystem
  readonly layout: ReturnType<typeof arrangeLock>
}
