import { listActivatingSettings } from '../../../../contract/display/layout.ts'
import { formatParams } from '../../../../contract/display/text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { ParamValues } from '../../../../contract/param.ts'
import { setParam } from '../../../state/run/run.ts'
import { showNotice, useSession } from '../../../state/session/session.ts'
import { selectView } from '../../../state/storage/preferences.ts'

/** Says what an inactive view needs, as in “Policy to Kubernetes HPA”. Empty for a view that runs. */
export function describeActivation(lab: AnyLab, key: string, params: ParamValues | undefined): string {
  const changes = params ? listActivatingSettings(lab, key, params) : []
  if (changes.length === 0) return ''
  const formatted = formatParams(lab.params, { ...params, ...Object.fromEntries(changes) })
  return changes.map(([name]) => `${lab.params[name].label} to “${formatted[name]}”`).join(' and ')
}

/** Changes the settings that keep a view from running. The rest of the scenario stays. */
export function activateView(lab: AnyLab, key: string): void {
  const params = useSession.getState().frame?.params
  for (const [name, value] of params ? listActivatingSettings(lab, key, params) : []) setParam(name, value)
}

/** Shows the view that the user chose, and says so if that changed a setting. */
export function openView(lab: AnyLab, key: string): void {
  const change = describeActivation(lab, key, useSession.getState().frame?.params)
  selectView(lab.id, key)
  if (change === '') return
  activateView(lab, key)
  showNotice(`This view set ${change}.`)
}
