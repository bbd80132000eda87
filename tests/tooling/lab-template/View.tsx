import type { LabViewProps } from '../../../src/view/lab-view.ts'
import { Node } from '../../../src/view/scene/Node.tsx'
import { Route, turnBack } from '../../../src/view/scene/Route.tsx'
import { Place, Scene } from '../../../src/view/scene/Scene.tsx'
import { useTraffic } from '../../../src/view/scene/traffic.ts'
import { Vessel } from '../../../src/view/scene/Vessel.tsx'
import type { Point } from '../../../src/view/system/LaneMarkers.tsx'
import type { readSystem } from './view/data.ts'

/** Wall-clock milliseconds in which a marker crosses a route. */
const CROSSING = 400
const TRAY = { width: 100, height: 70 }

/** Requests travel to the bulkhead, where each takes a free slot or turns back. */
export default function View({ data, speed }: LabViewProps) {
  const { admissions, inFlight, limit, now, rate, rejected, rejections } = data as ReturnType<typeof readSystem>
  const place = useTraffic(now, speed, rate, Math.max(1, rate / 6))
  const slots = `${inFlight} of ${limit} slots`
  return (
    <Scene summary={`${slots} are in use, and ${rejected} requests were rejected.`}>
      {({ height, width }) => {
        const y = height / 2
        const clients: Point = [40, y]
        const entrance: Point = [width - TRAY.width - 12, y]
        return (
          <>
            <Route points={[clients, entrance]} markers={place([0, CROSSING], admissions, rejections)} />
            <Route
              look="return"
              points={turnBack(entrance, [70, y + 45])}
              markers={place([CROSSING, CROSSING], { ...rejections, tone: 'failed' })}
            />
            <Node
              at={clients}
              kind="client"
              name="Clients"
              press={{ act: 'burst', label: 'Send burst', object: 'Clients' }}
            />
            <Place box={[width - TRAY.width, y - 55, TRAY.width]} object="bulkhead">
              <h2>Bulkhead</h2>
              <Vessel {...TRAY} content="counted" level={inFlight} capacity={limit} />
              {slots}
            </Place>
          </>
        )
      }}
    </Scene>
  )
}
