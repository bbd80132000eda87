import { FLOWCHART_HEADER } from '../../../formats/syntax/flowchart-header.ts'

/** Includes the kinds that are not imported, so that the error can name them. */
const WORKLOAD =
  /\bkind["']?: *["']?(?:Deployment(?:Config)?|StatefulSet|Rollout|DaemonSet|ReplicaSet|(?:Cron)?Job|Pod)\b/
/** An autoscaler names a workload's kind too, but only the workload has containers or a reference to them. */
const CONTAINERS = /\b(?:containers|workloadRef)["']?:/

export const hasManifests = (text: string): boolean => WORKLOAD.test(text) && CONTAINERS.test(text)

export type SourceKind = 'flowchart' | 'manifests'

/** Returns the format of a text that describes several services, or undefined for any other text. */
export function detectTopology(text: string): SourceKind | undefined {
  const header = FLOWCHART_HEADER.exec(text)?.[0]
  // An indented flowchart among manifests belongs to a ConfigMap or an annotation.
  if (hasManifests(text) && (header === undefined || header.startsWith(' '))) return 'manifests'
  return header === undefined ? undefined : 'flowchart'
}
