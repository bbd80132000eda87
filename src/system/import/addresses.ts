import { getObjectName } from '../../formats/config/rollout/plan.ts'
import { type Fields, isFields } from '../../formats/syntax/fields.ts'
import { fieldOf, scalarText } from '../../formats/syntax/source.ts'

/** A Kubernetes Service that a workload or route refers to. */
export interface Address {
  readonly name: string
  readonly namespace: string | undefined
}

export const namespaceOf = (object: unknown): string | undefined => scalarText(fieldOf(object, 'metadata', 'namespace'))

/** Whether an object can be in a namespace. A manifest without a namespace matches every namespace. */
export const isInNamespace = (object: unknown, namespace: string | undefined): boolean =>
  namespace === undefined || (namespaceOf(object) ?? namespace) === namespace

export const isAt = (object: unknown, { name, namespace }: Address): boolean =>
  getObjectName(object) === name && isInNamespace(object, namespace)

/** Whether the pods of a workload have every label of a selector. Argo Rollouts adds its hash to both at run time. */
export function hasLabels(workload: Fields, selector: unknown): boolean {
  const labels = fieldOf(workload, 'spec', 'template', 'metadata', 'labels')
  if (!isFields(selector) || !isFields(labels)) return false
  const wanted = Object.entries(selector).filter(([key]) => key !== 'rollouts-pod-template-hash')
  return wanted.length > 0 && wanted.every(([key, value]) => labels[key] === value)
}

/** Whether a Service selects the pods of a workload. */
export const selects = (service: Fields, workload: Fields): boolean =>
  isInNamespace(service, namespaceOf(workload)) && hasLabels(workload, fieldOf(service, 'spec', 'selector'))

/** `[pod-0.]service[.namespace[.svc[.domain]]]` */
const HOST = /^(?:[a-z\d-]+-\d+\.(?![a-z\d-]+\.svc\b))?([a-z][a-z\d-]*)(?:\.([a-z\d-]+)(\.svc[a-z.]*)?)?$/

/** Returns the Service that a host name means in the namespace `home`, or undefined for a host outside the cluster. */
export function toAddress(host: string, home: string | undefined): Address | undefined {
  const [, name, namespace, svc] = HOST.exec(host) ?? []
  const isPublic = !svc && /^(?:com|org|net|io|dev|app)$/.test(namespace ?? '') && namespace !== home
  return name === undefined || isPublic ? undefined : { name, namespace: namespace ?? home }
}
