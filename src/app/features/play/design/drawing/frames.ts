import { DESIGN, designOf } from '../../../../../contract/design/design-slot.ts'
import { withoutTaskMarker } from '../../../../../contract/design/task-marker.ts'
import type { AnyLab } from '../../../../../contract/lab.ts'
import { defaults, type ParamValues } from '../../../../../contract/param.ts'
import type { DiagramFrame } from '../../../../diagram/diagram-frame.ts'
import type { DiagramProps } from '../../../../diagram/diagram-props.ts'
import { withValues } from '../../../../diagram/source.ts'
import { useSession } from '../../../../state/session/session.ts'

/** Returns a frame in which nothing has happened, and each state shows its rules. */
export function createStillFrame(lab: AnyLab, text: string, settings: ParamValues | undefined): DiagramFrame {
  const { parts } = lab.designSlot!.review(text)
  const zeros = new Float64Array(lab.partRegistry.names.length)
  const noted = parts?.kind === 'states' ? parts.nodes.filter(({ key }) => key !== undefined) : []
  const params = { ...defaults(lab.params), ...settings }
  return {
    position: { time: 0, event: 0 },
    params,
    counts: zeros,
    lastTime: zeros.map(() => NaN),
    lastEvent: zeros,
    highlight: {
      [DESIGN]: {
        current: [],
        notes: Object.fromEntries(noted.map(({ key, note }) => [key, withValues(note, lab.params, params)])),
      },
    },
  }
}

/**
 * Feeds a design's diagram with the frames of the run while that design is running, and with a still frame otherwise.
 * So the drawing stays in place, with its focus, when the run starts. `lab` has the design installed.
 */
export function createDesignFrames(lab: AnyLab, text: string): DiagramProps['subscribe'] {
  const still = createStillFrame(lab, text, useSession.getState().frame?.params)
  return (listener) => {
    const show = (): void => {
      const { frame } = useSession.getState()
      listener(frame && withoutTaskMarker(designOf(frame.scenario.params)) === withoutTaskMarker(text) ? frame : still)
    }
    show()
    return useSession.subscribe((state, before) => state.frame !== before.frame && show())
  }
}
