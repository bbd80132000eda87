import type { AnyLab } from './lab.ts'
import type { Params } from './param.ts'

/** Lists the shortest YAML paths that have parameters in one system and none in the other. */
function listExtraPaths(lab: AnyLab, other: AnyLab): readonly string[] {
  const pathsOf = (key: string): string[] => key.split('.').map((_, i, parts) => parts.slice(0, i + 1).join('.'))
  const known = new Set(Object.keys(other.params).flatMap(pathsOf))
  // Callers get these settings from the service that they call, so they are no changes of their own.
  const keys = Object.keys(lab.params).filter((key) => !/\.(rateLimitResponse|impliedDeadline)$/.test(key))
  return [...new Set(keys.flatMap((key) => pathsOf(key).find((path) => !known.has(path)) ?? []))]
}

/** Names a service, call, mechanism or setting as the builder does: "circuit breaker on web → orders". */
function describePath({ params }: AnyLab, path: string): string {
  const [key, param] = Object.entries(params as Params).find(([name]) => `${name}.`.startsWith(`${path}.`))!
  const { label, scope = '', scopeTitle = scope } = param
  if (path.length <= scope.length) return `${scope.includes('.') ? 'call' : 'service'} ${scopeTitle}`
  const section = path.slice(path.lastIndexOf('.') + 1)
  if (/^\d+$/.test(section)) return `traffic source ${Number(section) + 1}`
  const words = section === 'breaker' ? 'circuit breaker' : section.replace(/[A-Z]/g, ' $&').toLowerCase()
  return `${key === path ? `“${label}”` : words} on ${scopeTitle}`
}

/** Lists what a second system has that the first lacks: "retry on web → orders". */
export const listAddedParts = (first: AnyLab, second: AnyLab): readonly string[] =>
  listExtraPaths(second, first).map((path) => describePath(second, path))

/** Lists what a second system adds to the first or removes from it: "with retry on web → orders". */
export const listStructureChanges = (first: AnyLab, second: AnyLab): readonly string[] => [
  ...listAddedParts(first, second).map((part) => `with ${part}`),
  ...listAddedParts(second, first).map((part) => `without ${part}`),
]
