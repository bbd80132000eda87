import { isSystem } from '../../../../../contract/system/lab.ts'
import { specScenario } from '../../../../../scenario/scenario.ts'
import type { Fix, FixReport } from '../../../../../system/analysis/fixes/report.ts'
import { writeValues } from '../../../../../system/format/write.ts'
import { compareWith, stopComparing } from '../../../../state/run/compare.ts'
import { seek } from '../../../../state/run/playback.ts'
import { showNotice, updateExperimentConfig, useSession } from '../../../../state/session/session.ts'
import { reportEdit } from '../edit-report.ts'
import { runSystem, tryEdit } from '../run-system.ts'
import { getCurrentRun, toSystemText } from '../system-text.ts'

/** Writes a fix into the running system's text. The run keeps its faults. */
export function applyFix({ label, set }: Fix): void {
  stopComparing()
  const error = tryEdit('applying a fix', (text) => writeValues(text, set))
  if (error === undefined) reportEdit(`Applied: ${label}.`)
  else showNotice('The system was not changed.', [error])
}

/** Shows the run without and with a fix, at the end of the search's runs. */
export function compareFix({ set }: Fix, { seeds, until }: FixReport): void {
  const session = useSession.getState()
  const run = getCurrentRun(session)
  if (!isSystem(session.lab) || !run) return
  const text = toSystemText(session.lab, run)
  const { diagnostics, lab } = session.lab.derive(writeValues(text, set))
  if (!lab) {
    showNotice('The fix cannot be compared.', [diagnostics[0]?.message ?? ''])
    return
  }
  // Both runs get the same acts, so a slider that was moved during the run would undo the fix in the second.
  if (run.scenario.acts.some((act) => act.do === undefined && act.at <= run.time)) runSystem(text, 'comparing a fix')
  const { params } = getCurrentRun(useSession.getState())!.scenario
  const differences = Object.entries(specScenario(lab).params).filter(([key, value]) => params[key] !== value)
  // The comparison's table then covers the same time as the suggestion's figures.
  updateExperimentConfig({ trial: { seeds: seeds.length, until, fromStart: true } })
  compareWith(Object.fromEntries(differences), 'first')
  seek(until)
}
