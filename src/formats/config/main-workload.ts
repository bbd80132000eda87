// Chooses the main Kubernetes workload in a file with several, so that the results of all labs are about the same one.
import type { ImportedWorkload } from '../../contract/tools.ts'
import type { Fields } from '../syntax/fields.ts'
import { fieldOf, itemsOf, scalarText } from '../syntax/source.ts'
import { autoscalingOf, countProbes, listHelmSections, renderPodTemplate } from './helm-workloads.ts'
import { podSpecOf } from './kubernetes.ts'

/** Matches the YAML documents that `rankWorkloads` needs. */
export const WORKLOAD_MENTION =
  /Deployment|StatefulSet|DaemonSet|Rollout|Canary|HorizontalPodAutoscaler|ScaledObject|replicaCount|autoscaling|hpa:/

/** The names of each workload in a file, the main one first. A Deployment also has its Rollout's or Canary's name. */
export type RankedWorkloads = readonly (readonly string[])[]

const DATA_STORE = /(^|\/)(postgres(ql)?|mysql|mariadb|mongo(db)?|redis|valkey|memcached|rabbitmq|zookeeper)($|[:@])/

const nameOf = (object: Fields): string | undefined => scalarText(fieldOf(object, 'metadata', 'name'))

/** The name of the workload that an autoscaler, a Canary or a Rollout controls. */
export const controlledBy = (object: unknown): string | undefined =>
  ['scaleTargetRef', 'targetRef', 'workloadRef']
    .map((key) => scalarText(fieldOf(object, 'spec', key, 'name')))
    .find(Boolean)

/** Scores a workload by its signs of being the application, which are listed from the strongest down. */
function score(isReleased: boolean, isScaled: boolean, containers: readonly unknown[], name: string): number {
  const isStore = DATA_STORE.test(scalarText(fieldOf(containers[0], 'image')) ?? name)
  return 16 * Number(isReleased) + 8 * Number(isScaled) + 4 * Number(!isStore) + countProbes(containers)
}

/**
 * Orders the workloads of manifests or Helm values: one with a Rollout or Canary, then one with an autoscaler, then one
 * that is no database, then the one with the most probes, then the first.
 */
export function rankWorkloads(objects: readonly Fields[]): RankedWorkloads {
  const ofKind = (kind: RegExp) => objects.filter((object) => kind.test(scalarText(object['kind']) ?? ''))
  const releases = new Map(ofKind(/^(Canary|Rollout)$/).map((object) => [controlledBy(object), nameOf(object)]))
  const scaled = new Set(ofKind(/^(HorizontalPodAutoscaler|ScaledObject)$/).map(controlledBy))
  const manifests = ofKind(/^(Deployment|StatefulSet|DaemonSet|Rollout)$/).flatMap((object) => {
    const name = nameOf(object)
    if (name === undefined || controlledBy(object) !== undefined) return []
    const names = [name, releases.get(name) ?? name]
    const isReleased = object['kind'] === 'Rollout' || releases.has(name)
    const isScaled = names.some((each) => scaled.has(each))
    return { names, score: score(isReleased, isScaled, itemsOf(fieldOf(podSpecOf(object), 'containers')), name) }
  })
  const sections = listHelmSections(objects).map(({ name, values }) => {
    const containers = itemsOf(fieldOf(renderPodTemplate(values), 'spec', 'containers'))
    return { names: [name], score: score(false, autoscalingOf(values) !== undefined, containers, name) }
  })
  return (manifests.length > 0 ? manifests : sections).toSorted((a, b) => b.score - a.score).map(({ names }) => names)
}

/** Moves the entries that belong to the main workload to the front. */
export const withMainFirst = <Entry extends { readonly workload?: string | undefined }>(
  entries: readonly Entry[],
  [main = []]: RankedWorkloads,
): readonly Entry[] => {
  const isMain = ({ workload }: Entry): number => Number(workload !== undefined && main.includes(workload))
  return entries.toSorted((a, b) => isMain(b) - isMain(a))
}

/** Says which of a file's workloads an entry belongs to. Returns nothing unless the file has several. */
export function identifyWorkload(
  name: string | undefined,
  workloads: RankedWorkloads,
): { readonly workload?: ImportedWorkload } {
  const own = workloads.find((names) => name !== undefined && names.includes(name))
  return own && workloads.length > 1 ? { workload: { name: own[0] ?? '', isMain: own === workloads[0] } } : {}
}
