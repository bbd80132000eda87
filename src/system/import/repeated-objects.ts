import { noticeIf } from '../../formats/config/config.ts'
import { podSpecOf } from '../../formats/config/kubernetes.ts'
import { getObjectName } from '../../formats/config/rollout/plan.ts'
import type { Fields } from '../../formats/syntax/fields.ts'
import { apiGroupOf, describePatches, findPatches } from '../../formats/syntax/patches.ts'
import { scalarText } from '../../formats/syntax/source.ts'
import { namespaceOf } from './addresses.ts'
import { groupBy } from './dependencies.ts'
import { listNames } from './topology.ts'

export const kindAndName = (object: Fields): string =>
  `${scalarText(object['kind']) ?? 'Object'} ${getObjectName(object) ?? 'without a name'}`

function identify(object: Fields): unknown {
  return getObjectName(object) === undefined
    ? object
    : `${apiGroupOf(object)} ${namespaceOf(object) ?? 'default'} ${kindAndName(object)}`
}

/** Finds the patches, and the objects that a later definition replaces, as with `kubectl apply`. */
export function findReplaced(objects: readonly Fields[]): {
  readonly replaced: ReadonlySet<Fields>
  readonly notices: readonly string[]
} {
  const patches = new Set(findPatches(objects))
  const repeated = groupBy(
    objects.filter((object) => !patches.has(object)),
    identify,
  ).filter((group) => group.length > 1)
  const names = listNames(repeated.map(([first]) => kindAndName(first!)))
  return {
    replaced: new Set([...patches, ...repeated.flatMap((group) => group.slice(0, -1))]),
    notices: [
      ...noticeIf(
        repeated[0],
        `Defined more than once, so the last definition applies, as with kubectl apply: ${names}.`,
      ),
      ...describePatches([...patches]),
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
