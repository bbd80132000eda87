import { type OperationAddress, ownerOf, parseKey } from '../../../../../../system/format/address.ts'
import { inferKinds, type ServiceKind } from '../../../../../../system/format/kinds.ts'
import { queueNames } from '../../../../../../system/format/operations.ts'
import type { SystemSpec } from '../../../../../../system/format/types.ts'

/** The key of the node that stands for all traffic sources. */
export const CLIENTS = 'traffic'

export type NodeKind = ServiceKind | 'queue' | 'clients'

/** A change to the topology. */
export interface GraphEdit {
  /** Names the undo step: "adding orders". */
  readonly change: string
  /** Tells the user what happened, in a sentence. */
  readonly outcome: string
  readonly apply: (text: string) => string
  /** The selection afterwards. Absent means the whole system. */
  readonly select?: string
  /** Set if the edit adds and removes no node or arrow. */
  readonly keepsLayout?: true
  /** Maps the keys of the run's faults and settings to their new ones. */
  readonly rename?: (key: string) => string
}

/** An edit, or the reason why it is impossible. */
export type PlannedEdit = GraphEdit | { readonly rejected: string }

/** Reads the key of a service or operation. */
export function readEndpoint(key: string): OperationAddress {
  const { address } = parseKey(key)
  return { service: ownerOf(address) ?? '', operation: address.kind === 'operation' ? address.operation : undefined }
}

/** Returns the kind of a node. An operation has that of its service. */
export function kindOf(spec: SystemSpec, key: string): NodeKind {
  if (key === CLIENTS) return 'clients'
  if (queueNames(spec).includes(key)) return 'queue'
  const { service } = readEndpoint(key)
  return inferKinds(spec)[spec.services.findIndex(({ name }) => name === service)] ?? 'service'
}

export const nodeNames = (spec: SystemSpec): readonly string[] => [
  ...spec.services.map(({ name }) => name),
  ...queueNames(spec),
]
