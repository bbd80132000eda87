import { type RefObject, useContext, useLayoutEffect, useRef, useState } from 'react'
import { DESIGN } from '../../../../contract/design/design-slot.ts'
import { getDiagram } from '../../../../contract/display/diagram.ts'
import { isTabInactive, type ViewTab } from '../../../../contract/display/layout.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { isCode } from '../../../../contract/param.ts'
import type { DiagramHeights } from '../../../diagram/fit.ts'
import { LiveDiagram, ReadOnlyContext } from '../../../diagram/LiveDiagram.tsx'
import { type PhoneVisual, usePanels } from '../../../state/page/panels.ts'
import { TRACES_VIEW } from '../../../state/page/traces.ts'
import { DisplayedRunContext, useDisplayedRun } from '../../../state/session/displayed-run.ts'
import { withInterpreter } from '../../../state/session/loaded-labs.ts'
import { useSession } from '../../../state/session/session.ts'
import { YAML_VIEW } from '../../../state/session/system.ts'
import { workbenchOf } from '../../../state/session/workbench.ts'
import { lazyComponent } from '../../../ui/lazy.tsx'
import { toRem, useScaledSize } from '../../../ui/text-scale.ts'
import { useScrollCue } from '../../../ui/use-scroll-cue.ts'
import { LabView } from './LabView.tsx'
import { OutcomeCurveView, SweepMapView } from './MapView.tsx'
import { Overview } from './Overview.tsx'
import { OverviewDiagram } from './OverviewDiagram.tsx'
import { TabNotice } from './TabNotice.tsx'

const CodePanel = lazyComponent('The code', () => withInterpreter(import('../code/CodePanel.tsx')))
const DiagramChooser = lazyComponent('The selector', () => import('./DiagramChooser.tsx'))
const DesignPanel = lazyComponent('The editor', () => withInterpreter(import('../design/DesignPanel.tsx')))
const SystemOverview = lazyComponent('The graph', () => import('../../builder/system/SystemOverview.tsx'), {
  fallback: <div className="diagram-wait picture-wait" />,
})
const TracesPanel = lazyComponent('The traces', () => import('../../builder/traces/TracesPanel.tsx'))
const YamlPanel = lazyComponent('The editor', () => import('../../builder/system/yaml/YamlPanel.tsx'))

interface TabViewProps {
  readonly lab: AnyLab
  readonly tab: ViewTab
  /** The content sets its own height instead of filling the parent. For pages that scroll. */
  readonly natural?: boolean
  /** Omits nested states, the design editor and embedded sweep maps. */
  readonly compact?: boolean
  /** The part of the Overview that a phone shows. */
  readonly visual?: PhoneVisual | undefined
  /** Set in Play, where the user may open another run. */
  readonly offersExample?: boolean
}

/** The content of one tab. The page must also call `useViewData` for it. */
export function TabView(props: TabViewProps) {
  const { lab, tab, natural = false, compact = false } = props
  const readOnly = useContext(ReadOnlyContext)
  return (
    <div className="tab-view" data-natural={natural}>
      <TabNotice lab={lab} tab={tab} offersExample={props.offersExample} />
      {workbenchOf(lab).hasGraph && (tab.kind === 'overview' || (tab.kind === 'custom' && (compact || readOnly))) ? (
        <SystemOverview hasEditBar={!props.visual} lab={lab} view={tab.key} natural={natural} />
      ) : tab.kind === 'overview' ? (
        <Overview lab={lab} tab={tab} natural={natural} visual={props.visual} maps={!compact} />
      ) : (
        <Pane key={tab.key} {...props} />
      )}
    </div>
  )
}

/** Asks for a wider stage once a diagram needs more height than its pane has, because a wider layout is lower. */
function useRoomForDiagram(pane: RefObject<HTMLElement | null>, needed: number): void {
  const [, height] = useScaledSize(pane)
  const isCramped = height > 0 && needed > height
  useLayoutEffect(() => {
    if (isCramped) usePanels.setState({ isStageCramped: true })
  }, [isCramped])
  // Giving the width back as soon as the diagram fits would cut it again.
  useLayoutEffect(() => () => usePanels.setState({ isStageCramped: false }), [])
}

function Pane(props: TabViewProps) {
  const { lab, natural, tab } = props
  const pane = useRef<HTMLDivElement>(null)
  const [heights, setHeights] = useState<DiagramHeights>()
  useScrollCue(pane)
  // A sequence diagram is no lower in a wider pane.
  const canWiden = tab.kind === 'diagram' && getDiagram(lab, tab.key).kind !== 'sequence'
  useRoomForDiagram(pane, canWiden ? (heights?.min ?? 0) : 0)
  const isLabView = tab.kind === 'custom' && tab.key !== YAML_VIEW && tab.key !== TRACES_VIEW
  return (
    <div
      ref={pane}
      className={isLabView ? 'view-pane scaled' : 'view-pane'}
      style={{ '--diagram-height': toRem(heights?.min ?? 0) } as React.CSSProperties}
      data-kind={tab.kind}
      data-follows-state={!natural || undefined}
      tabIndex={tab.kind === 'custom' ? 0 : undefined}
    >
      <PaneContent {...props} onHeights={setHeights} />
    </div>
  )
}

function PaneContent(props: TabViewProps & { readonly onHeights: (heights: DiagramHeights) => void }) {
  const {
    lab,
    tab: { key, kind },
    natural = false,
    compact = false,
    onHeights,
  } = props
  const readOnly = useContext(ReadOnlyContext)
  const isOtherRun = useContext(DisplayedRunContext) !== useSession
  const runsCode = useSession(({ design }) => isCode(design))
  const isInactive = useDisplayedRun(({ frame }) => isTabInactive(lab, key, frame?.params))
  if (key === YAML_VIEW) return <YamlPanel lab={lab} view={key} />
  if (key === TRACES_VIEW) return <TracesPanel />
  if (kind === 'custom') return <LabView lab={lab} view={key} maps={!compact} />
  if (kind === 'code' && lab.project && (compact || readOnly || isOtherRun))
    return <OverviewDiagram lab={lab} compact={compact} natural={natural} idle={isOtherRun} />
  // Where the running code cannot be edited, its diagram takes the editor's place.
  if (kind === 'code' && runsCode && (compact || readOnly))
    return <LiveDiagram lab={lab} name={DESIGN} compact={compact} natural={natural} idle={isOtherRun} />
  if (kind === 'code') return <CodePanel key={lab.id} lab={lab} />
  if (kind === 'map') return <SweepMapView lab={lab} name={key} />
  if (kind === 'curve') return <OutcomeCurveView lab={lab} name={key} />
  if (kind === 'design' && !compact && !readOnly) return <DesignPanel lab={lab} natural={natural} />
  return (
    <>
      <DiagramChooser lab={lab} diagram={key} />
      <LiveDiagram
        lab={lab}
        name={key}
        compact={compact}
        natural={natural}
        idle={isOtherRun}
        dormant={isInactive}
        onHeights={onHeights}
      />
    </>
  )
}
