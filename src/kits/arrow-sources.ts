import type { Machine } from '../machine/machine.ts'

/** For each transition with several source states: those from which it has been taken, the latest last. */
export type ArrowSources = Record<string, readonly string[]>

/** Notes the state that one of a population has left. A transition with a single source needs no record. */
export function recordSource(sources: ArrowSources, machine: Pick<Machine, 'edges'>, edge: string, from: string): void {
  if (typeof machine.edges[edge]!.from === 'string') return
  const known = sources[edge] ?? []
  if (known.at(-1) !== from) sources[edge] = [...known.filter((state) => state !== from), from]
}
