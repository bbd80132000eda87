import { formatQuantity } from '../../../base/units.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { useFrequentFrames } from '../../../view/motion.ts'
import { Plot } from '../../../view/Plot.tsx'
import { computeMarkerStream } from '../../../view/system/lane-animation.ts'
import { useReducedMotion } from '../../../view/system/use-reduced-motion.ts'
import { ToneShape } from '../../../view/ToneShape.tsx'
import { NO_CONTROLS, type PictureControls, PictureControlsContext } from '../../../view/touch/controls.ts'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import type { SystemData } from './data.ts'

type TrafficSplitProps = SystemData & Pick<LabViewProps, 'onAct' | 'speed'>

/** Weights from 0 to 100%, in steps of 5. */
const WEIGHT_STOPS = {
  last: 20,
  valueAt: (index: number) => 5 * index,
  indexOf: (weight: number) => Math.round(weight / 5),
}

/** A gauge for the current weight, which is changed by an act rather than a setting. */
function ManualWeight({ onAct, value }: Pick<LabViewProps, 'onAct'> & { readonly value: number }) {
  const controls: PictureControls = {
    ...NO_CONTROLS,
    number: () => ({
      label: 'Weight',
      value,
      text: `${value}%`,
      longestText: '100%',
      stops: WEIGHT_STOPS,
      set: (to) => onAct('weigh', { weight: to / 100 }),
    }),
  }
  return (
    <PictureControlsContext value={controls}>
      <Gauge param="weight" label="Weight" />
    </PictureControlsContext>
  )
}

/** Draws requests to each version in lanes proportional to their traffic, and the errors that the release causes. */
export function TrafficSplit({ excessErrors, handle, now, onAct, rate, speed, versions }: TrafficSplitProps) {
  useFrequentFrames()
  // With reduced motion, the offset puts the markers in the middle of their lane.
  const time = (useReducedMotion() ? 0 : now) + 1200 * speed
  const lanes = (width: number, height: number) => {
    const isNarrow = width <= 110
    const markers = (share: number) =>
      computeMarkerStream(rate > 0 ? Math.ceil((isNarrow ? 4 : 12) * share) : 0, time, speed).markers
    const band = Math.min(40, height / 6)
    const bottom = height * (isNarrow ? 0.66 : 0.75)
    // Errors come from version 1 while it has all the traffic.
    const failing = versions.some(({ share, version }) => version === 1 && share === 1) ? 1 : 2
    const errorsAt = failing === 1 ? height * 0.27 + band / 2 + 10 : height - 6
    return versions.map(({ badGateway, share, version }) => {
      // The lanes start side by side as a single band.
      const top = height * 0.27 + (version - 1.5) * band * (1 - share)
      const turn = `h${width * 0.15}C${width * 0.32} ${top} ${width * 0.23} ${bottom} ${width * 0.4} ${bottom}`
      const beside = 11 + (band * share) / 2
      const path = `M0 ${top}${version === 2 ? turn : ''}H${width}`
      return (
        <g key={version} className="release-lane" data-idle={share === 0} data-failing={badGateway > 0}>
          <path d={path} strokeWidth={2 + band * share} />
          {markers(share).map(({ at, key }) => (
            <circle key={key} r={4} style={{ offset: `path('${path}') ${100 * at}%` }} />
          ))}
          <text x={width - 4} y={version === 1 ? top - beside : bottom + (isNarrow || height > 160 ? beside : -beside)}>
            {formatQuantity(Math.round(share * 1000) / 1000, 'share')}
            {!isNarrow && ' of traffic'}
          </text>
          {version === failing && excessErrors > 0 && <path className="release-errors" d={`M0 ${errorsAt}H${width}`} />}
          {markers(version === failing ? Math.min(1, 2 * excessErrors) : 0).map(({ at, key }) => (
            <g key={key} transform={`translate(${(1 - at) * width} ${errorsAt - 6})`}>
              <ToneShape tone="failed" />
            </g>
          ))}
        </g>
      )
    })
  }
  return (
    <Plot height={54} overlay={() => handle !== undefined && <ManualWeight value={handle} onAct={onAct} />}>
      {lanes}
    </Plot>
  )
}
