import { useMemo } from 'react'
import type { DesignParts } from '../../../contract/design-parts.ts'
import { DESIGN } from '../../../contract/design-slot.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { defaults } from '../../../contract/param.ts'
import type { DiagramFrame } from '../../diagram/diagram-frame.ts'
import { useSession } from '../../state/session.ts'
import { lazyComponent } from '../../ui/lazy.tsx'

const Diagram = lazyComponent('This diagram', () => import('../../diagram/Diagram.tsx'), {
  fallback: <div className="diagram-wait" />,
})

interface Props {
  /** The lab with the draft installed. */
  readonly lab: AnyLab
  readonly parts: DesignParts
  readonly onPick: (part: string) => void
  readonly onPickState: (state: string) => void
}

/** Returns a frame in which nothing has happened, and each state shows its decision. */
function createStillFrame(lab: AnyLab, { kind, nodes }: DesignParts): DiagramFrame {
  const zeros = new Float64Array(lab.partRegistry.names.length)
  const noted = kind === 'states' ? nodes.filter(({ key }) => key !== undefined && !key.includes('.')) : []
  return {
    position: { time: 0, event: 0 },
    params: useSession.getState().frame?.params ?? defaults(lab.params),
    counts: zeros,
    lastTime: zeros.map(() => NaN),
    lastEvent: zeros,
    highlight: {
      [DESIGN]: { current: [], notes: Object.fromEntries(noted.map(({ key, decides }) => [key, decides])) },
    },
    latest: -1,
  }
}

/** Draws a design that is not running. */
export function DraftDiagram({ lab, parts, ...handlers }: Props) {
  const subscribe = useMemo(() => {
    const frame = createStillFrame(lab, parts)
    return (listener: (shown: DiagramFrame) => void) => {
      listener(frame)
      return () => undefined
    }
  }, [lab, parts])
  return (
    <Diagram
      lab={lab}
      diagram={lab.diagrams[0]!}
      subscribe={subscribe}
      playing={false}
      speed={1}
      editsParts
      {...handlers}
    />
  )
}
