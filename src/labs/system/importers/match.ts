import type { ServiceSpec } from '../spec/types.ts'
import type { ImportedService } from './graph.ts'
import { createNamer } from './topology.ts'

/** Makes `Order Service`, `order-svc` and `orders` equal. */
const simplify = (name: string): string =>
  name
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '')
    .replace(/(?<=.)(?:service|svc|deployment)$/, '')
    .replace(/(?<=..)s$/, '')

/**
 * Maps the name of each imported service to its name in the system: the existing service with the same name, else the
 * only one with a similar name or label, else a new name.
 */
export function matchServices(
  imported: readonly ImportedService[],
  existing: readonly ServiceSpec[],
): ReadonlyMap<string, string> {
  const unmatched = new Set(existing.filter(({ name }) => !imported.some((service) => service.name === name)))
  const nameOf = createNamer(existing.map(({ name }) => name))
  return new Map(
    imported.map(({ aliases, name }) => {
      if (existing.some((service) => service.name === name)) return [name, name]
      const wanted = [name, ...aliases].map(simplify).filter(Boolean)
      const [match, other] = [...unmatched].filter((service) =>
        [service.name, service.label ?? ''].some((text) => wanted.includes(simplify(text))),
      )
      if (!match || other) return [name, nameOf(name)]
      unmatched.delete(match)
      return [name, match.name]
    }),
  )
}
