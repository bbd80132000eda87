import { findOverviewTab, findTabDiagram } from '../../../../contract/display/layout.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { type Machine, topLevelState } from '../../../../machine/machine.ts'
import type { Drawable } from '../../../../machine/part.ts'
import { type PhoneFigure, showFigure, usePanels } from '../../page/panels.ts'
import { findPreset } from '../../session/scenario-edits.ts'
import { useSession, type Walkthrough } from '../../session/session.ts'
import { selectView, setPreferences, usePreferences } from '../../storage/preferences.ts'
import { steerPlayback } from '../simulation-connection.ts'

/** Beats are told in the Overview, except in an example, which exists to show its own diagram. */
const findView = (lab: AnyLab, preset: string | undefined): string =>
  findPreset(lab, preset)?.example?.view ?? findOverviewTab(lab).key

/**
 * Pauses the run, and shows the Overview and the charts for a walkthrough. Once that is cleared, or the user changes the
 * run, the page is arranged as before and `onEnd` is called.
 */
export function borrowStage(lab: AnyLab, walkthrough: Walkthrough, onEnd: () => void): void {
  const { view, zoomed, pinned, pinnedEvent, why, opened, past, preset } = useSession.getState()
  const { figure, isExpanded = false, isWhyOpen = false } = usePanels.getState()
  const { resultsTab } = usePreferences.getState()
  useSession.setState({ walkthrough, playing: false, stop: undefined, pinned: undefined, cursor: undefined })
  usePanels.setState({ isExpanded: false, isWhyOpen: false, figure: 'diagram' })
  setPreferences({ resultsTab: 'charts' })
  selectView(lab.id, findView(lab, preset))
  const { diagram } = usePreferences.getState()
  const unsubscribe = useSession.subscribe((session) => {
    if (session.walkthrough && session.past === past) return
    unsubscribe()
    onEnd()
    steerPlayback(undefined)
    if (resultsTab) setPreferences({ resultsTab })
    const isSameRun = session.opened === opened
    // A run that has just opened may have selected its own view.
    if (isSameRun || usePreferences.getState().diagram === diagram) selectView(lab.id, walkthrough.left.view)
    if (!isSameRun) return
    useSession.setState({ walkthrough: undefined, playing: false, view, zoomed, pinned, pinnedEvent, why })
    usePanels.setState({ figure, isExpanded, isWhyOpen })
  })
}

/** The Overview does not draw the arrows inside a state. */
function isNested(diagram: Drawable | undefined, key: string): boolean {
  const edge = diagram?.kind === 'machine' ? (diagram as Machine).edges[key] : undefined
  return (
    edge !== undefined &&
    [edge.from].flat().every((from) => from !== edge.to && topLevelState(from) === topLevelState(edge.to))
  )
}

function findFigure({ subject = {}, showsWithout }: Walkthrough): PhoneFigure {
  const { frame, lab } = useSession.getState()
  const diagram = lab && findTabDiagram(lab, findOverviewTab(lab), frame?.params, frame?.highlight)
  const [owner, key = ''] = subject.part?.split('.') ?? []
  if (diagram && owner === diagram && !isNested(lab.partRegistry.diagrams[diagram], key)) return 'diagram'
  return subject.object || showsWithout || !subject.row ? 'picture' : 'results'
}

/** Points at a beat's subject. A phone shows the figure that has it. */
export function pointAt(subject: Walkthrough['subject'], showsWithout: boolean): void {
  const { lab, preset, walkthrough: current } = useSession.getState()
  if (!lab || !current) return
  if (showsWithout !== Boolean(current.showsWithout))
    selectView(lab.id, showsWithout ? findOverviewTab(lab).key : findView(lab, preset))
  const walkthrough = { ...current, subject, showsWithout }
  useSession.setState({ walkthrough, pinned: undefined })
  showFigure(findFigure(walkthrough))
}
