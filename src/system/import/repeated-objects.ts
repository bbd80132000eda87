import { noticeIf } from '../../formats/config/config.ts'
import { podSpecOf } from '../../formats/config/kubernetes.ts'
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

/**
 * Finds the namespaces that only repeat the workloads of another, as staging does those of production. The largest is
 * kept, and among equals the one named like production. A single workload of the same name is no evidence.
 * Also finds each Deployment that is defined again as a StatefulSet.
 */
export function findCopies(objects: readonly Fields[]): ReturnType<typeof findReplaced> {
  const [main, ...others] = groupBy(objects, (object) => namespaceOf(object) ?? 'default')
    .map((own) => ({
      own,
      name: namespaceOf(own[0]) ?? 'default',
      workloads: own.filter((object) => podSpecOf(object)),
    }))
    .sort(
      (a, b) =>
        b.workloads.length - a.workloads.length ||
        Number(/^prod|-prod/.test(b.name)) - Number(/^prod|-prod/.test(a.name)),
    )
  const known = new Set(main?.own.map(kindAndName))
  const isKnown = (object: Fields): boolean => known.has(kindAndName(object))
  const copies = others.filter(({ workloads }) => workloads.length > 1 && workloads.every(isKnown))
  const recast = groupBy(
    objects.filter(({ kind }) => kind === 'Deployment' || kind === 'StatefulSet'),
    (object) => identify({ ...object, kind: 'Workload' }),
  ).flatMap((own) => (own.length > 1 ? own.filter(({ kind }) => kind === 'Deployment') : []))
  return {
    replaced: new Set([...copies.flatMap(({ own }) => own.filter(isKnown)), ...recast]),
    notices: [
      ...noticeIf(
        copies[0],
        `The folder describes the system in several namespaces. The import uses ${main?.name} and leaves out ` +
          `${listNames(copies.map(({ name }) => name))}. To choose another, import only its files.`,
      ),
      ...noticeIf(
        recast[0],
        `Left out, because a StatefulSet has the same name: ${listNames(recast.map(kindAndName))}.`,
      ),
    ],
  }
}
