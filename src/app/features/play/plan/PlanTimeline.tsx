import './plan-timeline.css'
import { memo, useMemo, useRef, useState } from 'react'
import { formatTimestamp, type Millis } from '../../../../base/units.ts'
import { describeAct } from '../../../../contract/display/text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { PlannedAct } from '../../../../contract/preset.ts'
import { listSchedule } from '../../../../scenario/schedule.ts'
import { TIMELINE_PADDING } from '../../../charts/StateStrip.tsx'
import { openDialog } from '../../../state/page/dialogs.ts'
import { createTargetedAction } from '../../../state/session/scenario-edits.ts'
import { useSession } from '../../../state/session/session.ts'
import { addActs, removeAct, replaceAct } from './actions.ts'
import { ACTION_DRAG_TYPE } from './drag-type.ts'

/** Handle width in pixels. A move that follows another more closely has no room for one. The dialog lists them all. */
const HANDLE = 24
/** Pointer movement below this many pixels counts as a click. */
const DRAG_THRESHOLD = 4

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

/** Wraps the timeline so that action buttons can be dropped on it and markers can be dragged. */
export function PlanTimeline({ lab, children, ...scale }: React.PropsWithChildren<Scale & { readonly lab: AnyLab }>) {
  const [target, setTarget] = useState<Millis>()
  const under = (event: React.DragEvent): Millis =>
    timeAt(event.clientX - event.currentTarget.getBoundingClientRect().left, scale)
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
      <Handles lab={lab} {...scale} onTarget={setTarget} />
      {target !== undefined && (
        <span className="plan-target" style={{ left: timeToX(target, scale) }}>
          <span className="mono">{formatTimestamp(target)}</span>
        </span>
      )}
    </div>
  )
}

interface HandlesProps extends Scale {
  readonly lab: AnyLab
  /** Called with the target time during a drag, and with undefined when it ends. */
  readonly onTarget: (at: Millis | undefined) => void
}

const Handles = memo(function Handles(props: HandlesProps) {
  const scenario = useSession((state) => state.frame?.scenario)
  const lines = useMemo(() => (scenario ? listSchedule(props.lab, scenario) : []), [props.lab, scenario])
  if (!scenario) return null
  return lines
    .map(({ act }) => act)
    .filter(({ at }, index, all) => timeToX(at, props) - timeToX(all[index - 1]?.at ?? -Infinity, props) >= HANDLE)
    .map((act, index) => (
      // biome-ignore lint/suspicious/noArrayIndexKey: a moved marker must keep focus
      <Handle key={index} {...props} act={act} text={describeAct(props.lab, act, scenario.params)} />
    ))
})

function Handle({ act, text, onTarget, ...scale }: HandlesProps & { readonly act: PlannedAct; readonly text: string }) {
  const drag = useRef<{ readonly from: number; to?: Millis }>(undefined)
  const left = timeToX(act.at, scale)
  return (
    <button
      type="button"
      className="plan-handle"
      style={{ left }}
      aria-label={`Action at ${formatTimestamp(act.at)}`}
      aria-description={text}
      aria-keyshortcuts="Delete"
      data-hint={`“${text}”: drag to move, click to change, Delete to remove`}
      onPointerDown={(event) => {
        if (event.button !== 0) return
        event.currentTarget.setPointerCapture(event.pointerId)
        drag.current = { from: event.clientX }
      }}
      onPointerMove={(event) => {
        if (!drag.current || !event.currentTarget.hasPointerCapture(event.pointerId)) return
        const moved = event.clientX - drag.current.from
        if (drag.current.to === undefined && Math.abs(moved) < DRAG_THRESHOLD) return
        drag.current.to = timeAt(left + moved, scale)
        onTarget(drag.current.to)
      }}
      onPointerUp={() => {
        const at = drag.current?.to ?? act.at
        if (at !== act.at) replaceAct(act, { ...act, at })
      }}
      onLostPointerCapture={() => onTarget(undefined)}
      onClick={() => drag.current?.to === undefined && openDialog({ shown: 'plan', act })}
      onKeyDown={(event) => {
        drag.current = undefined
        if (event.key !== 'Delete' && event.key !== 'Backspace') return
        event.currentTarget.parentElement?.querySelector<HTMLElement>('[role="slider"]')?.focus()
        removeAct(act)
      }}
    />
  )
}
