import { create } from 'zustand'
import type { AnyLab } from '../../../contract/lab.ts'
import type { Params } from '../../../contract/param.ts'
import { useSession } from '../session/session.ts'
import { showSettings } from './panels.ts'

/** The selected service, call or traffic of a system. Undefined stands for the whole system. */
const useScope = create<{ readonly scope?: string | undefined }>()(() => ({}))

const hasScope = (lab: AnyLab | undefined, scope: string): boolean =>
  Object.values((lab?.params ?? {}) as Params).some((param) => param.scope === scope)

/** Returns the selection, unless the running system has no such part. */
export function useSelectedScope(): string | undefined {
  const scope = useScope((state) => state.scope)
  const lab = useSession((state) => state.lab)
  return scope !== undefined && hasScope(lab, scope) ? scope : undefined
}

export const selectScope = (scope: string | undefined): void => useScope.setState({ scope })

/** Selects a part and reveals its settings, or deselects it if it is already selected. */
export function toggleScope(scope: string): void {
  selectScope(useScope.getState().scope === scope ? undefined : scope)
  showSettings()
}

// An example opens on its explanation, which a selection would hide.
useSession.subscribe(({ opened }, before) => {
  if (opened !== before.opened && opened.guided) selectScope(undefined)
})
