import { listActivatingSettings } from '../../../../contract/display/layout.ts'
import { formatParams } from '../../../../contract/display/text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { getParam, type ParamValues } from '../../../../contract/param.ts'
import { withSettings } from '../../../../scenario/scenario.ts'
import { LAST_EVENT } from '../../../../scenario/valid-values.ts'
import { setParam, varyRun } from '../../../state/run/run.ts'
import { dismissNotice, showNotice, useSession } from '../../../state/session/session.ts'
import { selectView } from '../../../state/storage/preferences.ts'

/** Says what an inactive view needs, as in “Policy to Kubernetes HPA”. Empty for a view that runs. */
export function describeActivation(lab: AnyLab, key: string, params: ParamValues | undefined): string {
  const changes = params ? listActivatingSettings(lab, key, params) : []
  if (changes.length === 0) return ''
  const formatted = formatParams(lab.params, { ...params, ...Object.fromEntries(changes) })
  return changes.map(([name]) => `${getParam(lab, name).label} to “${formatted[name]}”`).join(' and ')
}

/**
 * Changes the settings that keep a view from running. The rest of the scenario and the time stay. Returns true if a
 * setting can only apply from the start, so that the run is replayed.
 */
export function activateView(lab: AnyLab, key: string): boolean {
  const { frame } = useSession.getState()
  const changes = frame ? listActivatingSettings(lab, key, frame.params) : []
  if (!frame || !changes.some(([name]) => getParam(lab, name).restarts)) {
    for (const [name, value] of changes) setParam(name, value)
    return false
  }
  varyRun('settings', ({ scenario, position }) => ({
    scenario: withSettings(scenario, Object.fromEntries(changes)),
    position: { time: position.time, event: LAST_EVENT },
  }))
  return true
}

/** Shows a view that has no tab, with the settings that its menu entry announced. */
export function openView(lab: AnyLab, key: string): void {
  const change = describeActivation(lab, key, useSession.getState().frame?.params)
  // The undo step is taken first, so that it has the previous view.
  const isReplayed = activateView(lab, key)
  selectView(lab.id, key)
  if (change === '') return
  const lines = isReplayed ? ['Your run was replayed with this setting, up to the same time.'] : []
  showNotice(`This view set ${change}.`, lines, [], 'view-change')
  const step = useSession.getState().past.at(-1)
  const unsubscribe = useSession.subscribe(({ past }) => {
    if (step && past.includes(step)) return
    unsubscribe()
    dismissNotice('view-change')
  })
}
