import './plan-timeline.css'
import { useState } from 'react'
import { formatTimestamp, type Millis } from '../../../../base/units.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { getPointerPosition } from '../../../../view/use-width.ts'
import { TIMELINE_PADDING } from '../../../charts/StateStrip.tsx'
import { createTargetedAction } from '../../../state/session/scenario-edits.ts'
import { addActs } from './actions.ts'
import { ACTION_DRAG_TYPE } from './drag-type.ts'

interface Scale {
  /** The time at the right end of the timeline. */
  readonly total: Millis
  readonly width: number
}

const timeToX = (at: Millis, { total, width }: Scale): number =>
  TIMELINE_PADDING + (at / total) * (width - 2 * TIMELINE_PADDING)

/** The time at `x` pixels, rounded to a power of ten that can be hit with a mouse. */
function timeAt(x: number, { total, width }: Scale): Millis {
  const share = Math.min(Math.max((x - TIMELINE_PADDING) / (width - 2 * TIMELINE_PADDING), 0), 1)
  const step = 10 ** Math.floor(Math.log10(total / 30))
  return Math.round((share * total) / step) * step
}

/** Wraps the timeline so that action buttons can be dropped on it. */
export function PlanTimeline({ lab, children, ...scale }: React.PropsWithChildren<Scale & { readonly lab: AnyLab }>) {
  const [target, setTarget] = useState<Millis>()
  const under = (event: React.DragEvent): Millis => timeAt(getPointerPosition(event)[0], scale)
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the dialog does the same without dragging
    <div
      className="plan-line"
      onDragOver={(event) => {
        if (!event.dataTransfer.types.includes(ACTION_DRAG_TYPE)) return
        event.preventDefault()
        setTarget(under(event))
      }}
      onDragLeave={() => setTarget(undefined)}
      onDrop={(event) => {
        const name = event.dataTransfer.getData(ACTION_DRAG_TYPE)
        setTarget(undefined)
        if (Object.hasOwn(lab.acts, name)) addActs([{ at: under(event), ...createTargetedAction(lab, name) }])
      }}
    >
      {children}
      {target !== undefined && (
        <span className="plan-target" style={{ left: timeToX(target, scale) }}>
          <span className="mono">{formatTimestamp(target)}</span>
        </span>
      )}
    </div>
  )
}
