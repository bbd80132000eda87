import { useEffect, useLayoutEffect, useRef } from 'react'
import type { TrackedStop } from '../../../../contract/play.ts'
import { ToneShape } from '../../../../view/ToneShape.tsx'
import { useSize } from '../../../../view/use-width.ts'
import { useTrackedPath } from '../../../state/session/tracked-path.ts'
import { paceTrackedPath } from './pace.ts'

/** Marks where the user's own request is. It covers its parent, which holds the picture and must be positioned. */
export function TrackedMarker({ noun }: { readonly noun: string }) {
  const layer = useRef<HTMLDivElement>(null)
  const [width, height] = useSize(layer)
  const stop = useTrackedPath(({ stops }) => stops.at(-1))
  useEffect(paceTrackedPath, [])
  useLayoutEffect(() => {
    if (layer.current && stop && width > 0 && height > 0) placeMarker(layer.current, stop)
  }, [stop, width, height])
  return (
    <div ref={layer} className="tracked-layer" aria-live="polite">
      {stop && (
        <p className="tracked-marker" data-at={stop.object} data-outcome={stop.outcome}>
          {stop.outcome ? <ToneShape tone={stop.outcome} /> : <i className="tracked-dot" />}
          <span>
            <b>Your {noun}</b> {stop.text}
          </span>
        </p>
      )}
      {stop && <i className="tracked-ring" />}
    </div>
  )
}

/** Sets the bounds of the stop's object as percentages, which also hold on a scaled slide. */
function placeMarker(layer: HTMLElement, { object }: TrackedStop): void {
  const area = layer.getBoundingClientRect()
  const found = layer.parentElement?.querySelector(`[data-object~="${object}"]`)?.getBoundingClientRect()
  // A phone hides some objects.
  const box = found?.width ? found : area
  const shares = {
    left: (box.left - area.left) / area.width,
    top: (box.top - area.top) / area.height,
    width: box.width / area.width,
    height: box.height / area.height,
  }
  for (const [name, share] of Object.entries(shares)) layer.style.setProperty(`--object-${name}`, `${share * 100}%`)
}
