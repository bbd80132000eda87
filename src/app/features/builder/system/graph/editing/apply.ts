import { parseSystem } from '../../../../../../system/format/parse.ts'
import type { SystemSpec } from '../../../../../../system/format/types.ts'
import { selectScope } from '../../../../../state/page/scope.ts'
import { useSession } from '../../../../../state/session/session.ts'
import { reportEdit, reportRejection } from '../../edit-report.ts'
import { tryEdit } from '../../run-system.ts'
import { getCurrentRun, toSystemText } from '../../system-text.ts'
import type { GraphLayout, Point } from '../geometry.ts'
import type { PlannedEdit } from './graph-edit.ts'
import { keepPositions } from './move.ts'

/** The editable graph that is on screen. Edits also come from controls outside it. */
export const shownGraph: {
  current: { readonly layout: GraphLayout; readonly toLayoutPoint: (screen: Point) => Point } | undefined
} = { current: undefined }

/** Plans an edit of the running system, which it gets with the current values of its sliders. */
export type Planner = (spec: SystemSpec, text: string) => PlannedEdit

/**
 * Applies an edit as one undo step and announces it. Returns the reason if it changed nothing. A node that it adds goes
 * to the screen point `at`.
 */
export function tryGraphEdit(plan: Planner, at?: Point): string | undefined {
  const session = useSession.getState()
  if (!session.lab) return undefined
  const text = toSystemText(session.lab, getCurrentRun(session))
  const { diagnostics, spec } = parseSystem(text)
  if (!spec) return diagnostics[0]!.message
  const edit = plan(spec, text)
  if ('rejected' in edit) return edit.rejected
  const shown = shownGraph.current
  const apply = shown ? keepPositions(edit, shown.layout, at && shown.toLayoutPoint(at)) : edit.apply
  const error = tryEdit(edit.change, apply, edit.rename)
  if (error !== undefined) return error
  selectScope(edit.select)
  reportEdit(edit.outcome)
  return undefined
}

/** Applies an edit, or announces why it is impossible. Returns whether it was applied. */
export function editGraph(plan: Planner, at?: Point): boolean {
  const error = tryGraphEdit(plan, at)
  if (error !== undefined) reportRejection(error)
  return error === undefined
}
