import { findOverviewTab, findTabDiagram } from '../../../../contract/display/layout.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { type Machine, topLevelState } from '../../../../machine/machine.ts'
import type { Drawable } from '../../../../machine/part.ts'
import { type PhoneVisual, showVisual, usePanels } from '../../page/panels.ts'
import { findPreset } from '../../session/scenario-edits.ts'
import { selectWalkthrough, useSession, type Walkthrough } from '../../session/session.ts'
import { selectView, setPreferences, usePreferences } from '../../storage/preferences.ts'
import { updateBorrower } from '../lending.ts'

/** Beats are told in the Overview, except in an example, which exists to show its own diagram. */
const findView = (lab: AnyLab, preset: string | undefined): string =>
  findPreset(lab, preset)?.example?.view ?? findOverviewTab(lab).key

/** Shows the Overview and the charts for a walkthrough. The panels are arranged as before once `signal` aborts. */
export function arrangeStage(lab: AnyLab, signal: AbortSignal): void {
  const { visual, isExpanded = false, isWhyOpen = false } = usePanels.getState()
  const { resultsTab } = usePreferences.getState()
  useSession.setState({ stop: undefined, pinned: undefined, cursor: undefined })
  usePanels.setState({ isExpanded: false, isWhyOpen: false, visual: 'diagram' })
  setPreferences({ resultsTab: 'charts' })
  selectView(lab.id, findView(lab, useSession.getState().preset))
  signal.addEventListener('abort', () => {
    if (resultsTab) setPreferences({ resultsTab })
    // If the user continues the run from the walkthrough, do not reopen the Why panel, which explained another instant.
    const isContinued = signal.reason === 'edit' || signal.reason === 'takeover'
    usePanels.setState({ visual, isExpanded, isWhyOpen: isWhyOpen && !isContinued })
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

function findVisual({ subject = {}, ending }: Walkthrough): PhoneVisual {
  const { frame, lab } = useSession.getState()
  const diagram = lab && findTabDiagram(lab, findOverviewTab(lab), frame?.params, frame?.highlight)
  const [owner, key = ''] = subject.part?.split('.') ?? []
  if (diagram && owner === diagram && !isNested(lab.partRegistry.diagrams[diagram], key)) return 'diagram'
  return subject.object || ending || !subject.row ? 'picture' : 'results'
}

/** Points at a beat's subject. A phone shows the visual that has it. */
export function pointAt(subject: Walkthrough['subject'], ending?: Walkthrough['ending']): void {
  const { lab, preset } = useSession.getState()
  const current = selectWalkthrough(useSession.getState())
  if (!lab || !current) return
  if (ending !== current.ending) selectView(lab.id, ending ? findOverviewTab(lab).key : findView(lab, preset))
  const walkthrough = { ...current, subject, ending }
  useSession.setState({ pinned: undefined })
  updateBorrower(walkthrough)
  showVisual(findVisual(walkthrough))
}
