import { noticeIf } from '../../formats/config/config.ts'
import { getObjectName } from '../../formats/config/rollout/plan.ts'
import type { Fields } from '../../formats/syntax/fields.ts'
import { fieldOf, scalarText } from '../../formats/syntax/source.ts'
import { namespaceOf } from './addresses.ts'
import { groupBy } from './dependencies.ts'
import { listNames } from './topology.ts'

export const kindAndName = (object: Fields): string =>
  `${scalarText(object['kind']) ?? 'Object'} ${getObjectName(object) ?? 'without a name'}`

/**
 * Returns an object's identity: its namespace, kind and name, plus its API group if that is a domain name. The group is
 * needed because Istio and the Gateway API both define a Gateway.
 */
function identify(object: Fields): unknown {
  const [group] = /^\w+\.[^/]+/.exec(scalarText(object['apiVersion']) ?? '') ?? []
  return getObjectName(object) === undefined
    ? object
    : `${group} ${namespaceOf(object) ?? 'default'} ${kindAndName(object)}`
}

/**
 * Finds the objects that another definition replaces. The last one wins, as with `kubectl apply`, unless it lacks the
 * selector that an earlier one has, which marks a patch.
 */
export function findReplaced(objects: readonly Fields[]): {
  readonly replaced: ReadonlySet<Fields>
  readonly notices: readonly string[]
} {
  const isComplete = (object: Fields): boolean => fieldOf(object, 'spec', 'selector') !== undefined
  const repeated = groupBy(objects, identify).filter((group) => group.length > 1)
  const patched = repeated.filter((group) => group.some(isComplete) && !group.every(isComplete))
  const others = repeated.filter((group) => !patched.includes(group))
  const list = (groups: typeof repeated): string => listNames(groups.map(([first]) => kindAndName(first!)))
  return {
    replaced: new Set(repeated.flatMap((group) => group.toSpliced(group.findLastIndex(isComplete), 1))),
    notices: [
      ...noticeIf(
        others[0],
        `Defined more than once, so the last definition applies, as with kubectl apply: ${list(others)}.`,
      ),
      ...noticeIf(
        patched[0],
        `Patches were not applied to ${list(patched)}. Import the output of \`kubectl kustomize\`.`,
      ),
    ],
  }
}
