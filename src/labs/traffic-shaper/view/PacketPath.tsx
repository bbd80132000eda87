import { House, Snail, X } from 'lucide-react'
import { formatNumber, type Millis } from '../../../base/units.ts'
import { Chip, Node } from '../../../view/scene/Node.tsx'
import { across, bend, down, Route } from '../../../view/scene/Route.tsx'
import { Place, Scene } from '../../../view/scene/Scene.tsx'
import { type Flow, type PlaceMarkers, useTraffic } from '../../../view/scene/traffic.ts'
import { ServiceBox } from '../../../view/system/Boxes.tsx'
import { DroppedWork } from '../../../view/system/DroppedWork.tsx'
import type { LaneMarker } from '../../../view/system/lane-animation.ts'
import { usePictureControls } from '../../../view/touch/controls.ts'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import { FULL_PACKET_BYTES, trafficNames, UPLOADS } from '../model/world.ts'
import { classLabels, type ShaperParams } from '../params.ts'
import { MAX_DRAWN, type ShaperViewData } from './data.ts'
import { LinkPress } from './LinkPress.tsx'
import { arrangePath, type PathLayout } from './layout.ts'
import { PacketQueue, PacketShape } from './PacketQueue.tsx'
import { Router } from './Router.tsx'
import { listSenders, type Sender } from './senders.ts'

/** In a narrower place, in pixels, a heap of dropped packets would grow out of the picture. */
const HEAP_WIDTH = 60

/** Markers that represent a full link. */
const MARKERS_AT_LINK_RATE = 8

interface PacketPathProps {
  readonly viewData: ShaperViewData
  readonly values: ShaperParams
  readonly compact: boolean
  readonly now: Millis
  readonly speed: number
}

const packets = (type: number, rate: number): Flow => ({ rate, content: <PacketShape type={type} /> })

/** Packets travel from their senders through the router's queues and one link to their receivers. */
export function PacketPath({ compact, now, speed, values, viewData }: PacketPathProps) {
  const { calls, drops, modem, router } = viewData
  const place = useTraffic(
    now,
    speed,
    drops.router.rate + drops.modem.rate + drops.link.rate,
    viewData.speed / MARKERS_AT_LINK_RATE,
  )
  const stream = (...flows: readonly Flow[]) => place([0, 0], ...flows)
  const canUpload = usePictureControls().action({ object: 'uploads', act: 'upload', label: 'Start' })
  const senders = listSenders(viewData, values).filter(
    ({ count, type }) => count > 0 || (type === UPLOADS && canUpload),
  )
  const summary = `Senders share one link. Voice calls are ${calls.state === 'good' ? 'good' : 'degraded'}.`
  const gauges = (
    <>
      <Gauge param="room" />
      <Gauge param="shapedTo" zero="off" />
      <Gauge param="overhead" />
    </>
  )
  return (
    <Scene summary={summary} controls={compact && gauges}>
      {(size) => {
        const layout = arrangePath(size, modem !== undefined, router.shapedTo !== undefined)
        const { bottom, queues } = layout
        const part = { layout, place, values, viewData }
        return (
          <>
            <LinkRoad {...part} />
            <Router viewData={viewData} layout={layout} capacity={Math.min(MAX_DRAWN, values.room)} />
            {senders.map((sender, index) => (
              <Endpoints
                key={`${sender.type} ${sender.household}`}
                sender={sender}
                row={layout.row(index, senders.length)}
                layout={layout}
                viewData={viewData}
                stream={stream}
              />
            ))}
            <Drops {...part} edges={queues} from={bottom - 6} site="router" count={router.dropped} />
            <Modem {...part} />
          </>
        )
      }}
    </Scene>
  )
}

interface EndpointsProps {
  readonly sender: Sender
  readonly row: readonly [y: number, pitch: number]
  readonly layout: PathLayout
  readonly viewData: ShaperViewData
  readonly stream: (flow: Flow) => readonly LaneMarker[]
}

