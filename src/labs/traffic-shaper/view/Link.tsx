import { formatNumber } from '../../../base/units.ts'
import { Press } from '../../../view/touch/Press.tsx'
import { MISLABELLED, trafficNames, VIDEO } from '../model/world.ts'
import type { ShaperParams } from '../params.ts'
import type { ShaperViewData } from './data.ts'
import { ShareBar } from './ShareBar.tsx'

interface LinkProps {
  readonly viewData: ShaperViewData
  readonly values: ShaperParams
  /** Omits traffic types that are not sending. */
  readonly compact: boolean
}

/** Draws how the link's bandwidth is shared. */
export function Link({ viewData, values, compact }: LinkProps) {
  const { buckets, homes, offered, shares, speed, videoShortfall } = viewData
  const title = `Link: ${formatNumber(speed)} Mbit/s`
  return (
    <div className="shaper-line" data-object="link">
      <b>
        {title}
        <Press
          name="Link"
          param="halfSpeed"
          value={!values.halfSpeed}
          label={values.halfSpeed ? 'Restore' : 'Slow down'}
          quiet
        />
      </b>
      {shares.map(({ fair, gets }, type) => {
        const label = trafficNames[type]!
        const isShown = type === MISLABELLED ? values.mislabelled !== 'none' : !compact || fair > 0
        const needs = type === VIDEO && videoShortfall > 0 ? offered[VIDEO] : undefined
        const bar = { label, type, needs, value: gets, max: speed, tick: fair }
        return isShown && <ShareBar key={label} {...bar} />
      })}
      {values.uploadsB > 0 && homes.map((home) => <ShareBar key={home.label} {...home} max={speed} />)}
      <p>Ticks show the fair share.{buckets.length > 0 && ' Buckets, in bytes:'}</p>
      {buckets.map((bucket) => (
        <ShareBar key={bucket.label} {...bucket} />
      ))}
    </div>
  )
}
