import { formatNumber } from '../../../base/units.ts'
import { MISLABELLED, trafficNames, VIDEO } from '../model/world.ts'
import type { ShaperParams } from '../params.ts'
import type { ShaperViewData } from './data.ts'
import { LinkPress } from './LinkPress.tsx'
import { ShareBar } from './ShareBar.tsx'

/** Draws how the link's bandwidth is shared. */
export function Link({ viewData, values }: { readonly viewData: ShaperViewData; readonly values: ShaperParams }) {
  const { buckets, homes, offered, shares, speed, videoShortfall } = viewData
  return (
    <div className="shaper-line" data-object="link">
      <p className="press-row">
        <b>Link: {formatNumber(speed)} Mbit/s.</b> Ticks show the fair share.
        <LinkPress isSlow={values.halfSpeed} />
      </p>
      {shares.map(({ fair, gets }, type) => {
        const label = trafficNames[type]!
        const isShown = type !== MISLABELLED || values.mislabelled !== 'none'
        const needs = type === VIDEO && videoShortfall > 0 ? offered[VIDEO] : undefined
        const bar = { label, type, needs, value: gets, max: speed, tick: fair }
        return isShown && <ShareBar key={label} {...bar} />
      })}
      {values.uploadsB > 0 && homes.map((home) => <ShareBar key={home.label} {...home} max={speed} />)}
      {buckets.length > 0 && <p>Token buckets, in bytes:</p>}
      {buckets.map((bucket) => (
        <ShareBar key={bucket.label} {...bucket} />
      ))}
    </div>
  )
}
