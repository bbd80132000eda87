import { renameInKey } from '../../../../../../system/format/address.ts'
import { renameOperation, renameService, setValue } from '../../../../../../system/format/edit.ts'
import { renameQueue } from '../../../../../../system/format/edit-queues.ts'
import { findKeyProblem, findNameProblem } from '../../../../../../system/format/names.ts'
import { indexOperations, operationKey, queueNames } from '../../../../../../system/format/operations.ts'
import type { SystemSpec } from '../../../../../../system/format/types.ts'
import { pathOf } from '../../../../../../system/format/write.ts'
import { nodeTitle } from '../../builder/parts.ts'
import { kindOf, nodeNames, type PlannedEdit, readEndpoint } from './graph-edit.ts'

/** Returns why a service cannot have an operation with this name, if it cannot. */
export const findOperationNameProblem = (spec: SystemSpec, service: string, name: string): string | undefined =>
  indexOperations(spec).has(operationKey({ service, operation: name }))
    ? `“${service}” already has an operation named “${name}”. Choose another name.`
    : findKeyProblem(name)

const findNodeNameProblem = (spec: SystemSpec, name: string): string | undefined =>
  nodeNames(spec).includes(name)
    ? `There is already a ${kindOf(spec, name)} named “${name}”. Choose another name.`
    : findNameProblem(name)

const planLabel = (spec: SystemSpec, key: string, label: string): PlannedEdit => ({
  change: `renaming ${nodeTitle(spec, key)}`,
  outcome: `Changed the label of ${key} to ${label}.`,
  apply: (text) => setValue(text, pathOf(`${key}.label`, queueNames(spec)), label),
  select: key,
  keepsLayout: true,
})

/**
 * Renames the service, operation or queue with this key. Every reference follows, and so do the run's faults. Text that
 * cannot be a name, such as “Order service”, becomes its label.
 */
export function planRenaming(spec: SystemSpec, key: string, name: string): PlannedEdit {
  const { operation, service } = readEndpoint(key)
  const old = operation ?? key
  if (name !== '' && findKeyProblem(name) !== undefined) return planLabel(spec, key, name)
  const problem =
    operation === undefined ? findNodeNameProblem(spec, name) : findOperationNameProblem(spec, service, name)
  if (problem) return { rejected: name === '' ? 'Enter a name.' : problem }
  const select = operation === undefined ? name : operationKey({ service, operation: name })
  const edit = {
    change: `renaming ${old}`,
    outcome: `Renamed ${old} to ${name}.`,
    select,
    keepsLayout: true as const,
    rename: (other: string) => (other.startsWith(`${key}.`) ? select + other.slice(key.length) : other),
  }
  if (operation !== undefined) return { ...edit, apply: (text) => renameOperation(text, service, operation, name) }
  if (kindOf(spec, key) === 'queue') return { ...edit, apply: (text) => renameQueue(text, key, name) }
  return { ...edit, apply: (text) => renameService(text, key, name), rename: (other) => renameInKey(other, key, name) }
}

/** Changes the text that a node shows: its label if it has one, and otherwise its name. */
export function planRetitling(spec: SystemSpec, key: string, title: string): PlannedEdit {
  const { label } = [...spec.services, ...(spec.queues ?? [])].find(({ name }) => name === key)!
  if (label === undefined || title === '') return planRenaming(spec, key, title)
  return planLabel(spec, key, title)
}
