import { parseKey } from '../../../../../system/format/address.ts'
import { useSelectedScope } from '../../../../state/page/scope.ts'

/** Returns the scope that the graph and the diagrams show for the selection. An operation is drawn as its service. */
export function useDrawnScope(): string | undefined {
  const scope = useSelectedScope()
  const address = scope === undefined ? undefined : parseKey(scope).address
  return address?.kind === 'operation' ? address.service : scope
}