/** The senders of one traffic type with a wire to each of their queues, and their receivers. */
function Endpoints({ layout, row: [y, pitch], sender, stream, viewData: { offered, router, shares } }: EndpointsProps) {
  const {
    action,
    count,
    household,
    Icon,
    note,
    object,
    result: [tone, result],
    share = 1,
    type,
  } = sender
  const size = Math.min(layout.isNarrow ? 30 : 38, pitch - 3)
  const foreign = household && classLabels[household === 'A' ? 'homeB' : 'homeA']
  const lanes = router.lanes.flatMap(({ label, types }, index) =>
    types.includes(type) && label !== foreign ? [index] : [],
  )
  const name = household && type === UPLOADS ? `Uploads ${household}` : trafficNames[type]!
  const shared = { kind: 'peer', name, size, state: count > 0 ? undefined : 'pending' } as const
  return (
    <>
      {lanes.map((index) => (
        <Route
          key={index}
          look="wire"
          points={bend([layout.sender, y], [layout.queues[0], layout.row(index, router.lanes.length)[0]])}
          markers={stream(packets(type, (share * offered[type]!) / lanes.length))}
        />
      ))}
      <Node
        {...shared}
        at={[layout.sender, y]}
        label={layout.isNarrow ? 'none' : 'left'}
        note={pitch >= 30 && note}
        object={object}
        badge={household && <Chip {...(!layout.isNarrow && { icon: House })}>{household}</Chip>}
        press={action && { ...action, object }}
      >
        <Icon size={size / 2} />
      </Node>
      <Route
        look="wire"
        points={bend([layout.link[1] + 8, layout.road], [layout.receiver, y])}
        markers={stream(packets(type, share * shares[type]!.gets))}
      />
      <Node
        {...shared}
        at={[layout.receiver, y]}
        label="right"
        note={count > 0 && pitch >= 26 && result}
        tone={tone}
        object={object}
        badge={(tone === 'failed' || tone === 'caution') && <Chip tone={tone} icon={X} />}
      >
        <Icon size={size / 2} />
      </Node>
    </>
  )
}

interface PartProps extends Pick<PacketPathProps, 'values' | 'viewData'> {
  readonly layout: PathLayout
  readonly place: PlaceMarkers
}

function LinkRoad(props: PartProps) {
  const { layout, place, values, viewData } = props
  const { link, road } = layout
  return (
    <>
      <Route points={across(layout.router[1], link[1], road)} markers={[]} />
      <Route
        look="bare"
        points={across(...link, road)}
        markers={place([0, 0], ...viewData.shares.map(({ gets }, type) => packets(type, gets)))}
      />
      <Place box={[link[0] + 3, road - 52, link[1] - link[0] + 6, 68]} className="shaper-link" object="link">
        <h2>Link {values.halfSpeed && <Chip tone="caution" icon={Snail} />}</h2>
        {link[1] - link[0] > 45 && `${formatNumber(viewData.speed)} Mbit/s`}
        <LinkPress isSlow={values.halfSpeed} quiet />
      </Place>
      <Drops {...props} edges={link} from={road} site="link" count={viewData.lost} />
    </>
  )
}

function Modem(props: PartProps) {
  const { layout, values, viewData } = props
  const { modem } = viewData
  const { bottom, road } = layout
  const modemWidth = layout.modem[1] - layout.modem[0]
  const half = Math.min(52, bottom - road - 8)
  return (
    modem && (
      <>
        <Place box={[layout.modem[0], road - half - 28, modemWidth, 2 * half + 33]} className="shaper-device">
          <ServiceBox title="Modem" object="modem" />
        </Place>
        <PacketQueue
          {...modem}
          box={[layout.modem[0] + 5, road - half, modemWidth - 10, 2 * half]}
          capacity={Math.min(MAX_DRAWN, values.modemRoom / FULL_PACKET_BYTES)}
          now={viewData.now}
        />
        <Drops {...props} edges={layout.modem} from={road + half} site="modem" count={modem.dropped} />
      </>
    )
  )
}

interface DropsProps extends PartProps {
  readonly site: keyof ShaperViewData['drops']
  readonly edges: readonly [left: number, right: number]
  /** The height from which packets fall. */
  readonly from: number
  readonly count: number
}

/** Packets fall out of a device or off the link, onto a heap. */
function Drops({ count, edges: [left, right], from, layout, place, site, viewData }: DropsProps) {
  const x = (left + right) / 2
  const heap = layout.bottom + (layout.isLow ? 1 : 14)
  return (
    <>
      <Route
        look="bare"
        points={down(from, heap - 2, x)}
        markers={place([0, 600], { ...viewData.drops[site], tone: 'failed' })}
      />
      <Place
        box={[left, heap, right - left]}
        className={layout.isLow || layout.isNarrow || right - left < HEAP_WIDTH ? 'scene-count' : ''}
      >
        <DroppedWork count={count} label={site === 'link' ? 'lost' : 'dropped'} />
      </Place>
    </>
  )
}
