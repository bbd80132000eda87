import type { Scoped } from '../../contract/param.ts'
import { CLIENTS, type OperationNode, type ServiceNode, type Topology } from './topology.ts'

/** Returns a service's title for a caption or template, or its name if the title contains markup characters. */
export const plainTitle = ({ name, title }: Pick<ServiceNode, 'name' | 'title'>): string =>
  /[*{}]/.test(title) ? name : title

/** Names an operation, with its service, in a caption or template. */
export const operationTitle = ({ key, title }: OperationNode): string => plainTitle({ name: key, title })

/** Returns functions that add `scopeTitle` to every scoped declaration of a list or record. */
export function createScopeTitler({ edges, operations, queues }: Topology) {
  const titles = new Map<string | undefined, string>([
    ...operations.map(({ key, title }) => [key, title] as const),
    ...queues.map(({ name, title }) => [name, title] as const),
    ...edges
      .filter(({ lookupFor }) => lookupFor === undefined)
      .map(({ from, scope, title }) => [scope, from === CLIENTS ? 'Clients' : title] as const),
  ])
  const entitle = <T extends Scoped>(item: T): T => {
    const scopeTitle = titles.get(item.scope)
    return scopeTitle === undefined ? item : { ...item, scopeTitle }
  }
  return {
    list: <T extends Scoped>(items: readonly T[]): readonly T[] => items.map(entitle),
    record: <T extends Scoped>(items: Readonly<Record<string, T>>): Readonly<Record<string, T>> =>
      Object.fromEntries(Object.entries(items).map(([key, item]) => [key, entitle(item)])),
  }
}
